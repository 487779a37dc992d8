package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.host.internal.CopyWatch;
import io.github.reactiveraft.api.host.internal.SnapshotCopy;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Restores, moves and drains whose copies take minutes. */
@ExtendWith(Quiet.class)
@Tag("slow")
class LongCopiesTest {
    private static final GroupSpec ORDERS = GroupSpec.of("orders", "large");

    private final LargeGroups groups = new LargeGroups();

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void restoreWaitsWhileBytesFlowAndShowsThem(int shards) {
        GroupSpec spec = groups.unpack(ORDERS.withShards(shards).withReplicas(2));
        groups.narrowLinks();
        List<SnapshotCopy> shown = new ArrayList<>();
        CopyWatch.of(
                        groups.client
                                .group(HostAdmin.CATALOG_GROUP, new CatalogCodecs())
                                .admin(),
                        groups.timers)
                .advances()
                .subscribe(shown::add);

        groups.await(groups.admin.createGroup(spec));

        assertThat(groups.elapsed()).isGreaterThan(Duration.ofSeconds(100));
        assertThat(shown)
                .filteredOn(copy -> copy.step() == SnapshotCopy.Step.RECEIVING)
                .hasSizeGreaterThan(10)
                .allSatisfy(
                        copy -> assertThat(copy.sentence()).matches("h[23] has received \\d+ % of orders.* KiB\\)"));
    }

    @Test
    void restoreWaitsForItsTurnBehindOtherCopies() {
        GroupSpec spec = groups.unpack(GroupSpec.of("orders", "small").withHosts("h1", "h2"));
        GroupSpec others = GroupSpec.of("others", "large").withShards(8);
        groups.create(others.withHosts("h1"));
        others.groupNames().forEach(name -> groups.await(snapshot(name)));
        groups.hosts.narrowLink("h1", "h2", 4L * LargeState.CHUNK_BYTES);
        groups.admin.moveGroup(others.withHosts("h2")).subscribe();
        groups.advance(Duration.ofSeconds(5));

        groups.await(groups.admin.createGroup(spec));

        assertThat(groups.elapsed()).isGreaterThan(Duration.ofSeconds(60));
    }

    @Test
    void restoreGivesUpWhenTheBytesStopAndBlamesNoHost() {
        GroupSpec spec = groups.unpack(ORDERS.withHosts("h1", "h2"));
        groups.await(groups.client
                .group(HostAdmin.CATALOG_GROUP, new CatalogCodecs())
                .admin()
                .transferLeadership(NodeId.of("h3")));
        groups.narrowLinks();
        CompletableFuture<Void> restore = groups.admin.createGroup(spec).toFuture();
        groups.advance(Duration.ofSeconds(50));
        assertThat(restore).isNotDone();

        groups.hosts.simulator().network().link(NodeId.of("h1"), NodeId.of("h2"), false);
        groups.hosts.simulator().network().link(NodeId.of("h2"), NodeId.of("h1"), false);
        groups.advance(Duration.ofSeconds(50));

        assertThat(restore).isCompletedExceptionally();
        assertThat(restore.handle((none, failure) -> failure).join())
                .isInstanceOf(RaftException.Unavailable.class)
                .hasMessageStartingWith("No progress for 30 s")
                .hasMessageNotContaining("must be up");
    }

    @Test
    void emptyGroupThatTakesTheNameDoesNotPassForTheRestoredOne() {
        GroupSpec spec = groups.unpack(ORDERS.withReplicas(2));
        groups.narrowLinks();
        HostAdmin late = RemoteClients.ofHosts(groups.hosts.simulator().network(), "late", ClientBounds.defaults())
                .admin();
        CompletableFuture<Void> restore = late.createGroup(spec).toFuture();
        groups.advance(Duration.ofSeconds(10));

        link("late", false);
        groups.await(groups.admin.deleteGroup("orders").then(groups.admin.createGroup(ORDERS)));
        link("late", true);

        assertThat(groups.end(restore).handle((none, failure) -> failure).join())
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("was deleted meanwhile");
    }

    @Test
    void drainUnderWritesOutlastsASlowCopyAndASlowLoad() {
        GroupSpec spec = GroupSpec.of("orders", "blocking");
        groups.create(spec.withHosts("h1"));
        groups.await(groups.admin
                .pauseBalancing()
                .thenMany(groups.admin.moveGroup(spec.withReplicas(1)))
                .then());
        groups.await(snapshot("orders"));
        groups.narrowLinks();
        List<Boolean> loaded = new ArrayList<>();
        groups.beforeLoadingChunk =
                () -> Mono.delay(Duration.ofSeconds(1), groups.timers).doOnNext(due -> loaded.add(true));
        RaftClient<RegisterWrite, Integer, RegisterAnswer> orders =
                groups.client.group("orders", new RegisterMachine());
        Flux.interval(Duration.ofSeconds(3), groups.timers)
                .onBackpressureDrop()
                .concatMap(
                        tick -> orders.submit(LargeGroups.write(tick.intValue() + 2))
                                .onErrorComplete(RaftException.class),
                        1)
                .subscribe();

        List<Placement> steps =
                groups.result(groups.admin.drainHost(NodeId.of("h1")).collectList());
        groups.advance(Duration.ofSeconds(30));

        assertThat(loaded).hasSizeGreaterThan(20);
        assertThat(steps).flatMap(Placement::problems).isEmpty();
        assertThat(steps.stream()
                        .map(now -> Objects.requireNonNull(now.groups().get("orders"))
                                .targetHosts())
                        .distinct())
                .as("the target is never given up")
                .hasSizeLessThanOrEqualTo(2);
    }

    private Mono<Long> snapshot(String group) {
        return groups.client.group(group, new RegisterMachine()).admin().takeSnapshot();
    }

    private void link(String client, boolean isUp) {
        for (SimHost host : groups.hosts.simulator().hosts()) {
            groups.hosts.simulator().network().link(NodeId.of(client), host.id(), isUp);
        }
    }
}
