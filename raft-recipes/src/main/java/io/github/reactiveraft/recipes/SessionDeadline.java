package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.core.scheduler.Scheduler;

/**
 * Until when a client may trust its session. It counts from when a renewal was sent, because the cluster has counted
 * from later. Once over, it stays over. For any thread.
 */
final class SessionDeadline {

    private final Scheduler clock;
    private final Duration trusted;
    private Moment sent;
    private boolean isOver;

    /** By two clocks: the wall clock can be set back, and the monotonic one stops while the machine is suspended. */
    record Moment(long nanos, long wallMillis) {
        static Moment now(Scheduler clock) {
            return new Moment(clock.now(TimeUnit.NANOSECONDS), clock.now(TimeUnit.MILLISECONDS));
        }

        long nanosSince(Moment earlier) {
            return Math.max(nanos - earlier.nanos, TimeUnit.MILLISECONDS.toNanos(wallMillis - earlier.wallMillis));
        }
    }

    SessionDeadline(Scheduler clock, Duration timeout, Moment sent) {
        this.clock = clock;
        this.trusted = Duration.ofMillis(SessionRules.trusted(timeout.toMillis()));
        this.sent = sent;
    }

    /** Zero if it is over. Reads the clock, so it is right also before a late timer has fired. */
    synchronized Duration remaining() {
        Duration left = trusted.minusNanos(Moment.now(clock).nanosSince(sent));
        isOver |= left.isNegative() || left.isZero();
        return isOver ? Duration.ZERO : left;
    }

    /** The cluster has taken a renewal that was sent at this moment. */
    synchronized void renewed(Moment newSent) {
        if (!remaining().isZero() && newSent.nanos() - sent.nanos() > 0) {
            sent = newSent;
        }
    }

    synchronized void end() {
        isOver = true;
    }
}
