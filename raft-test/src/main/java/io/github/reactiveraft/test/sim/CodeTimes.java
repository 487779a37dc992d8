package io.github.reactiveraft.test.sim;

import java.util.Objects;

/**
 * How long the calls to your state machine take in virtual time. Each call holds up the thread on which it runs in
 * production, so a slow {@code apply} delays its node's heartbeats, and a slow handler does not. Immutable.
 *
 * <pre>{@code
 * CodeTimes.none().withHandlers(CallTime.of(Duration.ofMillis(1)).withOutliers(100, Duration.ofSeconds(2)))
 * }</pre>
 */
public final class CodeTimes {
    private static final CodeTimes NONE = new CodeTimes(CallTime.NONE, CallTime.NONE, CallTime.NONE, CallTime.NONE);

    final CallTime handlers;
    final CallTime apply;
    final CallTime queries;
    final CallTime snapshots;

    private CodeTimes(CallTime handlers, CallTime apply, CallTime queries, CallTime snapshots) {
        this.handlers = handlers;
        this.apply = apply;
        this.queries = queries;
        this.snapshots = snapshots;
    }

    /** No call takes any time. */
    public static CodeTimes none() {
        return NONE;
    }

    /** Returns a copy with this time for a service's handlers of commands, timers and migrations, on the leader. */
    public CodeTimes withHandlers(CallTime time) {
        return new CodeTimes(Objects.requireNonNull(time, "time"), apply, queries, snapshots);
    }

    /**
     * Returns a copy with this time for {@code apply}. For a service, that is the time to install a command's writes.
     */
    public CodeTimes withApply(CallTime time) {
        return new CodeTimes(handlers, Objects.requireNonNull(time, "time"), queries, snapshots);
    }

    /** Returns a copy with this time for each query, also those of a service. */
    public CodeTimes withQueries(CallTime time) {
        return new CodeTimes(handlers, apply, Objects.requireNonNull(time, "time"), snapshots);
    }

    /** Returns a copy with this time for each of these: capturing a snapshot, producing its chunks, and a restore. */
    public CodeTimes withSnapshots(CallTime time) {
        return new CodeTimes(handlers, apply, queries, Objects.requireNonNull(time, "time"));
    }

    /** The times, for people. */
    @Override
    public String toString() {
        return "handlers " + handlers + "; apply " + apply + "; queries " + queries + "; snapshots " + snapshots;
    }
}
