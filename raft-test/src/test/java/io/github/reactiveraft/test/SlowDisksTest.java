package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftStatus;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** Disks that take most of a second for a write, which is too little to count as a stall. */
@Tag("slow")
class SlowDisksTest {

    private static final int FACTOR = 600;

    @Seeds(10)
    void leaderWithASlowDiskHandsOverUnderLoad(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = serving(clusters);
        var slow = cluster.leader().raft().orElseThrow();
        var successor = cluster.followers().get(0);
        Disposable load = Flux.interval(Duration.ofMillis(200), cluster.scheduler())
                .subscribe(tick -> slow.submit(1L).onErrorComplete().subscribe());
        cluster.slowDisk(cluster.leader(), FACTOR);
        cluster.advance(Duration.ofSeconds(5));

        StepVerifier.create(cluster.drive(successor.raft().orElseThrow().admin().transferLeadership(successor.id())))
                .expectNext(successor.id())
                .verifyComplete();
        load.dispose();
    }

    @Seeds(10)
    void membersThatAreAllSlowElectALeaderWhichStaysAndIsReplacedAsFastAsEver(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = serving(clusters);
        var first = cluster.leader();
        var other = cluster.followers().get(0);
        long termBefore = term(other);
        cluster.nodes().forEach(node -> cluster.slowDisk(node, 2 * FACTOR));

        cluster.crash(first);
        cluster.advance(Duration.ofSeconds(30));
        long term = term(other);
        StepVerifier.create(other.submit(1L)).expectNext(2L).verifyComplete();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(term(other)).isEqualTo(term).isLessThan(termBefore + 8);

        cluster.nodes().forEach(node -> cluster.slowDisk(node, 1));
        cluster.restart(first);
        cluster.awaitConverged().block();
        cluster.advance(Duration.ofSeconds(5));
        var second = cluster.leader();
        cluster.pause(second);
        cluster.advance(Duration.ofSeconds(2));

        assertThat(cluster.nodes()).anyMatch(node -> !node.equals(second) && node.isLeader());
    }

    @Seeds(10)
    void transferAmongMembersThatAreAllSlowTakesOneTerm(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = serving(clusters);
        var leader = cluster.leader().raft().orElseThrow();
        var successor = cluster.followers().get(0);
        cluster.nodes().forEach(node -> cluster.slowDisk(node, FACTOR / 2));
        Disposable load = Flux.interval(Duration.ofMillis(20), cluster.scheduler())
                .subscribe(tick -> leader.submit(1L).onErrorComplete().subscribe());
        cluster.advance(Duration.ofSeconds(5));
        long term = term(successor);

        StepVerifier.create(cluster.drive(leader.admin().transferLeadership(successor.id())))
                .expectNext(successor.id())
                .verifyComplete();

        assertThat(term(successor)).isEqualTo(term + 1);
        load.dispose();
    }

    private static RaftCluster<Long, String, Long> serving(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        cluster.submit(1L).then(cluster.awaitConverged()).block();
        return cluster;
    }

    private static long term(ClusterNode<?, ?, ?> node) {
        return node.status().map(RaftStatus::term).orElseThrow();
    }
}
