package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.github.reactiveraft.api.ApplyContext;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.StepVerifier;

/** What {@link ApplyContext#timestamp} does where the wall clocks of all members differ, by up to an hour. */
@Tag("slow")
class LogTimePaceTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    /** A round trip or two, and what the members' clocks are drawn by. */
    private static final long CLOSE = 500;

    /** Knows when the last command was taken, by the log's time. */
    private static final class Timed extends Sum {
        @Override
        public Long apply(Long command, ApplyContext<Long> context) {
            sum = context.timestamp().toEpochMilli();
            return sum;
        }
    }

    private final long[] before = new long[2];

    /** The log's time and the world's move on together. */
    private void expectPace(RaftCluster<Long, String, Long> cluster) {
        StepVerifier.create(cluster.submit(1L))
                .assertNext(now -> {
                    long elapsed = cluster.elapsed().toMillis();
                    if (before[0] > 0) {
                        assertThat(now - before[0]).isCloseTo(elapsed - before[1], within(CLOSE));
                    }
                    before[0] = now;
                    before[1] = elapsed;
                })
                .verifyComplete();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @DisplayName("a minute of the log is a minute, whoever leads")
    void goesOnAtItsPaceWithTheNextLeader(long seed) {
        RaftCluster<Long, String, Long> cluster =
                RaftCluster.simulated(Timed::new, spec -> spec.wrongClocks().seed(seed));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        expectPace(cluster);

        for (int i = 0; i < 3; i++) {
            ClusterNode<Long, String, Long> leader = cluster.leader();
            cluster.advance(MINUTE);
            cluster.crash(leader);
            expectPace(cluster);
            cluster.restart(leader);
            cluster.advance(MINUTE);
            expectPace(cluster);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void goesOnAtItsPaceWithALeaderThatCaughtUpWhileNobodyWrote(long seed) {
        RaftCluster<Long, String, Long> cluster =
                RaftCluster.simulated(Timed::new, spec -> spec.wrongClocks().seed(seed));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        ClusterNode<Long, String, Long> away = cluster.followers().get(0);
        cluster.crash(away);
        expectPace(cluster);

        cluster.advance(Duration.ofSeconds(15));
        cluster.restart(away);
        cluster.advance(Duration.ofSeconds(2));
        handOver(cluster, away);

        expectPace(cluster);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void goesOnAtItsPaceThroughARollingRestartWhileNobodyWrites(long seed) {
        RaftCluster<Long, String, Long> cluster =
                RaftCluster.simulated(Timed::new, spec -> spec.wrongClocks().seed(seed));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        expectPace(cluster);

        for (ClusterNode<Long, String, Long> node : cluster.nodes()) {
            StepVerifier.create(cluster.stop(node)).verifyComplete();
            cluster.advance(Duration.ofSeconds(2));
            cluster.restart(node);
            cluster.advance(Duration.ofSeconds(5));
        }

        expectPace(cluster);
    }

    /** Meanwhile the leader's wall clock has drawn the log's time back or forth by more than a second. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, true", "4, false", "5, false", "6, false"})
    void goesOnAtItsPaceWithALeaderThatWasAwayForLong(long seed, boolean isRestarted) {
        RaftCluster<Long, String, Long> cluster =
                RaftCluster.simulated(Timed::new, spec -> spec.wrongClocks().seed(seed));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        StepVerifier.create(cluster.submit(1L).then()).verifyComplete();
        handOver(cluster, cluster.followers().get(0));
        ClusterNode<Long, String, Long> away = cluster.followers().get(0);

        cluster.isolate(away);
        cluster.advance(MINUTE.multipliedBy(4));
        if (isRestarted) {
            cluster.heal();
            cluster.crash(away);
            cluster.restart(away);
            cluster.advance(Duration.ofSeconds(2));
        }
        expectPace(cluster);
        cluster.heal();
        cluster.advance(Duration.ofSeconds(2));
        handOver(cluster, away);

        expectPace(cluster);
    }

    private static void handOver(RaftCluster<Long, String, Long> cluster, ClusterNode<Long, String, Long> next) {
        StepVerifier.create(cluster.drive(
                                cluster.leader().raft().orElseThrow().admin().transferLeadership(next.id()))
                        .then())
                .verifyComplete();
        cluster.advance(Duration.ofSeconds(1));
        assertThat(cluster.leader().id()).isEqualTo(next.id());
    }
}
