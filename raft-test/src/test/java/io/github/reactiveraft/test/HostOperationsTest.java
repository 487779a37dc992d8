package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.test.sim.SimGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** What operators do to hosts, one thing at a time. */
@Tag("slow")
class HostOperationsTest {
    private static final GroupSpec A = GroupSpec.of("a", "sum");
    private static final NodeId H3 = NodeId.of("h3");
    private static final NodeId H4 = NodeId.of("h4");

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("sum", group -> new NewerSum()), spec -> spec.seed(1).newcomers(2));
    private final HostAdmin admin = hosts.backgroundClient().admin();

    private static final class NewerSum extends Sum {
        @Override
        public int commandVersion() {
            return 2;
        }
    }

    private void run(Publisher<?> call) {
        StepVerifier.create(hosts.drive(Flux.from(call).then())).verifyComplete();
    }

    private void runFor(int seconds, Publisher<?> call) {
        run(Flux.from(call).take(Duration.ofSeconds(seconds), hosts.scheduler()));
    }

    private RaftHost host(String name) {
        return hosts.host(name).orElseThrow();
    }

    /** Of the latest group. */
    private long stepsInAMinute() {
        hosts.advance(Duration.ofSeconds(5));
        List<GroupId> groups = hosts.simulator().groups();
        SimGroup group = hosts.simulator().group(groups.get(groups.size() - 1));
        long before = group.stepCount();
        hosts.advance(Duration.ofMinutes(1));
        return group.stepCount() - before;
    }

    @Test
    void idleGroupTakesNoStepsButReplacesASilentLeader() {
        run(admin.createGroup(A));
        assertThat(stepsInAMinute()).isZero();
        String leader = host("h1")
                .replica("a")
                .orElseThrow()
                .node()
                .status()
                .leader()
                .orElseThrow()
                .value();

        hosts.partition(leader);
        hosts.advance(Duration.ofSeconds(3));

        assertThat(Stream.of("h1", "h2", "h3")
                        .filter(name -> host(name)
                                        .replica("a")
                                        .orElseThrow()
                                        .node()
                                        .status()
                                        .role()
                                == Role.LEADER))
                .singleElement()
                .isNotEqualTo(leader);
        hosts.crash(leader);
        assertThat(stepsInAMinute()).isZero();
    }

    @Test
    void groupIsIdleAgainAfterARead() {
        run(admin.createGroup(A));
        hosts.advance(Duration.ofSeconds(5));

        run(hosts.backgroundClient().group("a", new NewerSum()).read("sum"));

        assertThat(stepsInAMinute()).isZero();
    }

    @Test
    void idleGroupIsDeletedAndALaterOneStaysIdle() {
        run(admin.createGroup(GroupSpec.of("b", "sum")).then(admin.createGroup(A)));
        hosts.advance(Duration.ofSeconds(5));

        runFor(5, admin.deleteGroup("b"));

        assertThat(stepsInAMinute()).isZero();
        assertThat(hosts.simulator().host("h1").directory().groups())
                .extracting(GroupId::name)
                .containsExactly("a");
    }

    @Test
    void lostDirectoryIsReplacedWithoutNewsFromTheCatalog() {
        run(admin.createGroup(A));
        hosts.advance(Duration.ofSeconds(5));
        hosts.crash("h3");
        hosts.simulator().host("h3").directory().wipe(hosts.simulator().groups().get(0));

        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(5));

        assertThat(host("h3").replica("a")).isPresent();
    }

    @Test
    void hostThatWasRemovedWhileCutOffStopsItsIdleReplica() {
        run(admin.createGroup(A.withHosts("h3")));
        hosts.advance(Duration.ofSeconds(2));
        RaftNode<?, ?, ?> node = host("h3").replica("a").orElseThrow().node();
        hosts.partition("h3");
        runFor(5, admin.deleteGroup("a"));
        run(admin.drainHost(H3).then(admin.removeHost(H3)));
        hosts.advance(Duration.ofSeconds(5));

        hosts.heal();
        hosts.advance(Duration.ofSeconds(5));

        assertThat(node.status().hasEnded()).isTrue();
    }

    @Test
    void refusedMovesAreReportedAndHoldUpNoOthers() {
        run(admin.createGroup(GroupSpec.of("many", "sum").withShards(12)).then(admin.createGroup(A.withHosts("h1"))));
        hosts.simulator().host("h4").install(Map.of("sum", group -> new Sum()));
        hosts.restart("h4");

        runFor(20, admin.addHost(H4, hosts.simulator().network().address(H4)));

        assertThat(host("h1").placement().problems())
                .isNotEmpty()
                .allMatch(problem -> problem.contains("upgrade it first"));
        run(admin.moveGroup(A.withHosts("h2")));
        run(admin.drainHost(H4).thenMany(admin.awaitBalance()));
    }

    @Test
    void drainPassesOverAHostWhoseDiskHasStalled() {
        run(admin.createGroup(A.withShards(6).withReplicas(2)).then(admin.pauseBalancing()));
        hosts.restart("h4");
        run(admin.addHost(H4, hosts.simulator().network().address(H4)));
        hosts.simulator().host("h4").process().orElseThrow().stallFiles(true);

        run(admin.drainHost(H3));

        assertThat(host("h1").placement().problems())
                .anyMatch(problem -> problem.startsWith("Host h4 gets no replicas"));
    }

    @Test
    void twoHostsCanBeAddedAtOnce() {
        run(Flux.just(H4, NodeId.of("h5"))
                .flatMap(host -> admin.addHost(host, hosts.simulator().network().address(host))));

        assertThat(host("h1").placement().hosts()).hasSize(5);
    }

    @Test
    void drainedHostsCanBeStoppedAtOnce() {
        run(admin.createGroup(A.withHosts("h3")));

        for (String name : List.of("h1", "h2")) {
            run(admin.drainHost(NodeId.of(name)));
            hosts.crash(name);
        }

        run(admin.removeHost(NodeId.of("h1")));
    }

    @Test
    void deadHostIsReplacedEvenIfAShardWasNeverBootstrappedOnIt() {
        GroupSpec spec = A.withShards(3).withReplicas(1);
        run(admin.awaitBalance());
        hosts.simulator().host("h3").process().orElseThrow().stallFiles(true);
        runFor(5, admin.createGroup(spec));
        hosts.crash("h3");
        assertThat(host("h1").placement().groups().values())
                .anyMatch(group -> group.clusterId().isEmpty());
        hosts.restart("h4");

        run(admin.addHost(H4, hosts.simulator().network().address(H4))
                .thenMany(admin.drainHost(H3))
                .then(admin.createGroup(spec)));
    }

    @Test
    void removedHostDoesNotServeTheGroupThatWasDeletedWithoutIt() {
        run(admin.createGroup(A.withHosts("h3")));
        StepVerifier.create(hosts.group("a", new NewerSum()).submit(7L))
                .expectNext(7L)
                .verifyComplete();
        hosts.advance(Duration.ofSeconds(2));
        hosts.crash("h3");
        runFor(5, admin.deleteGroup("a"));
        run(admin.drainHost(H3).then(admin.removeHost(H3)));
        // For a moment, the leader still sends its log to a removed member.
        hosts.advance(Duration.ofSeconds(5));

        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(5));

        assertThat(host("h3").replica("a")).isEmpty();
        StepVerifier.create(hosts.group("a", new NewerSum()).read("sum")).verifyError(RaftException.Unavailable.class);
    }

    @Test
    void formerLeaderOfTheCatalogDoesNotRemoveItselfAgain() {
        run(admin.awaitBalance());
        hosts.advance(Duration.ofSeconds(1));
        NodeId leader = hosts.drive(hosts.backgroundClient()
                        .group(HostAdmin.CATALOG_GROUP, Codecs.of(Codec.utf8(), Codec.utf8(), Codec.utf8()))
                        .leaders()
                        .mapNotNull(change -> change.leader().orElse(null))
                        .next())
                .blockOptional()
                .orElseThrow();
        // Both are committed before the leader's next tick, so it first plans its removal when it wakes up alone.
        run(admin.drainHost(leader).next());
        Mono<Void> removal = admin.removeHost(leader).cache();
        removal.subscribe();
        hosts.advance(Duration.ofMillis(10));
        hosts.pause(leader.value());
        hosts.isolate(leader.value());
        hosts.advance(Duration.ofSeconds(2));
        hosts.resume(leader.value());
        hosts.advance(Duration.ofMillis(500));
        run(removal);
        hosts.heal();

        run(admin.addHost(leader, hosts.simulator().network().address(leader)));
        // The old request comes back after about ten seconds.
        hosts.advance(Duration.ofSeconds(20));

        assertThat(hosts.simulator().catalog().checks().membership().voters()).contains(leader);
    }

    @Test
    void hostThatServesWithoutTheCatalogIsReady() {
        run(admin.createGroup(A.withHosts("h3")));
        hosts.advance(Duration.ofSeconds(2));
        Stream.of("h1", "h2", "h3").forEach(hosts::crash);

        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(5));

        assertThat(host("h3").health().isReady()).isTrue();
    }
}
