package io.github.reactiveraft.test.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.records.Ledger.First;
import io.github.reactiveraft.test.records.Ledger.Second;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class RecordMachineTest {

    private static final Duration SWITCH = Duration.ofSeconds(5);

    /** What each node runs from its next start on. */
    private RecordMachine release = First.RELEASE;

    private RaftCluster<Command<?>, Query<?>, ServiceMessage> cluster(RaftClusters clusters) {
        return clusters.simulated(
                () -> release.machine(),
                spec -> spec.checkSnapshots().snapshots(new SnapshotPolicy(20, Long.MAX_VALUE, 5)));
    }

    @Seeds(3)
    void resultsHaveTheirTypesOnEveryNodeFromTheFirstCommandOn(RaftClusters clusters) {
        var cluster = cluster(clusters);
        cluster.awaitLeader().block();

        for (var node : cluster.nodes()) {
            RecordClient ledger = RecordClient.of(node.raft().orElseThrow());
            StepVerifier.create(ledger.submit(new First.Add(node.id().value(), 5)))
                    .expectNext(new First.Account(5))
                    .verifyComplete();
        }

        StepVerifier.create(RecordClient.of(cluster.client("c1")).read(new First.Names()))
                .expectNext(List.of("n1", "n2", "n3"))
                .verifyComplete();
    }

    @Seeds(1)
    void refusedOrUnstorableCommandLeavesNoStateAndNoEvent(RaftClusters clusters) {
        var cluster = cluster(clusters);
        RecordClient ledger = RecordClient.of(cluster.client("c1"));

        StepVerifier.create(ledger.submit(new First.Add("ann", -1)))
                .verifyErrorMatches(error -> error instanceof Refusal refusal
                        && refusal.reason(First.Overdrawn.class).equals(Optional.of(new First.Overdrawn(0))));
        for (String key : List.of("x".repeat(513), "half of a pair: \uD83D")) {
            StepVerifier.create(ledger.submit(new First.Add(key, 1)))
                    .verifyErrorSatisfies(error -> assertThat(error)
                            .isInstanceOf(RaftException.Rejected.class)
                            .hasMessageStartingWith("State.accounts cannot be stored"));
        }
        ledger.submit(new First.Add("bob", 1)).block();

        assertThat(ledger.read(new First.Names()).block()).containsExactly("bob");
        StepVerifier.create(ledger.watch(First.Changed.class, 1).map(Change::value))
                .expectNext(new First.Changed("bob"))
                .thenCancel()
                .verify();
    }

    @Seeds(3)
    void additionsWaitForTheLastMember(RaftClusters clusters) {
        var cluster = cluster(clusters);
        RecordClient ledger = RecordClient.of(cluster.client("c1"));
        ledger.submit(new First.Add("ann", 1)).block();

        release = Second.RELEASE;
        for (int number = 1; number <= 3; number++) {
            for (Command<?> newer : List.of(new Second.Add("ann", 1, Optional.of("tip")), new Second.Close("ann"))) {
                StepVerifier.create(ledger.submit(newer)).verifyError(RaftException.Rejected.class);
            }
            assertThat(ledger.submit(new Second.Add("ann", 1, Optional.empty())).block())
                    .isEqualTo(new Second.Account(1 + number, 0));
            StepVerifier.create(ledger.submit(new First.Add("ann", -50))).verifyError(Refusal.class);
            cluster.restart(cluster.node(number));
            cluster.advance(SWITCH);
            cluster.client("admin")
                    .admin()
                    .transferLeadership(cluster.node(number).id())
                    .block();
        }

        assertThat(ledger.submit(new Second.Add("ann", -50, Optional.of("tip"))).block())
                .isEqualTo(new Second.Account(-46, 1));
        assertThat(ledger.submit(new First.Add("ann", 1)).block()).isEqualTo(new First.Account(-45));
        cluster.nodes().forEach(cluster::restart);
        assertThat(ledger.read(new Second.Notes()).block()).containsExactly("tip");
    }

    @Seeds(1)
    void heldUpgradeCanBeRolledBack(RaftClusters clusters) {
        var cluster = cluster(clusters);
        RecordClient ledger = RecordClient.of(cluster.client("c1"));
        ledger.submit(new First.Add("ann", 1)).block();

        release = Second.builder().holdUpgrade(true).build();
        cluster.nodes().forEach(cluster::restart);
        cluster.advance(SWITCH);
        StepVerifier.create(ledger.submit(new Second.Close("ann"))).verifyError(RaftException.NewerVersion.class);
        Flux.range(0, 50).concatMap(i -> ledger.submit(new First.Add("ann", 1))).blockLast();
        release = First.RELEASE;
        cluster.nodes().forEach(cluster::restart);

        assertThat(ledger.read(new First.Total()).block()).isEqualTo(51);
    }

    @Seeds(1)
    void runsInTheGroupsOfHosts(RaftClusters clusters) {
        HostCluster hosts =
                clusters.hosts(Map.of("ledger", group -> First.RELEASE.machine()), spec -> spec.checkSnapshots());
        hosts.createGroup(GroupSpec.of("a", "ledger")).block();

        StepVerifier.create(RecordClient.of(hosts.group("a", First.RELEASE.machine()))
                        .submit(new First.Add("ann", 5)))
                .expectNext(new First.Account(5))
                .verifyComplete();
    }

    @Seeds(2)
    void upgradeUnderFaultsKeepsEveryAcknowledgedCommand(RaftClusters clusters) {
        var cluster = cluster(clusters);
        RecordClient ledger = RecordClient.of(cluster.client("c1"));
        ledger.submit(new First.Add("first", 0)).block();
        AtomicLong acknowledged = new AtomicLong();
        AtomicLong unknown = new AtomicLong();
        Flux<Object> load = Flux.interval(Duration.ofMillis(40), cluster.scheduler())
                .onBackpressureDrop()
                .flatMap(i -> add(ledger, i, acknowledged, unknown), 8);

        // Each member gets the new release when a fault restarts it.
        release = Second.RELEASE;
        cluster.drive(load.takeUntilOther(cluster.chaos(Duration.ofSeconds(20))))
                .blockLast();
        for (ClusterNode<Command<?>, Query<?>, ServiceMessage> node : cluster.nodes()) {
            cluster.restart(node);
        }
        cluster.advance(SWITCH);

        assertThat(ledger.submit(new Second.Add("last", 0, Optional.of("end"))).block())
                .isEqualTo(new Second.Account(0, 1));
        assertThat(acknowledged).hasPositiveValue();
        assertThat(ledger.read(new Second.Total()).block())
                .isBetween(acknowledged.get(), acknowledged.get() + unknown.get());
    }

    @Tag("sweep")
    @Seeds(200)
    void withManySeeds(RaftClusters clusters) {
        upgradeUnderFaultsKeepsEveryAcknowledgedCommand(clusters);
    }

    private static Mono<Second.Account> add(RecordClient ledger, long i, AtomicLong acknowledged, AtomicLong unknown) {
        unknown.incrementAndGet();
        return ledger.submit(new Second.Add("a" + i % 7, 1, Optional.of("note").filter(note -> i % 5 == 0)))
                .doOnNext(account -> {
                    acknowledged.incrementAndGet();
                    unknown.decrementAndGet();
                })
                .onErrorResume(RaftException.class, failure -> {
                    unknown.addAndGet(failure.isDefinitelyNotDone() ? -1 : 0);
                    return Mono.empty();
                });
    }
}
