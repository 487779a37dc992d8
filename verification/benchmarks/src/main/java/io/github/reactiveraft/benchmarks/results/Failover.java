package io.github.reactiveraft.benchmarks.results;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The times from the loss of a leader until commands were acknowledged again.
 *
 * @param system the measured system
 * @param isUnreachable whether the leader was only suspended, so that no connection was closed
 * @param electionTimeoutMillis the shortest one, 0 for the system's default
 * @param trials the number of trials
 * @param medianMillis the median time
 * @param maxMillis the longest time
 * @param allMillis all times
 * @param failure why the trials ended early, or empty
 */
public record Failover(
        String system,
        boolean isUnreachable,
        long electionTimeoutMillis,
        int trials,
        @Nullable Double medianMillis,
        @Nullable Double maxMillis,
        List<Double> allMillis,
        String failure) {

    /** Rounds the times and summarises them. */
    public static Failover of(
            String system, boolean isUnreachable, long electionTimeoutMillis, List<Double> millis, String failure) {
        List<Double> rounded = millis.stream().map(Statistics::rounded).toList();
        double[] all = rounded.stream().mapToDouble(Double::doubleValue).toArray();
        boolean isEmpty = all.length == 0;
        return new Failover(
                system,
                isUnreachable,
                electionTimeoutMillis,
                all.length,
                isEmpty ? null : Statistics.rounded(Statistics.median(all)),
                isEmpty ? null : rounded.stream().max(Double::compare).orElseThrow(),
                rounded,
                failure);
    }
}
