package io.github.reactiveraft.benchmarks.results;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One load of locks on one system. The figures are medians of the rounds.
 *
 * @param locksPerSecond locks taken and given back
 * @param rounds the same for each round
 * @param handOverP50Millis from the holder's call to release until a waiter holds; null if nobody waited
 * @param serverCpuMicros processor time of all members for one lock
 * @param clientCpuMicros processor time of all clients for one lock
 * @param foreignCpu the share of one processor that unmeasured processes used
 */
public record LockSample(
        Origin origin,
        String load,
        int clients,
        int names,
        int locks,
        double locksPerSecond,
        List<Long> rounds,
        @Nullable Double handOverP50Millis,
        @Nullable Double handOverP99Millis,
        double serverCpuMicros,
        double clientCpuMicros,
        double foreignCpu) {

    /** By which factors a system is better than another: above 1 it is ahead, also in the times. */
    public record Ratio(
            String system,
            String over,
            String load,
            double throughput,
            @Nullable Double handOverP50,
            @Nullable Double handOverP99) {}

    /** Compares it with the same load on another system. */
    public Ratio over(LockSample other) {
        return new Ratio(
                origin.system(),
                other.origin.system(),
                load,
                Statistics.rounded(locksPerSecond / other.locksPerSecond),
                quotient(other.handOverP50Millis, handOverP50Millis),
                quotient(other.handOverP99Millis, handOverP99Millis));
    }

    private static @Nullable Double quotient(@Nullable Double dividend, @Nullable Double divisor) {
        return dividend == null || divisor == null ? null : Statistics.rounded(dividend / divisor);
    }
}
