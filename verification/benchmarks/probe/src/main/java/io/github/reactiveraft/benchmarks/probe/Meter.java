package io.github.reactiveraft.benchmarks.probe;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Counts the calls that end, and records their durations while {@link #measure} is on. For any thread. */
final class Meter {

    private static final long LONGEST = TimeUnit.MINUTES.toNanos(10);
    private static final int DIGITS = 3;

    private final AtomicHistogram latencies = new AtomicHistogram(LONGEST, DIGITS);
    private final LongAdder ended = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
    private volatile boolean isMeasuring;
    private volatile @Nullable Awaited awaited;
    private volatile @Nullable Window window;

    /** Waits for the first completed call that began after a given time. */
    private record Awaited(long after, CompletableFuture<Long> doneAt) {}

    void done(long begunAt, long now) {
        ended.increment();
        if (isMeasuring) {
            latencies.recordValue(Math.max(0, Math.min(now - begunAt, LONGEST)));
        }
        Window open = window;
        if (open != null) {
            open.done(begunAt, now);
        }
        Awaited current = awaited;
        if (current != null && begunAt - current.after > 0) {
            current.doneAt.complete(now);
        }
    }

    void failed(Throwable cause) {
        ended.increment();
        firstFailure.compareAndSet(null, cause);
        Window open = window;
        if (open != null) {
            open.failed();
        }
        if (isMeasuring) {
            failures.increment();
        }
    }

    /** Opens a window, which replaces the one before. */
    Window open(long now) {
        Window opened = new Window(now);
        window = opened;
        return opened;
    }

    void measure(boolean isOn) {
        isMeasuring = isOn;
    }

    /** The time at which the first call was done that began after a given time. */
    CompletableFuture<Long> firstBegunAfter(long instant) {
        Awaited added = new Awaited(instant, new CompletableFuture<>());
        awaited = added;
        return added.doneAt;
    }

    /** The number of all calls that have ended, including failed and unmeasured ones. */
    long endedCount() {
        return ended.sum();
    }

    long failedCount() {
        return failures.sum();
    }

    @Nullable
    Throwable firstFailure() {
        return firstFailure.get();
    }

    /** The durations of the calls; to be read when no call is under way. */
    Histogram latencies() {
        return latencies;
    }
}
