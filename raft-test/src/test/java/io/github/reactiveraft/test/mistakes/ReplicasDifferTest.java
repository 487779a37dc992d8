package io.github.reactiveraft.test.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;

/**
 * Whatever differs between replicas ends a simulated run, whoever is right and if nobody is; what only looks different
 * does not.
 */
class ReplicasDifferTest {

    private static final SnapshotPolicy OFTEN = new SnapshotPolicy(5, Long.MAX_VALUE, 0);

    private static void run(Supplier<Stock> machines, Consumer<RaftClusterSpec> spec, int commandCount) {
        RaftCluster<String, String, String> cluster = RaftCluster.simulated(machines, spec);
        submit(cluster, commandCount);
        cluster.awaitConverged().block();
        cluster.check();
    }

    private static void submit(RaftCluster<String, String, String> cluster, int commandCount) {
        for (int i = 0; i < commandCount; i++) {
            cluster.submit("item " + i % 7).block();
        }
    }

    private static class Drawing extends Stock {
        @Override
        public String apply(String item, ApplyContext<String> context) {
            counts.merge(item, ThreadLocalRandom.current().nextInt(1, 1_000_000), Integer::sum);
            return "stored";
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void stateOfWhichEverybodyHasAnotherOne(int nodeCount) {
        for (long seed = 1; seed <= 5; seed++) {
            long own = seed;
            Throwable failure = catchThrowable(
                    () -> run(Drawing::new, spec -> spec.nodes(nodeCount).seed(own), 2));

            assertThat(failure)
                    .hasMessageContaining("Seed " + seed + " at ")
                    .hasMessageContaining(
                            "Replicas differ: 'counts[item 0]' of the state behind command 'item 0' at index ");
        }
    }

    @Test
    void differenceThatShowsLate() {
        assertThat(catchThrowable(() -> run(
                        () -> new Stock() {
                            @Override
                            public String apply(String item, ApplyContext<String> context) {
                                super.apply(item, context);
                                return Integer.valueOf(20).equals(counts.get(item))
                                        ? UUID.randomUUID().toString()
                                        : "stored";
                            }
                        },
                        spec -> {},
                        150)))
                .hasMessageContaining("Replicas differ: the result of command 'item 0' at index ")
                .hasMessageContaining("UUID.randomUUID()");
    }

    @Test
    void changeThatOnlyWatchersSee() {
        assertThat(catchThrowable(() -> run(
                        () -> new Stock() {
                            @Override
                            public String apply(String item, ApplyContext<String> context) {
                                context.emit(String.valueOf(Math.random()));
                                return super.apply(item, context);
                            }
                        },
                        spec -> {},
                        3)))
                .hasMessageContaining("a change told by command 'item 0' at index ")
                .hasMessageContaining("Math.random()");
    }

    /** Neither state nor results show it. */
    private static class Named extends Stock {
        private final String name = UUID.randomUUID().toString();

        @Override
        public String query(String item) {
            return item.equals("name") ? name : super.query(item);
        }
    }

    @Test
    void answerToAQuery() {
        RaftCluster<String, String, String> cluster = RaftCluster.simulated(Named::new);
        submit(cluster, 3);

        assertThat(catchThrowable(() -> {
                    cluster.read("item 0").block();
                    cluster.read("name").block();
                    cluster.awaitConverged().block();
                    cluster.check();
                }))
                .hasMessageContaining("Replicas differ: the answer to query 'name' behind command 'item 2' at index ");
    }

    @Test
    void largeStateIsComparedInTheEnd() {
        byte[] ballast = new byte[1 << 20];
        Supplier<Stock> machines = () -> new Drawing() {
            private int count;

            @Override
            public String apply(String item, ApplyContext<String> context) {
                return ++count < 10 ? "stored" : super.apply(item, context);
            }

            @Override
            public Publisher<ByteBuffer> snapshot() {
                return reactor.core.publisher.Flux.concat(Chunks.of(ballast), super.snapshot());
            }
        };

        assertThat(catchThrowable(() -> run(machines, spec -> {}, 20))).hasMessageContaining("Replicas differ");
    }

    /** Knows how many there were, but says nothing of it in a snapshot. */
    private static class Forgetful extends Stock {
        private int total;

        @Override
        public String apply(String item, ApplyContext<String> context) {
            total++;
            return super.apply(item, context);
        }

        @Override
        public String query(String item) {
            return item.equals("total") ? String.valueOf(total) : super.query(item);
        }
    }

    @Test
    void replicaThatWasRestored() {
        RaftCluster<String, String, String> cluster =
                RaftCluster.simulated(Forgetful::new, spec -> spec.snapshots(OFTEN));
        submit(cluster, 12);
        cluster.awaitConverged().block();
        ClusterNode<String, String, String> follower = cluster.followers().get(0);

        cluster.restart(follower);

        assertThat(catchThrowable(() -> {
                    cluster.awaitConverged().block();
                    follower.read("total").block();
                    cluster.check();
                }))
                .hasMessageContaining("the answer to query 'total'")
                .hasMessageContaining("the snapshot forgets field 'total'");
    }

    @Test
    void sameStateInAnotherOrderIsNoDifference() {
        Supplier<Stock> hashed = () -> {
            Stock stock = new Stock();
            stock.counts = new HashMap<>();
            return stock;
        };
        Supplier<Stock> atRandom = () -> new Stock() {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                LinkedHashMap<String, Integer> shuffled = new LinkedHashMap<>();
                counts.keySet().stream()
                        .sorted(java.util.Comparator.comparingDouble(item -> Math.random()))
                        .forEach(item -> shuffled.put(item, counts.get(item)));
                Stock copy = new Stock();
                copy.counts = shuffled;
                return copy.snapshot();
            }
        };

        for (Supplier<Stock> machines : java.util.List.of(hashed, atRandom)) {
            assertThatCode(() -> run(machines, spec -> spec.snapshots(OFTEN), 40))
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void machineWithoutASnapshotIsComparedByTheRest() {
        Supplier<Stock> machines = () -> new Stock() {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                throw new UnsupportedOperationException("not written yet");
            }
        };

        assertThatCode(() -> run(machines, spec -> {}, 5)).doesNotThrowAnyException();
    }

    @Test
    void queryWithoutACodecIsPutToOneNodeOnly() {
        Supplier<Stock> machines = () -> new Stock() {
            @Override
            public Codec<String> queryCodec() {
                return Codec.of(query -> new byte[0], bytes -> "not written yet");
            }
        };
        RaftCluster<String, String, String> cluster = RaftCluster.simulated(machines);
        submit(cluster, 3);

        assertThat(cluster.read("item 0").block()).isEqualTo("1");
        cluster.awaitConverged().block();
        assertThatCode(cluster::check).doesNotThrowAnyException();
    }

    @Test
    void largeStatesCostLittle() {
        AtomicLong byteCount = new AtomicLong();
        byte[] ballast = new byte[100_000];
        Supplier<Stock> machines = () -> new Stock() {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                byteCount.addAndGet(ballast.length);
                return Chunks.of(ballast);
            }
        };

        run(machines, spec -> spec.limit(Duration.ofMinutes(5)), 300);

        assertThat(byteCount.get()).isLessThan(30L * ballast.length);
    }
}
