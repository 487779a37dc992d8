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

    /** Why it has run out, as far as the clocks tell. Whoever asks has just noticed that it is over. */
    synchronized String cause() {
        Moment now = Moment.now(clock);
        long passed = now.nanos() - sent.nanos();
        long tolerance = trusted.toNanos() / 4;
        if (now.nanosSince(sent) - passed > tolerance) {
            return "the wall clock of this process was set forward, or its machine was suspended";
        }
        return passed - trusted.toNanos() > tolerance
                ? "this process was paused, or its timers were blocked, so the cluster got no renewal in time"
                : "the cluster answered no renewal in time: it is unavailable or overloaded, or this process was paused";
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
