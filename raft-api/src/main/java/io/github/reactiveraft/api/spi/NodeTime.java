package io.github.reactiveraft.api.spi;

/** The only source of time of a node. Called on any thread, never blocks. */
public interface NodeTime {

    /** Monotonic nanoseconds from an arbitrary origin: for durations, never for dates. */
    long nanos();

    /**
     * The monotonic nanoseconds by which the log time advances; by default {@link #nanos}. A clock in virtual time may
     * move them ahead together with the wall clock, so that a state machine's timers become due while no timeout ends.
     */
    default long logNanos() {
        return nanos();
    }

    /**
     * Milliseconds since the epoch by the wall clock, which may jump. It is used only to align the log time with the
     * wall clock.
     */
    long wallMillis();
}
