package io.github.reactiveraft.test;

import static io.github.reactiveraft.test.SlowLeaderTest.prefer;
import static io.github.reactiveraft.test.SlowLeaderTest.term;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;

/** A leader hands over for speed only if its callers gain by that, and ever more rarely (ADR 0068). */
@Tag("slow")
class HandoverForSpeedTest {

    @Seeds(2)
    void preferredLeaderStaysAndReturnsOverADiskThatTheWayHides(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var preferred = cluster.leader();
        prefer(cluster, preferred);
        for (var from : cluster.nodes()) {
            cluster.nodes().stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> cluster.slowLink(from, to, Duration.ofMillis(70)));
        }
        long term = term(cluster);

        cluster.slowDisk(preferred, 90);
        cluster.advance(Duration.ofMinutes(1));
        assertThat(term(cluster)).isEqualTo(term);

        cluster.drive(preferred.raft().orElseThrow().admin().transferLeadership())
                .block();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(cluster.leader()).isSameAs(preferred);
    }

    @Seeds(1)
    void cooldownDoublesAcrossLeadersWhileAJobSlowsTheDiskOfEach(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        List<Long> minutes = new ArrayList<>();

        for (int handover = 0; handover < 4; handover++) {
            var leader = cluster.leader();
            Duration since = cluster.elapsed();
            cluster.slowDisk(leader, 300);
            while (leader.isLeader() && cluster.elapsed().minus(since).toMinutes() < 10) {
                cluster.advance(Duration.ofSeconds(1));
            }
            cluster.slowDisk(leader, 1);
            minutes.add(cluster.elapsed().minus(since).plusSeconds(5).toMinutes());
        }

        assertThat(minutes).containsExactly(0L, 2L, 4L, 8L);
    }

    @Seeds(2)
    void cooldownHoldsUpNeitherATransferNorAShutdownNorAPreference(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();
        cluster.slowDisk(slow, 300);
        cluster.advance(Duration.ofSeconds(12));
        var second = cluster.leader();
        var third = cluster.followers().stream()
                .filter(node -> !node.equals(slow))
                .findFirst()
                .orElseThrow();

        cluster.drive(second.raft().orElseThrow().admin().transferLeadership()).block();
        assertThat(cluster.leader()).isSameAs(third);

        cluster.stop(third).block();
        assertThat(cluster.leader()).isSameAs(second);

        cluster.restart(third);
        prefer(cluster, third);
        cluster.advance(Duration.ofSeconds(12));
        assertThat(cluster.leader()).isSameAs(third);
    }

    @Seeds(2)
    void cooldownDoesNotHoldAPreferredMemberThatTurnsSlowAgain(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var preferred = cluster.leader();
        prefer(cluster, preferred);
        cluster.slowDisk(preferred, 300);
        cluster.advance(Duration.ofSeconds(15));
        cluster.slowDisk(preferred, 1);
        cluster.advance(Duration.ofSeconds(55));
        assertThat(cluster.leader()).isSameAs(preferred);

        cluster.slowDisk(preferred, 300);
        cluster.advance(Duration.ofSeconds(15));

        assertThat(cluster.leader()).isNotSameAs(preferred);
    }

    @Seeds(2)
    void cooldownDoesNotHoldAMemberThatWasSlowBeforeItLed(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();
        cluster.slowDisk(slow, 200);
        cluster.advance(Duration.ofSeconds(20));
        cluster.drive(slow.raft().orElseThrow().admin().transferLeadership(slow.id()))
                .block();
        assertThat(cluster.leader()).isSameAs(slow);

        cluster.advance(Duration.ofSeconds(15));

        assertThat(cluster.leader()).isNotSameAs(slow);
    }

    /**
     * It would hand over for its distance if it had been elected, but that does not make it slow where it is chosen.
     */
    @Seeds(2)
    void cooldownHoldsAFarPreferredMemberWhoseJobMakesItSlow(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster =
                loaded(clusters.simulated(Sum::new, spec -> spec.probation(Duration.ZERO)));
        var preferred = cluster.leader();
        prefer(cluster, preferred);
        for (var other : cluster.followers()) {
            cluster.slowLink(preferred, other, Duration.ofMillis(40));
            cluster.slowLink(other, preferred, Duration.ofMillis(40));
        }
        long term = term(cluster);

        for (int second = 0; second < 100; second++) {
            cluster.slowDisk(preferred, preferred.isLeader() ? 300 : 1);
            cluster.advance(Duration.ofSeconds(1));
        }

        assertThat(term(cluster)).as("one handover, and the return").isEqualTo(term + 2);
    }

    @Seeds(2)
    void slowLeaderThatIsCutOffFromOneFollowerGivesWayToTheOther(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var slow = cluster.leader();
        var followers = cluster.followers();

        cluster.blockConnections(slow, followers.get(0));
        cluster.blockConnections(followers.get(0), slow);
        cluster.slowDisk(slow, 300);
        cluster.advance(Duration.ofSeconds(15));

        assertThat(cluster.leader()).isSameAs(followers.get(1));
    }

    @Seeds(2)
    void shutdownHandsOverToAPreferredMember(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = loaded(clusters);
        var leader = cluster.leader();
        var next = cluster.followers().get(1);
        leader.members(Members.of("n1", "n2", "n3")
                        .ledBy(leader.id().value(), next.id().value()))
                .blockLast();

        cluster.stop(leader).block();

        assertThat(cluster.leader()).isSameAs(next);
    }

    private static RaftCluster<Long, String, Long> loaded(RaftClusters clusters) {
        return loaded(clusters.simulated(Sum::new));
    }

    private static RaftCluster<Long, String, Long> loaded(RaftCluster<Long, String, Long> cluster) {
        cluster.submit(1L).then(cluster.awaitConverged()).block();
        var client = cluster.backgroundClient("load");
        Flux.interval(Duration.ofMillis(400), cluster.scheduler())
                .subscribe(tick -> client.submit(1L).onErrorComplete().subscribe());
        cluster.advance(Duration.ofSeconds(3));
        return cluster;
    }
}
