package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A test of two commands, without a query or a restart, finds each kind of wrong snapshot. */
class WrongSnapshotsTest {

    private static final AtomicInteger INSTANCE_COUNT = new AtomicInteger();

    private static class Numbers implements StateMachine<Long, String, Long> {
        final List<Long> numbers = new ArrayList<>();

        @Override
        public Long apply(Long number, ApplyContext<Long> context) {
            numbers.add(number);
            return (long) numbers.size();
        }

        @Override
        public Long query(String query) {
            return (long) numbers.size();
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return chunks(List.copyOf(numbers));
        }

        static Flux<ByteBuffer> chunks(List<Long> numbers) {
            return Flux.fromIterable(numbers).map(Codec.int64()::encode).map(ByteBuffer::wrap);
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            numbers.clear();
            return read(chunks);
        }

        Mono<Void> read(Flux<ByteBuffer> chunks) {
            return Chunks.join(chunks)
                    .doOnNext(all -> {
                        while (all.hasRemaining()) {
                            numbers.add(all.getLong());
                        }
                    })
                    .then();
        }

        @Override
        public Codec<Long> commandCodec() {
            return Codec.int64();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<Long> resultCodec() {
            return Codec.int64();
        }
    }

    private static final class Lazy extends Numbers {
        @Override
        public Publisher<ByteBuffer> snapshot() {
            return chunks(numbers);
        }
    }

    private static final class Empty extends Numbers {
        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.empty();
        }
    }

    private static final class Failing extends Numbers {
        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.error(new AssertionError("later"));
        }
    }

    private static final class NeverCleared extends Numbers {
        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return read(chunks);
        }
    }

    private static final class WholeChunks extends Numbers {
        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            numbers.clear();
            return chunks.concatMap(chunk -> read(Flux.just(chunk))).then();
        }
    }

    private static final class Incomplete extends Numbers {
        /** Differs between any two instances, which must not hide the other field. */
        @SuppressWarnings("UnusedVariable") // The check reads it.
        final int instance = INSTANCE_COUNT.incrementAndGet();

        private long largest;

        @Override
        public Long apply(Long number, ApplyContext<Long> context) {
            largest = Math.max(largest, number);
            return super.apply(number, context);
        }

        @Override
        public Long query(String query) {
            return largest;
        }
    }

    private static final class WithStatistics extends Numbers {
        @SuppressWarnings("UnusedVariable") // The check would read it.
        private transient int applyCount;

        @Override
        public Long apply(Long number, ApplyContext<Long> context) {
            applyCount++;
            return super.apply(number, context);
        }
    }

    private static void run(Supplier<Numbers> machines, Consumer<RaftClusterSpec> spec) {
        RaftClusters clusters = new RaftClusters(1, "this test");
        RaftCluster<Long, String, Long> cluster = clusters.simulated(machines, spec);
        assertThat(cluster.submit(5L).block()).isEqualTo(1);
        assertThat(cluster.submit(4L).block()).isEqualTo(2);
        clusters.checkAndClose();
    }

    private static void assertFound(Supplier<Numbers> machines, String words) {
        assertThatThrownBy(() -> run(machines, RaftClusterSpec::checkSnapshots))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("The snapshots are wrong")
                .hasMessageContaining(words);
    }

    @Test
    void lazySnapshotIsFound() {
        assertFound(Lazy::new, "reads the state when its chunks are asked for");
    }

    @Test
    void emptySnapshotIsFound() {
        assertFound(Empty::new, "field 'numbers'");
    }

    @Test
    void failingSnapshotIsFound() {
        assertFound(Failing::new, "snapshot() fails with java.lang.AssertionError: later");
    }

    @Test
    void restoreThatKeepsTheFormerStateIsFound() {
        assertFound(NeverCleared::new, "restore() does not replace field 'numbers'");
    }

    @Test
    void restoreThatReliesOnTheChunksIsFound() {
        assertFound(WholeChunks::new, "fails with java.nio.BufferUnderflowException");
    }

    @Test
    void forgottenFieldIsFoundEvenIfTheTestNeverAsksForIt() {
        assertFound(Incomplete::new, "field 'largest'");
    }

    @Test
    void correctSnapshotsPassAlsoWithATransientField() {
        run(Numbers::new, RaftClusterSpec::checkSnapshots);
        run(WithStatistics::new, RaftClusterSpec::checkSnapshots);
    }

    @Test
    void withoutTheOptionAWrongSnapshotOnlyWarns() {
        Logger logger = (Logger) LoggerFactory.getLogger(SimulatedCluster.class);
        String thread = Thread.currentThread().getName();
        ListAppender<ILoggingEvent> lines = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent line) {
                if (line.getThreadName().equals(thread)) {
                    super.append(line);
                }
            }
        };
        lines.start();
        logger.addAppender(lines);
        try {
            for (Supplier<Numbers> machines :
                    List.<Supplier<Numbers>>of(Numbers::new, Failing::new, Lazy::new, Empty::new)) {
                run(machines, spec -> {});
            }
        } finally {
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .hasSize(2)
                .allMatch(line -> line.getFormattedMessage().endsWith("add spec.checkSnapshots()."));
    }
}
