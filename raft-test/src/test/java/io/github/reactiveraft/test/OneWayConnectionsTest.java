package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Connections that stay broken in one direction. */
@Tag("slow")
class OneWayConnectionsTest {

    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofSeconds(30);

    @Seeds(4)
    void leaderThatNobodyCanCallGivesWay(RaftClusters clusters) {
        var cluster = serving(clusters, clusters.seed() % 2 == 0 ? 3 : 5);
        var former = cluster.leader();
        var follower = cluster.followers().get(0);
        Duration begun = cluster.elapsed();

        cluster.blockIncoming(former);

        StepVerifier.create(follower.submit(1L)).expectNext(2L).verifyComplete();
        assertThat(cluster.elapsed().minus(begun)).isLessThan(SOON);
        StepVerifier.create(cluster.client("c1").submit(1L)).expectNext(3L).verifyComplete();
        assertLeaderStays(cluster);
        assertThat(raft(former).health().isReady()).isFalse();
        assertNames(former, cluster.leader());
    }

    @Seeds(2)
    void followerThatCannotCallItsLeaderIsNotReadyAndUnseatsNobody(RaftClusters clusters) {
        var cluster = serving(clusters, 3);
        var follower = cluster.followers().get(0);

        cluster.blockOutgoing(follower);

        assertLeaderStays(cluster);
        assertThat(raft(follower).health().isReady()).isFalse();
        assertNames(follower, cluster.leader());
        assertNames(cluster.leader(), follower);
        StepVerifier.create(follower.submit(1L)).verifyError(RaftException.Unavailable.class);

        cluster.heal();
        cluster.advance(SOON);
        assertThat(cluster.nodes())
                .allMatch(node ->
                        raft(node).health().isReady() && raft(node).diagnosis().cause() != Diagnosis.Cause.ONE_WAY);
    }

    @Seeds(2)
    void callsOverASilentConnectionEnd(RaftClusters clusters) {
        var cluster = serving(clusters, 3);
        cluster.network(NetworkModel.reliable().withSilence(NetworkModel.Silence.FOREVER));
        var follower = cluster.followers().get(0);
        StepVerifier.create(follower.submit(1L)).expectNext(2L).verifyComplete();

        cluster.blockOutgoing(follower);

        StepVerifier.create(follower.submit(1L)).verifyError(RaftException.OutcomeUnknown.class);
    }

    @Seeds(2)
    void leaderStaysIfNobodyElseCouldLead(RaftClusters clusters) {
        var cluster = serving(clusters, 3);

        cluster.crash(cluster.followers().get(0));
        cluster.blockIncoming(cluster.leader());

        assertLeaderStays(cluster);
        StepVerifier.create(cluster.leader().submit(1L)).expectNext(2L).verifyComplete();
    }

    @Seeds(6)
    void leaderResignsIfItsSuccessorCannotFetchTheSnapshot(RaftClusters clusters) {
        var cluster = clusters.simulated(
                Sum::new, spec -> spec.wrongClocks().snapshots(new SnapshotPolicy(10, Long.MAX_VALUE, 1)));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        var former = cluster.leader();
        var behind = cluster.followers().get(0);
        var current = cluster.followers().get(1);
        cluster.crash(behind);
        cluster.advance(LONG);
        StepVerifier.create(Flux.range(0, 50).concatMap(n -> former.submit(1L)))
                .expectNextCount(50)
                .verifyComplete();

        cluster.blockIncoming(former);
        cluster.blockConnections(former, current);
        cluster.restart(behind);

        StepVerifier.create(behind.submit(1L)).expectNext(51L).verifyComplete();
        assertThat(cluster.leader()).isSameAs(current);
    }

    @Seeds(2)
    void watchLeavesAFollowerThatCannotFetchTheSnapshot(RaftClusters clusters) {
        var cluster = clusters.simulated(
                Sum::new, spec -> spec.wrongClocks().snapshots(new SnapshotPolicy(10, Long.MAX_VALUE, 1)));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        var behind = cluster.followers().get(0);
        cluster.crash(behind);
        cluster.advance(LONG);
        StepVerifier.create(Flux.range(0, 50).concatMap(n -> cluster.submit(1L)).then())
                .verifyComplete();
        long last = raft(cluster.leader()).status().lastApplied();
        cluster.blockOutgoing(behind);
        cluster.restart(behind);
        cluster.advance(SOON);
        var client = cluster.client("c1");
        cluster.nodes().stream()
                .filter(node -> !node.equals(behind))
                .forEach(node -> cluster.blockConnections("c1", node));
        Mono<Long> opened = Mono.delay(LONG.dividedBy(2), cluster.scheduler()).doOnNext(due -> {
            cluster.heal();
            cluster.blockOutgoing(behind);
        });

        StepVerifier.create(Mono.when(opened, client.watch(last).next())).verifyComplete();
    }

    @Seeds(2)
    void preferredLeaderThatCanCallNobodyIsPassedOver(RaftClusters clusters) {
        var cluster = serving(clusters, 3);
        var preferred = cluster.followers().get(0);
        cluster.blockOutgoing(preferred);

        StepVerifier.create(cluster.leader()
                        .members(Members.of("n1", "n2", "n3")
                                .ledBy(preferred.id().value()))
                        .then())
                .verifyComplete();

        assertLeaderStays(cluster);
        cluster.heal();
        cluster.advance(LONG);
        assertThat(cluster.leader()).isSameAs(preferred);
    }

    @Seeds(2)
    void idleGroupsLeaveAHostThatNobodyCanCall(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("sum", group -> new Sum()), RaftClusterSpec::wrongClocks);
        StepVerifier.create(hosts.createGroup(GroupSpec.of("a", "sum").withShards(6)))
                .verifyComplete();
        hosts.advance(LONG);
        assertThat(leaders(hosts)).contains("h1");

        hosts.blockIncoming("h1");
        hosts.advance(SOON);

        assertThat(leaders(hosts)).hasSize(6).doesNotContain("h1");
        hosts.advance(SOON);
        assertThat(Stream.of("h1", "h2", "h3")
                        .map(name -> hosts.host(name).orElseThrow().health().isReady()))
                .containsExactly(false, true, true);
    }

    @Seeds(1)
    void unknownNamesAreRefused(RaftClusters clusters) {
        var cluster = clusters.simulated(Sum::new, RaftClusterSpec::wrongClocks);

        assertThatIllegalArgumentException().isThrownBy(() -> cluster.blockIncoming("n4"));
        assertThatIllegalArgumentException().isThrownBy(() -> cluster.blockConnections("c1", "n1"));
    }

    private static List<String> leaders(HostCluster hosts) {
        return hosts.host("h2").orElseThrow().placement().groups().values().stream()
                .flatMap(group -> group.leader().leader().stream())
                .map(NodeId::value)
                .toList();
    }

    private static RaftCluster<Long, String, Long> serving(RaftClusters clusters, int count) {
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(Sum::new, spec -> spec.wrongClocks().nodes(count));
        StepVerifier.create(cluster.submit(1L).then(cluster.awaitConverged())).verifyComplete();
        return cluster;
    }

    private static void assertLeaderStays(RaftCluster<Long, String, Long> cluster) {
        long term = raft(cluster.leader()).status().term();
        cluster.advance(LONG);
        assertThat(raft(cluster.leader()).status().term()).isEqualTo(term);
    }

    private static void assertNames(ClusterNode<?, ?, ?> member, ClusterNode<?, ?, ?> other) {
        Diagnosis diagnosis = raft(member).diagnosis();
        assertThat(diagnosis.cause()).as(diagnosis.sentence()).isEqualTo(Diagnosis.Cause.ONE_WAY);
        assertThat(diagnosis.members()).containsExactly(other.id());
    }

    private static RaftNode<?, ?, ?> raft(ClusterNode<?, ?, ?> node) {
        return node.raft().orElseThrow();
    }
}
