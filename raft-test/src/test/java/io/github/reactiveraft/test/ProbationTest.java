package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A member that was lost as the leader gets the leadership back only after a time, which grows with each loss. */
class ProbationTest {

    private static final Duration FIRST = Duration.ofSeconds(30);

    @Seeds(2)
    void firstCrashStartsNoProbationUnlessThatIsSet(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withPreferredLeader(clusters);
        var preferred = cluster.leader();
        List<Long> waits = new ArrayList<>();

        for (int crash = 0; crash < 3; crash++) {
            cluster.crash(preferred);
            cluster.advance(Duration.ofSeconds(2));
            cluster.restart(preferred);
            waits.add((2 + secondsUntilItLeads(cluster, preferred)) / 10);
            cluster.advance(Duration.ofSeconds(10));
        }

        assertThat(waits).containsExactly(0L, 3L, 6L);
    }

    @Seeds(2)
    void probationDoublesWithEachLoss(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withPreferredLeader(clusters, spec -> spec.probation(FIRST));
        var preferred = cluster.leader();

        List<Long> waits = new ArrayList<>();
        for (int loss = 0; loss < 3; loss++) {
            cluster.isolate(preferred);
            cluster.advance(Duration.ofSeconds(2));
            cluster.heal();
            waits.add((2 + secondsUntilItLeads(cluster, preferred)) / 10);
        }

        assertThat(waits).containsExactly(3L, 6L, 12L);
    }

    @Seeds(2)
    void probationSurvivesAChangeOfTheLeaderAndARestartOfTheMember(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withPreferredLeader(clusters, spec -> spec.probation(FIRST));
        var preferred = cluster.leader();
        cluster.crash(preferred);
        cluster.advance(Duration.ofSeconds(3));
        cluster.restart(preferred);
        cluster.advance(Duration.ofSeconds(3));

        var second = cluster.leader();
        cluster.stop(second).block();
        cluster.restart(second);

        assertThat(secondsUntilItLeads(cluster, preferred)).isBetween(24L, 32L);
    }

    @Seeds(2)
    void orderlyRestartIsNoFailure(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withPreferredLeader(clusters, spec -> spec.probation(FIRST));
        var preferred = cluster.leader();

        for (int restart = 0; restart < 3; restart++) {
            cluster.stop(preferred).block();
            cluster.restart(preferred);

            assertThat(secondsUntilItLeads(cluster, preferred)).isLessThan(8);
        }
    }

    @Seeds(3)
    void orderlyStopIsNoFailureEvenIfItsHandoverFails(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withPreferredLeader(clusters, spec -> spec.probation(FIRST));
        var preferred = cluster.leader();
        var followers = cluster.followers();
        followers.forEach(cluster::stallDisk);
        preferred.raft().orElseThrow().submit(1L).onErrorComplete().subscribe();
        cluster.advance(Duration.ofMillis(10));

        cluster.stop(preferred).block();
        followers.forEach(cluster::resumeDisk);
        cluster.awaitLeader().block();
        cluster.restart(preferred);

        assertThat(secondsUntilItLeads(cluster, preferred)).isLessThan(8);
    }

    @Seeds(2)
    void withoutProbationsThePreferredLeaderReturnsSoonAfterEachLoss(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withPreferredLeader(clusters, spec -> spec.probation(Duration.ZERO));
        var preferred = cluster.leader();

        for (int loss = 0; loss < 3; loss++) {
            cluster.isolate(preferred);
            cluster.advance(Duration.ofSeconds(3));
            assertThat(preferred.isLeader()).isFalse();
            cluster.heal();

            assertThat(secondsUntilItLeads(cluster, preferred)).isLessThan(8);
            cluster.advance(Duration.ofSeconds(10));
        }
    }

    private static RaftCluster<Long, String, Long> withPreferredLeader(RaftClusters clusters) {
        return withPreferredLeader(clusters, spec -> {});
    }

    private static RaftCluster<Long, String, Long> withPreferredLeader(
            RaftClusters clusters, Consumer<RaftClusterSpec> spec) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new, spec);
        SlowLeaderTest.prefer(cluster, cluster.leader());
        cluster.advance(Duration.ofSeconds(2));
        return cluster;
    }

    private static long secondsUntilItLeads(RaftCluster<?, ?, ?> cluster, ClusterNode<?, ?, ?> node) {
        long seconds = 0;
        do {
            cluster.advance(Duration.ofSeconds(1));
            seconds++;
        } while (!node.isLeader() && seconds < 200);
        return seconds;
    }
}
