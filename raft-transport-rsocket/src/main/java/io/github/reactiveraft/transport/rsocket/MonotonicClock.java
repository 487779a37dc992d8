package io.github.reactiveraft.transport.rsocket;

/** The clock of Netty's timers. Netty 4.1 has no public way to read it. */
final class MonotonicClock {

    private MonotonicClock() {}

    /** Only differences between two results have a meaning. */
    static long nanos() {
        return System.nanoTime();
    }
}
