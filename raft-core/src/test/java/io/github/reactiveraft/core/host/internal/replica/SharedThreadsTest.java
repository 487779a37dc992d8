package io.github.reactiveraft.core.host.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class SharedThreadsTest {
    private final VirtualTimeScheduler pool = VirtualTimeScheduler.create();
    private final NodeTime time = new NodeTime() {
        @Override
        public long nanos() {
            return pool.now(TimeUnit.NANOSECONDS);
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    };
    private final SerialScheduler loop = SerialScheduler.loop(pool::schedule, pool, time);

    @Test
    void pausedTimerKeepsWhatIsLeftOfItsDelay() {
        PausableClock clock = new PausableClock(loop);

        StepVerifier.withVirtualTime(
                        () -> Mono.delay(Duration.ofSeconds(3), clock).map(waited -> Duration.ofNanos(clock.nanos())),
                        () -> pool,
                        1)
                .expectSubscription()
                .expectNoEvent(Duration.ofSeconds(1))
                .then(clock::pause)
                .expectNoEvent(Duration.ofHours(1))
                .then(clock::resume)
                .expectNoEvent(Duration.ofSeconds(1))
                .then(clock::pause)
                .expectNoEvent(Duration.ofMillis(10))
                .then(clock::resume)
                .expectNoEvent(Duration.ofSeconds(1))
                .expectNext(Duration.ofSeconds(3))
                .expectComplete()
                .verify(Duration.ofSeconds(10));
    }

    @Test
    void timerThatWasDueAtThePauseStillRuns() {
        PausableClock clock = new PausableClock(loop);
        loop.schedule(clock::pause, 1, TimeUnit.SECONDS);

        StepVerifier.withVirtualTime(
                        () -> Mono.delay(Duration.ofSeconds(1), clock).map(waited -> clock.isPaused()), () -> pool, 1)
                .thenAwait(Duration.ofSeconds(1))
                .expectNext(true)
                .expectComplete()
                .verify(Duration.ofSeconds(10));
    }

    @Test
    void floodingGroupLetsAnotherHaveItsTurn() {
        List<String> order = new ArrayList<>();

        pool.schedule(() -> {
            IntStream.range(0, 1_000).forEach(i -> loop.schedule(() -> order.add("flood")));
            SerialScheduler.loop(pool::schedule, pool, time).schedule(() -> order.add("quiet"));
        });

        assertThat(order).hasSize(1_001);
        assertThat(order.indexOf("quiet")).isLessThan(100);
    }

    @Test
    void fourSnapshotsAreFetchedAtATime() {
        HostBudgets budgets = new HostBudgets(1 << 20, ProcessHeap.simulated(), pool);
        List<Integer> begun = new ArrayList<>();
        List<Disposable> fetches = IntStream.range(0, 7)
                .mapToObj(i -> budgets.admitFetch(Mono.never().doOnSubscribe(any -> begun.add(i)), loop)
                        .subscribe())
                .toList();

        fetches.get(4).dispose();
        assertThat(begun).containsExactly(0, 1, 2, 3);
        fetches.get(1).dispose();
        assertThat(begun).containsExactly(0, 1, 2, 3, 5);
    }
}
