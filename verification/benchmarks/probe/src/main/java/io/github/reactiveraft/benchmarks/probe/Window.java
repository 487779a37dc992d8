package io.github.reactiveraft.benchmarks.probe;

import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/** The durations of the calls that were due in a span of time, whenever they end. For any thread. */
final class Window {

    private static final int DIGITS = 3;

    private final Histogram latencies = new SynchronizedHistogram(DIGITS);
    private final LongAdder failures = new LongAdder();
    private final long openedAt;
    private volatile long nanos = Long.MAX_VALUE;

    Window(long openedAt) {
        this.openedAt = openedAt;
    }

    void close(long now) {
        nanos = now - openedAt;
    }

    void done(long dueAt, long now) {
        long offset = dueAt - openedAt;
        if (offset >= 0 && offset < nanos) {
            latencies.recordValue(Math.max(0, now - dueAt));
        }
    }

    void failed() {
        failures.increment();
    }

    /** The result; durations in nanoseconds. */
    Words words() {
        return Words.of("window")
                .with("nanos", nanos)
                .with("done", latencies.getTotalCount())
                .with("failed", failures.sum())
                .with("p50", latencies.getValueAtPercentile(50))
                .with("p99", latencies.getValueAtPercentile(99))
                .with("max", latencies.getMaxValue());
    }
}
