package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.NetworkModel.Carriage;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The scenarios of ADR 0019, one for each rule that shapes the election timeout. Each figure is exact, because time is
 * virtual. So a test fails with the other figure of the ADR when its rule is taken out.
 */
@Tag("sweep")
@ExtendWith(Quiet.class)
class ElectionRulesTest {

    @ParameterizedTest(name = "rule {0}")
    @CsvSource({
        "1, 3, true, false, 81, 102",
        "2, 3, false, false, 164, 169",
        "5, 3, false, true, 153, 160",
        "6, 5, false, true, 153, 161"
    })
    void failOverIsShort(int rule, int nodeCount, boolean isKilled, boolean isFirstBehind, long median, long ninth) {
        long[] millis = LongStream.range(0, 40)
                .map(seed -> failOver(settled(nodeCount, seed, isKilled), isKilled, isFirstBehind))
                .sorted()
                .toArray();

        assertThat(new long[] {millis[20], millis[36]}).as("rule %d", rule).containsExactly(median, ninth);
    }

    @ParameterizedTest(name = "rule {0}")
    @CsvSource({"3, 200, false, 18", "4, 1000, true, 0"})
    void pausesCauseFewElections(int rule, int longestPause, boolean doAllPause, long electionCount) {
        assertThat(LongStream.range(0, 6)
                        .map(seed -> elections(seed, longestPause, doAllPause))
                        .sum())
                .as("rule %d", rule)
                .isEqualTo(electionCount);
    }

    private static long failOver(SimCluster<Long, String, Long> cluster, boolean isKilled, boolean isFirstBehind) {
        int first = leaders(cluster).findFirst().orElseThrow();
        if (isFirstBehind) {
            cluster.network().link(cluster.id(first), cluster.id((first + 1) % cluster.size()), false);
        }
        cluster.submit(first, 1L);
        cluster.advance(Duration.ofMillis(5));
        Duration before = cluster.simulation().elapsed();
        if (isKilled) {
            cluster.kill(first);
        } else {
            cluster.pause(first);
        }
        cluster.runUntil(() -> leaders(cluster).anyMatch(node -> node != first), Duration.ofSeconds(5));
        return cluster.simulation().elapsed().minus(before).toMillis();
    }

    private static long elections(long seed, int longestPause, boolean doAllPause) {
        SimCluster<Long, String, Long> cluster = settled(3, seed, false);
        SplittableRandom random = new SplittableRandom(seed);
        long before = cluster.term(0);
        for (int round = 0; round < 40; round++) {
            int[] paused = doAllPause
                    ? new int[] {0, 1, 2}
                    : new int[] {leaders(cluster).findFirst().orElse(0)};
            IntStream.of(paused).forEach(cluster::pause);
            cluster.advance(Duration.ofMillis(random.nextInt(longestPause + 1)));
            IntStream.of(paused).forEach(cluster::resume);
            cluster.advance(Duration.ofSeconds(2));
        }
        return cluster.term(0) - before;
    }

    private static SimCluster<Long, String, Long> settled(int nodeCount, long seed, boolean hasConnections) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                Sum::new,
                spec -> spec.nodes(nodeCount)
                        .seed(seed)
                        .settings(settings -> settings.timing(
                                Duration.ofMillis(30), Duration.ofMillis(150), Duration.ofMillis(300))));
        cluster.network()
                .model(NetworkModel.reliable().withCarriage(hasConnections ? Carriage.CONNECTIONS : Carriage.PACKETS));
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(3));
        return cluster;
    }

    private static IntStream leaders(SimCluster<?, ?, ?> cluster) {
        return IntStream.range(0, cluster.size()).filter(node -> cluster.isUp(node) && cluster.isLeader(node));
    }
}
