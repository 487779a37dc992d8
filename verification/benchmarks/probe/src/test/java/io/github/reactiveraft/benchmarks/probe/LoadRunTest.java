package io.github.reactiveraft.benchmarks.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.system.Completion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoadRunTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofMillis(50);
    private static final Duration TIME = Duration.ofMillis(250);

    private final ScheduledExecutorService pauses = Executors.newSingleThreadScheduledExecutor();
    private final List<String> told = new ArrayList<>();

    @AfterEach
    void endPauses() {
        pauses.shutdownNow();
    }

    @Test
    void closedLoopKeepsSoManyCallsUnderWayAndNeverMore() throws InterruptedException {
        try (FakeCaller caller = FakeCaller.doing(1)) {
            Words result = run(caller, closed(7));

            assertThat(result.number("done")).isPositive().isLessThan(caller.begunCount());
            assertThat(caller.mostInFlight()).isEqualTo(7);
            assertThat(caller.inFlight()).isZero();
            assertThat(result.number("p50")).isGreaterThanOrEqualTo(millis(1));
            assertThat(result.number("p99")).isBetween(result.number("p50"), result.number("max"));
            assertThat(result.number("nanos")).isGreaterThanOrEqualTo(TIME.toNanos());
            assertThat(result.text("stalled")).isEqualTo("false");
            assertThat(result.number("lost")).isZero();
            assertThat(told).containsExactly("begun", "ended");
        }
    }

    @Test
    void callsThatEndBeforeTheyReturnAreNotNested() {
        Meter meter = new Meter();
        AtomicBoolean isDeep = new AtomicBoolean();
        AtomicInteger count = new AtomicInteger();
        try (FakeCaller caller = new FakeCaller((self, completion) -> {
            int number = count.incrementAndGet();
            boolean isLast = number == 4_999;
            if (number < 5_000) {
                isDeep.compareAndSet(false, isLast && StackWalker.getInstance().walk(frames -> frames.count()) > 500);
                self.done(completion);
            }
        })) {
            new ClosedLoop(closed(1), caller, meter, System::nanoTime, pauses).start();

            assertThat(count).hasValue(5_000);
            assertThat(meter.endedCount()).isEqualTo(4_999);
            assertThat(isDeep).isFalse();
        }
    }

    @Test
    void failuresAreCountedAndCalledAgainAfterAPause() throws InterruptedException {
        try (FakeCaller caller = new FakeCaller(FakeCaller::failed)) {
            Words result = run(caller, closed(2).withPause(Duration.ofMillis(20)));

            assertThat(result.number("done")).isZero();
            assertThat(result.number("failed")).isBetween(1L, 2 * (2 + result.number("nanos") / millis(20)));
            assertThat(result.text("why")).contains("As_the_test_wants_it");
        }
    }

    @Test
    void aThrowIsAFailure() throws InterruptedException {
        BiConsumer<FakeCaller, Completion> refuse = (self, completion) -> {
            throw new IllegalStateException("As the test wants it");
        };
        try (FakeCaller caller = new FakeCaller(refuse)) {
            assertThat(run(caller, closed(1)).number("failed")).isPositive();
        }
    }

    @Test
    void aStallIsToldAndNotWaitedFor() throws InterruptedException {
        AtomicInteger left = new AtomicInteger(20);
        try (FakeCaller caller = new FakeCaller((self, completion) -> {
            if (left.getAndDecrement() > 0) {
                self.after(1, () -> self.done(completion));
            }
        })) {
            Words result = run(caller, closed(3).lasting(Duration.ofMinutes(5)));

            assertThat(result.text("stalled")).isEqualTo("true");
            assertThat(result.number("lost")).isEqualTo(3);
        }
    }

    @Test
    void oneLostCallIsToldAndTheOthersGoOn() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        try (FakeCaller caller = new FakeCaller((self, completion) -> {
            if (count.incrementAndGet() != 5) {
                self.after(1, () -> self.done(completion));
            }
        })) {
            Words result = run(caller, closed(3));

            assertThat(result.number("lost")).isEqualTo(1);
            assertThat(result.text("stalled")).isEqualTo("false");
            assertThat(result.number("done")).isPositive();
        }
    }

    @Test
    void oneLostCallOfAnOpenLoopIsToldAsOne() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        try (FakeCaller caller = new FakeCaller((self, completion) -> {
            if (count.incrementAndGet() != 5) {
                self.after(1, () -> self.done(completion));
            }
        })) {
            Words result = run(caller, closed(20).withRate(500));

            assertThat(result.number("lost")).isEqualTo(1);
            assertThat(result.text("stalled")).isEqualTo("false");
        }
    }

    @Test
    void openLoopBeginsNoMoreThanItsRate() throws InterruptedException {
        try (FakeCaller caller = FakeCaller.doing(1)) {
            long begunAt = System.nanoTime();

            Words result = run(caller, closed(50).withRate(1_000));

            // A closed loop would do 50 in each millisecond.
            long dueCount = 1 + (System.nanoTime() - begunAt) / millis(1);
            assertThat(result.number("done")).isBetween(1L, dueCount);
        }
    }

    @Test
    void openLoopCountsTheTimeSinceACallWasDue() throws InterruptedException {
        AtomicLong now = new AtomicLong();
        AtomicReference<Loop> loop = new AtomicReference<>();
        Meter meter = new Meter();
        meter.measure(true);
        try (FakeCaller caller = new FakeCaller((self, completion) -> {
            if (now.addAndGet(millis(100)) == millis(300)) {
                Objects.requireNonNull(loop.get()).stop();
            }
            self.done(completion);
        })) {
            Loop open = new OpenLoop(closed(1).withRate(100), caller, meter, now::get);
            loop.set(open);
            open.start();

            // Each call takes 100 ms. The third was due at 20 ms, and ends at 300 ms.
            assertThat(open.awaitEnd(Duration.ofSeconds(30))).isTrue();
            assertThat(meter.result(0).number("max")).isBetween(millis(279), millis(283));
        }
    }

    @Test
    void theFirstCallThatBeganAfterAnInstantIsTold() {
        Meter meter = new Meter();

        var first = meter.firstBegunAfter(100);
        meter.done(90, 120);
        meter.done(100, 130);
        assertThat(first).isNotDone();
        meter.done(101, 140);
        meter.done(102, 150);

        assertThat(first).isCompletedWithValue(140L);
    }

    private static LoadSpec closed(int inFlight) {
        return LoadSpec.writes(8, inFlight).after(WARM_UP).lasting(TIME);
    }

    private static long millis(long count) {
        return TimeUnit.MILLISECONDS.toNanos(count);
    }

    private Words run(FakeCaller caller, LoadSpec spec) throws InterruptedException {
        return new LoadRun(caller, System::nanoTime, pauses, TIMEOUT).run(spec, told::add);
    }
}
