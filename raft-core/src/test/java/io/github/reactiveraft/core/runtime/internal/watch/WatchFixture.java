package io.github.reactiveraft.core.runtime.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException.Compacted;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.log.StartPoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * Watchers of changes that the test applies, with the tasks of the loop in its hand. Every command emits its own index
 * as a change, unless said otherwise. Eight of those are kept.
 */
class WatchFixture {

    static final int SIZE = ChangeRing.OVERHEAD + Long.BYTES;
    static final int KEPT = 8;

    final Deque<Runnable> tasks = new ArrayDeque<>();
    ChangeRing<Long> ring = new ChangeRing<>(Codec.int64(), KEPT * SIZE, 0);
    /** Which tests that need it complete. */
    final Sinks.Empty<Void> isCaughtUp = Sinks.empty();

    final Mono<Void> caughtUp = isCaughtUp.asMono();
    final VirtualTimeScheduler timers = VirtualTimeScheduler.create();
    long wallMillis;
    final NodeTime clock = new NodeTime() {
        @Override
        public long nanos() {
            return timers.now(TimeUnit.NANOSECONDS);
        }

        @Override
        public long wallMillis() {
            return wallMillis;
        }
    };
    WatchRegistry<Long> watches = registry();
    int taskCount;

    final WatchRegistry<Long> registry() {
        StartPoint start = new StartPoint(clock, EntryId.NONE, 0, timers, Duration.ofSeconds(1));
        start.onLeader(1, 0, false);
        return registry(start);
    }

    final WatchRegistry<Long> registry(StartPoint start) {
        return new WatchRegistry<>(Words.N1, ring, tasks::add, caughtUp, this::topicOf, timers, start);
    }

    String topicOf(long change) {
        return "";
    }

    void keep(int count) {
        ring = new ChangeRing<>(Codec.int64(), count * SIZE, 0);
        watches = registry();
    }

    void apply(long first, long last) {
        for (long index = first; index <= last; index++) {
            applyWithoutTasks(index);
            runAll();
        }
    }

    void applyWithoutTasks(long index) {
        watches.applied(index, changes(index, index));
    }

    /** Of an entry of term 7, taken at a thousand times its index. */
    static List<Change<Long>> changes(long index, long... values) {
        return IntStream.range(0, values.length)
                .mapToObj(i -> new Change<>(
                        index, values[i], new WatchPosition(index, i + 1, values.length, 7, index * 1_000)))
                .toList();
    }

    void runAll() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            taskCount++;
            task.run();
        }
    }

    static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    Client watching(Flux<Change<Long>> watch, long demand) {
        return watching(watch, new Client(demand));
    }

    Client watching(Flux<Change<Long>> watch, Client client) {
        watch.subscribe(client);
        runAll();
        return client;
    }

    /** Writes down what it sees, and asks for so many to begin with. */
    static class Client extends BaseSubscriber<Change<Long>> {

        final List<Long> seen = new ArrayList<>();
        private final long demand;
        private String end = "none";

        Client(long demand) {
            this.demand = demand;
        }

        String end() {
            return end;
        }

        @Override
        protected void hookOnSubscribe(Subscription subscription) {
            if (demand > 0) {
                subscription.request(demand);
            }
        }

        @Override
        protected void hookOnNext(Change<Long> change) {
            seen.add(Objects.requireNonNull(change.value()));
        }

        @Override
        protected void hookOnError(Throwable failure) {
            assertThat(end).isEqualTo("none");
            end = failure.getClass().getSimpleName()
                    + (failure instanceof Compacted compacted ? " from " + compacted.availableFrom() : "");
        }
    }
}
