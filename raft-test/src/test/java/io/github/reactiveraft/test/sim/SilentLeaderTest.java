package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How soon a silent leader is replaced, and how often one is replaced that is only late. Timeouts are 150 to 300 ms.
 */
@ExtendWith(Quiet.class)
class SilentLeaderTest {

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void punctualLeaderIsReplacedSoonAfterTheShortestTimeout(int nodeCount) {
        for (long seed = 0; seed < 5; seed++) {
            assertThat(failOver(settled(nodeCount, seed))).as("seed %d", seed).isLessThan(Duration.ofMillis(190));
        }
    }

    /** The followers that are ahead stand all at once then, and must not split the vote. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void firstInTurnWhoseLogIsBehindDelaysNobody(int nodeCount) {
        for (long seed = 0; seed < 5; seed++) {
            SimCluster<Long, String, Long> cluster = settled(nodeCount, seed);
            int first = leaders(cluster).findFirst().orElseThrow();
            long term = cluster.term(first);
            cluster.network().link(cluster.id(first), cluster.id((first + 1) % nodeCount), false);

            assertThat(failOver(cluster)).as("seed %d", seed).isLessThan(Duration.ofMillis(190));
            assertThat(leaders(cluster).mapToLong(cluster::term)).containsExactlyInAnyOrder(term, term + 1);
        }
    }

    /**
     * If half of the messages are lost, the two are close, and the counts of 20 runs vary by more than they differ.
     *
     * @param ofPlainTimeouts the count if {@code AdaptiveElectionTimeout} returns every timeout as it was drawn
     */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({
        "20, 3, 0.3, 0, 0",
        "160, 3, 0.5, 0, 750",
        "20, 3, 0, 200, 68",
        "20, 3, 0, 1000, 627",
        "20, 3, 0.1, 300, 272",
        "20, 5, 0.1, 300, 329"
    })
    void lossAndPausesCostNoMoreElectionsThanWithPlainTimeouts(
            int runCount, int nodeCount, double loss, int longestPause, long ofPlainTimeouts) {
        assertThat(falseElections(runCount, nodeCount, loss, longestPause)).isLessThanOrEqualTo(ofPlainTimeouts);
    }

    private static Duration failOver(SimCluster<Long, String, Long> cluster) {
        int first = leaders(cluster).findFirst().orElseThrow();
        cluster.submit(first, 1L);
        cluster.advance(Duration.ofMillis(5));
        Duration before = cluster.simulation().elapsed();
        cluster.pause(first);
        cluster.runUntil(() -> leaders(cluster).count() == 2, Duration.ofSeconds(5));
        return cluster.simulation().elapsed().minus(before);
    }

    /** In runs of two minutes. Every three seconds, the leader pauses for up to so many milliseconds. */
    private static long falseElections(int runCount, int nodeCount, double loss, int longestPause) {
        long count = 0;
        for (long seed = 0; seed < runCount; seed++) {
            SimCluster<Long, String, Long> cluster = settled(nodeCount, seed);
            cluster.network().model(NetworkModel.reliable().withDisturbance(Disturbance.NONE.withLoss(loss)));
            SplittableRandom random = new SplittableRandom(seed);
            long before = cluster.term(0);
            for (int round = 0; round < 40; round++) {
                int leader = leaders(cluster).findFirst().orElse(0);
                cluster.pause(leader);
                cluster.advance(Duration.ofMillis(random.nextInt(longestPause + 1)));
                cluster.resume(leader);
                cluster.advance(Duration.ofSeconds(3));
            }
            count += cluster.term(0) - before;
        }
        return count;
    }

    private static SimCluster<Long, String, Long> settled(int nodeCount, long seed) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                Sum::new,
                spec -> spec.nodes(nodeCount)
                        .seed(seed)
                        .settings(settings -> settings.timing(
                                Duration.ofMillis(30), Duration.ofMillis(150), Duration.ofMillis(300))));
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(3));
        return cluster;
    }

    private static IntStream leaders(SimCluster<?, ?, ?> cluster) {
        return IntStream.range(0, cluster.size()).filter(cluster::isLeader);
    }
}
