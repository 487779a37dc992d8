package io.github.reactiveraft.benchmarks.probe;

/**
 * The result of a measured load; durations in nanoseconds.
 *
 * @param doneCount calls that were done
 * @param failedCount calls that failed; each was counted and then repeated
 * @param lostCount calls that never ended
 * @param isStalled whether the measurement was stopped because no call ended for a long time
 * @param nanos the measured time
 * @param p50 the median duration of a call
 * @param p99 the 99th percentile
 * @param p999 the 99.9th percentile
 * @param max the longest duration
 * @param cpuNanos processor time of the calling process
 * @param allocatedBytes bytes that the calling process allocated on its heap
 * @param failure the first failure, without spaces; empty if there was none
 */
public record LoadResult(
        long doneCount,
        long failedCount,
        long lostCount,
        boolean isStalled,
        long nanos,
        long p50,
        long p99,
        long p999,
        long max,
        long cpuNanos,
        long allocatedBytes,
        String failure) {

    /** The reverse of {@link #words}. */
    public static LoadResult of(Words words) {
        return new LoadResult(
                words.number("done"),
                words.number("failed"),
                words.number("lost"),
                Boolean.parseBoolean(words.text("stalled")),
                words.number("nanos"),
                words.number("p50"),
                words.number("p99"),
                words.number("p999"),
                words.number("max"),
                words.number("cpu"),
                words.number("allocated"),
                words.text("why"));
    }

    Words words() {
        return Words.of("result")
                .with("done", doneCount)
                .with("failed", failedCount)
                .with("lost", lostCount)
                .with("stalled", isStalled)
                .with("nanos", nanos)
                .with("p50", p50)
                .with("p99", p99)
                .with("p999", p999)
                .with("max", max)
                .with("cpu", cpuNanos)
                .with("allocated", allocatedBytes)
                .with("why", failure);
    }
}
