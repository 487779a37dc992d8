package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.internal.GroupsBackupRun;
import io.github.reactiveraft.api.host.internal.GroupsSaver;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A backup of all groups is held up in a snapshot, while the operator changes something. */
@ExtendWith(Quiet.class)
@Tag("slow")
class BackupBesideChangesTest {
    private static final GroupSpec FIRST = GroupSpec.of("a", "large").withHosts("h1");
    private static final GroupSpec TENANT = GroupSpec.of("z", "small");

    private final LargeGroups groups = new LargeGroups();
    private final MemoryBackup backup = new MemoryBackup(groups.client, groups.timers);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void deletedGroupIsLeftOut(int shards) {
        groups.create(FIRST);
        groups.create(TENANT.withShards(shards));

        GroupsBackupRun.Result result = backUpAround("a", () -> groups.await(groups.admin.deleteGroup("z")));

        assertComplete(result, "a");
        assertThat(result.deleted()).containsExactly("z");
    }

    @Test
    void groupWhoseDeletionWaitsForAHostIsLeftOut() {
        groups.create(FIRST);
        groups.create(TENANT.withHosts("h3"));

        GroupsBackupRun.Result result = backUpAround("a", () -> {
            groups.hosts.crash("h3");
            groups.admin
                    .deleteGroup("z")
                    .onErrorComplete(RaftException.Unavailable.class)
                    .subscribe();
            groups.advance(Duration.ofSeconds(5));
        });

        assertComplete(result, "a");
        assertThat(result.deleted()).containsExactly("z");
    }

    @Test
    void groupThatDoesNotAnswerIsNotTakenForDeleted() {
        groups.create(FIRST);
        groups.create(TENANT.withHosts("h3"));

        GroupsBackupRun.Result result = backUpAround("a", () -> groups.hosts.crash("h3"));

        assertThat(backup.failed).containsExactly("z");
        assertThat(result.deleted()).isEmpty();
    }

    @Test
    void copyOfAnotherGroupDoesNotProlongTheWaitForOneThatCannotBeCreated() {
        groups.create(FIRST);
        groups.await(groups.client.group("a", new RegisterMachine()).admin().takeSnapshot());
        groups.admin.createGroup(TENANT.withHosts("h3")).onErrorComplete().subscribe();
        groups.hosts.crash("h3");
        groups.advance(Duration.ofSeconds(10));
        groups.narrowLinks();
        groups.admin.moveGroup(FIRST.withHosts("h1", "h2")).onErrorComplete().subscribe();
        Duration begin = groups.elapsed();

        groups.result(groups.admin
                .placement()
                .flatMap(now -> GroupsBackupRun.of(groups.client, now, List.of("z"), backup, groups.timers)));

        assertThat(backup.failed).containsExactly("z");
        assertThat(groups.elapsed().minus(begin)).isLessThan(Duration.ofSeconds(90));
    }

    @Test
    void deletionThatNoLeaderConfirmsDoesNotCount() {
        groups.create(FIRST);
        groups.create(TENANT);

        GroupsBackupRun.Result result = backUpAround("a", () -> {
            groups.await(groups.admin.deleteGroup("z"));
            groups.hosts.crash("h2");
            groups.hosts.crash("h3");
        });

        assertThat(backup.failed).containsExactly("z");
        assertThat(result.deleted()).isEmpty();
    }

    @Test
    void listOfAHostWithoutALeaderIsNotConfirmed() {
        groups.create(FIRST);
        groups.hosts.crash("h2");
        groups.hosts.crash("h3");

        GroupsBackupRun.Result result = groups.result(backup.run());

        assertThat(backup.saved).containsOnlyKeys("a");
        assertThat(result.isListConfirmed()).isFalse();
    }

    @Test
    void groupThatIsCreatedAgainWithOtherShardsIsSavedAsItIsNow() {
        groups.create(FIRST);
        groups.create(TENANT);

        GroupsBackupRun.Result result = backUpAround("a", () -> {
            groups.await(groups.admin.deleteGroup("z"));
            groups.create(TENANT.withShards(2));
        });

        assertComplete(result, "a", "z.0of2", "z.1of2");
        assertThat(result.deleted()).isEmpty();
    }

    @Test
    void stateOfAnotherKindIsNotSavedUnderTheFormerSpec() {
        groups.create(FIRST);
        groups.create(TENANT);
        List<GroupSpec> asked = new ArrayList<>();
        GroupsSaver recreating = (spec, gone) -> {
            asked.add(spec);
            Mono<Void> change = spec.equals(TENANT)
                    ? groups.admin.deleteGroup("z").then(groups.admin.createGroup(GroupSpec.of("z", "large")))
                    : Mono.empty();
            return change.then(backup.save(spec, gone));
        };

        GroupsBackupRun.Result result = groups.result(groups.admin
                .placement()
                .flatMap(now -> GroupsBackupRun.of(groups.client, now, List.of("z"), recreating, groups.timers)));

        assertComplete(result, "z");
        assertThat(asked).map(GroupSpec::kind).containsExactly("small", "large");
    }

    @Test
    void shardsAreAllOfTheGroupThatWasCreatedAgain() {
        GroupSpec sharded = GroupSpec.of("s", "large").withShards(2).withHosts("h1");
        groups.create(sharded);

        GroupsBackupRun.Result result = backUpAround("s.1of2", () -> {
            groups.await(groups.admin.deleteGroup("s"));
            groups.create(sharded);
        });

        assertComplete(result, "s.0of2", "s.1of2");
    }

    @Test
    void groupThatIsCreatedMeanwhileIsSaved() {
        groups.create(FIRST);

        assertComplete(backUpAround("a", () -> groups.create(TENANT)), "a", "z");
    }

    @Test
    void groupThatIsCreatedMeanwhileAndCannotBeSavedIsNotOwed() {
        groups.create(FIRST);

        GroupsBackupRun.Result result = backUpAround("a", () -> {
            groups.create(TENANT.withHosts("h3"));
            groups.hosts.crash("h3");
        });

        assertComplete(result, "a");
        assertThat(result.tooNew()).containsExactly("z");
    }

    @Test
    void groupThatIsBeingRestoredIsWaitedFor() {
        GroupSpec spec = groups.unpack(GroupSpec.of("orders", "large").withReplicas(2));
        groups.narrowLinks();
        groups.admin.createGroup(spec).subscribe();
        groups.advance(Duration.ofSeconds(5));

        assertComplete(groups.result(backup.run()), "orders");
    }

    @Test
    void groupWhoseLeaderIsLoadingItsRestoredStateIsWaitedFor() {
        GroupSpec spec = groups.unpack(GroupSpec.of("orders", "large").withReplicas(2));
        groups.beforeLoadingChunk = () -> Mono.delay(Duration.ofSeconds(4), groups.timers);
        groups.admin.createGroup(spec).subscribe();
        groups.advance(Duration.ofSeconds(5));

        assertComplete(groups.result(backup.run()), "orders");
    }

    @Test
    void restoreThatHangsInItsStateMachineDoesNotHoldUpTheBackup() {
        groups.create(FIRST);
        GroupSpec spec = groups.unpack(GroupSpec.of("orders", "large").withReplicas(2));
        groups.beforeLoadingChunk = Mono::never;
        groups.admin.createGroup(spec).subscribe();
        groups.advance(Duration.ofSeconds(5));

        GroupsBackupRun.Result result = groups.result(backup.run());

        assertThat(backup.saved).containsOnlyKeys("a");
        assertThat(backup.failed).containsExactly("orders");
        assertThat(result.deleted()).isEmpty();
    }

    @Test
    void groupThatMovesAwayWhileItIsSentIsSavedFromItsNewHost() {
        groups.create(FIRST);
        groups.hosts
                .simulator()
                .network()
                .link(NodeId.of("h1"), NodeId.of("operator"))
                .narrow(LargeState.CHUNK_BYTES);
        CompletableFuture<GroupsBackupRun.Result> result = backup.run().toFuture();
        groups.advance(Duration.ofSeconds(10));
        assertThat(result).isNotDone();

        groups.hosts.backgroundClient().admin().moveGroup(FIRST.withHosts("h2")).subscribe();

        assertComplete(groups.end(result).join(), "a");
        assertThat(groups.elapsed()).isLessThan(Duration.ofSeconds(90));
    }

    private GroupsBackupRun.Result backUpAround(String heldGroup, Runnable change) {
        Sinks.Empty<Void> goOn = Sinks.empty();
        groups.beforeSnapshot.put(heldGroup, goOn.asMono());
        CompletableFuture<GroupsBackupRun.Result> result = backup.run().toFuture();
        groups.advance(Duration.ofSeconds(3));
        assertThat(groups.beforeSnapshot).isEmpty();
        assertThat(result).isNotDone();
        change.run();
        goOn.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        return groups.end(result).join();
    }

    private void assertComplete(GroupsBackupRun.Result result, String... names) {
        assertThat(backup.failed).isEmpty();
        assertThat(result.unsaved()).isEmpty();
        assertThat(result.isListConfirmed()).isTrue();
        assertThat(backup.saved)
                .containsOnlyKeys(names)
                .allSatisfy((group, id) -> assertThat(id).isEqualTo(groups.clusterId(group)));
    }
}
