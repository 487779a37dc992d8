package io.github.reactiveraft.benchmarks.results;

import java.util.List;

/**
 * One minute of a soak test.
 *
 * @param minute its number, from 1
 * @param opsPerSecond successful calls per second
 * @param p50Micros the median latency
 * @param p999Micros the 99.9th percentile
 * @param maxMicros the longest latency
 * @param failures calls that failed
 * @param lost calls that did not end
 * @param stalled whether it was stopped because no call ended
 * @param heapKib the used heap of each member after a garbage collection
 * @param peakMemoryMib the peak memory of any member so far
 * @param leader the leader at its end, from 1
 */
public record SoakMinute(
        int minute,
        double opsPerSecond,
        double p50Micros,
        double p999Micros,
        double maxMicros,
        long failures,
        long lost,
        boolean stalled,
        List<Long> heapKib,
        long peakMemoryMib,
        int leader) {

    /** Rounds the numbers. */
    public SoakMinute {
        opsPerSecond = Statistics.rounded(opsPerSecond);
        p50Micros = Statistics.rounded(p50Micros);
        p999Micros = Statistics.rounded(p999Micros);
        maxMicros = Statistics.rounded(maxMicros);
        heapKib = List.copyOf(heapKib);
    }
}
