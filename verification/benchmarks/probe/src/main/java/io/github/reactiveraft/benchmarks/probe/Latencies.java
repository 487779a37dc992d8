package io.github.reactiveraft.benchmarks.probe;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** The durations of calls, and the number of those that failed. For any thread. */
final class Latencies {

    private static final long LONGEST = TimeUnit.MINUTES.toNanos(10);
    private static final int DIGITS = 3;

    private final Histogram durations = new AtomicHistogram(LONGEST, DIGITS);
    private final LongAdder failures = new LongAdder();

    void done(long nanos) {
        durations.recordValue(Math.max(0, Math.min(nanos, LONGEST)));
    }

    void failed() {
        failures.increment();
    }

    /** The result of a load that took this time and lost no call. All durations are in nanoseconds. */
    Words result(long nanos) {
        return Words.of("result")
                .with("nanos", nanos)
                .with("done", durations.getTotalCount())
                .with("failed", failures.sum())
                .with("lost", 0)
                .with("stalled", false)
                .with("p50", durations.getValueAtPercentile(50))
                .with("p99", durations.getValueAtPercentile(99))
                .with("p999", durations.getValueAtPercentile(99.9))
                .with("max", durations.getMaxValue())
                .with("why", "");
    }
}
