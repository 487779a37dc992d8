package io.github.reactiveraft.benchmarks.results;

/**
 * The latencies of the commands that were due during a disturbance, or a calm time.
 *
 * @param name what happened
 * @param seconds how long it took
 * @param commands how many were done
 * @param failures how many failed
 * @param elections by how much the term rose
 * @param p50Micros the median
 * @param p99Micros the 99th percentile
 * @param maxMicros the longest
 * @param p50ToCalm the median divided by that of the same cluster while calm
 * @param p99ToCalm likewise for the 99th percentile
 */
public record Disturbance(
        String name,
        double seconds,
        long commands,
        long failures,
        long elections,
        double p50Micros,
        double p99Micros,
        double maxMicros,
        double p50ToCalm,
        double p99ToCalm) {}
