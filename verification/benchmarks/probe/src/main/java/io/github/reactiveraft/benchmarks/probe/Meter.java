package io.github.reactiveraft.benchmarks.probe;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts the calls that end, and records their durations while {@link #measure} is on. For any thread. */
final class Meter {

    private final Latencies measured = new Latencies();
    private final LongAdder ended = new LongAdder();
    private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
    private volatile boolean isMeasuring;
    private volatile @Nullable Awaited awaited;
    private volatile @Nullable Window window;

    /** Waits for the first completed call that began after a given time. */
    private record Awaited(long after, CompletableFuture<Long> doneAt) {}

    /** The calls that were due in a span of time, whenever they end. */
    private record Window(long openedAt, long nanos, Latencies calls) {}

    void done(long begunAt, long now) {
        ended.increment();
        if (isMeasuring) {
            measured.done(now - begunAt);
        }
        Window open = window;
        if (open != null && begunAt - open.openedAt >= 0 && begunAt - open.openedAt < open.nanos) {
            open.calls.done(now - begunAt);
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
            open.calls.failed();
        }
        if (isMeasuring) {
            measured.failed();
        }
    }

    void measure(boolean isOn) {
        isMeasuring = isOn;
    }

    /** The measured calls and the first failure; to be read when no call is under way. */
    Words result(long nanos) {
        return measured.result(nanos)
                .with("why", Objects.toString(firstFailure.get(), "").replaceAll("[\\s=]+", "_"));
    }

    /** Opens a window, which replaces the one before. */
    void open(long now) {
        window = new Window(now, Long.MAX_VALUE, new Latencies());
    }

    /** Closes the window. Its result is to be read when the calls that were due in it have ended. */
    Supplier<Words> close(long now) {
        Window open = Objects.requireNonNull(window, "No window is open");
        Window closed = new Window(open.openedAt, now - open.openedAt, open.calls);
        window = closed;
        return () -> closed.calls.result(closed.nanos);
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
}
