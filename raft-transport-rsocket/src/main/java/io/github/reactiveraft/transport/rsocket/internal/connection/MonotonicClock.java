package io.github.reactiveraft.transport.rsocket.internal.connection;

/** The clock of Netty's timers. Netty 4.1 has no public way to read it. */
public final class MonotonicClock {

    private MonotonicClock() {}

    /** Only differences between two results have a meaning. */
    public static long nanos() {
        return System.nanoTime();
    }
}
