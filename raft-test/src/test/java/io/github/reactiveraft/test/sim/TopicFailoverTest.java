package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.StepVerifier;

class TopicFailoverTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Throwable> failures = new ArrayList<>();

    /** A command counts on by so many, and emits each number. */
    private static final class Counting extends Sum {
        @Override
        public Long apply(Long count, ApplyContext<Long> context) {
            for (long i = 0; i < count; i++) {
                context.emit(++sum);
            }
            return sum;
        }

        @Override
        public String topicOf(Long number) {
            if (number % 2 == 0) {
                return "even";
            }
            return number % 500 == 1 ? "rare" : "";
        }
    }

    private static SimCluster<Long, String, Long> started(long seed, int watchBytes) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                Counting::new,
                spec -> spec.seed(seed)
                        .settings(settings ->
                                settings.limits(RaftLimits.defaults().withWatchBytes(watchBytes))));
        cluster.startAll();
        cluster.advance(SECOND.multipliedBy(3));
        return cluster;
    }

    private List<Long> watch(SimCluster<Long, String, Long> cluster, String topic) {
        List<Long> seen = new ArrayList<>();
        cluster.client(topic, TIMEOUT).watch(topic, 1).map(Change::value).subscribe(seen::add, failures::add);
        return seen;
    }

    private static void restart(SimCluster<Long, String, Long> cluster, int node) {
        cluster.crash(node);
        cluster.advance(SECOND);
        cluster.start(node);
        cluster.connect(node);
        cluster.advance(SECOND);
    }

    @Test
    void nodesAndClientsOfTheTestKitWatchTopics() {
        RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Counting::new, RaftClusterSpec::wrongClocks);
        RaftClient<Long, String, Long> client = cluster.client("c1");
        StepVerifier.create(client.submit(4L)).expectNext(4L).verifyComplete();
        Change<Long> two = client.watch("even", 1).next().blockOptional().orElseThrow();

        assertThat(two.value()).isEqualTo(2);
        assertThat(cluster.node(1).watch("even", 1).blockFirst()).isEqualTo(two);
        assertThat(cluster.node(2)
                        .watch("even", two.position())
                        .map(Change::value)
                        .blockFirst())
                .isEqualTo(4);
        StepVerifier.create(client.watch("even", 0)).verifyError(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void faultsAmidCommandsLeaveNoGapOrRepetition(long seed) {
        SimCluster<Long, String, Long> cluster = started(seed, 1_000_000);
        RaftClient<Long, String, Long> writer = cluster.client("writer", TIMEOUT);
        RandomGenerator random = cluster.simulation().random("faults of the test");
        List<Long> seen = watch(cluster, "even");

        for (int round = 0; round < 9; round++) {
            writer.submit(20L).subscribe(sum -> {}, failures::add);
            int amid = 10 * round + 1 + random.nextInt(8);
            assertThat(cluster.runUntil(() -> seen.size() >= amid, TIMEOUT)).isTrue();
            if (round % 2 == 0) {
                restart(cluster, round % 3);
            } else {
                cluster.disconnect(round % 3);
                cluster.advance(SECOND);
                cluster.connect(round % 3);
            }
        }
        cluster.runUntil(() -> seen.contains(180L), TIMEOUT);

        assertThat(failures).isEmpty();
        assertThat(seen)
                .isEqualTo(LongStream.rangeClosed(1, 90)
                        .map(half -> 2 * half)
                        .boxed()
                        .toList());
    }

    @Test
    void quietWatchGoesOnElsewhereThoughItsLastChangeIsLongGone() {
        SimCluster<Long, String, Long> cluster = started(4, 16_000);
        RaftClient<Long, String, Long> writer = cluster.client("writer", TIMEOUT);
        List<Long> seen = watch(cluster, "rare");
        for (int i = 0; i < 50; i++) {
            writer.submit(10L).subscribe(sum -> {}, failures::add);
            cluster.advance(Duration.ofMillis(50));
        }

        for (int node = 0; node < 3; node++) {
            restart(cluster, node);
        }
        writer.submit(1L).subscribe(sum -> {}, failures::add);
        cluster.runUntil(() -> seen.size() == 2, TIMEOUT);

        assertThat(failures).isEmpty();
        assertThat(seen).containsExactly(1L, 501L);
    }
}
