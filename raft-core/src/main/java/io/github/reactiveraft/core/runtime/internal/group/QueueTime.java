package io.github.reactiveraft.core.runtime.internal.group;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Knows how long the oldest unanswered command of a node has waited, and decides whether that is too long to admit new
 * ones (ADR 0085). A command counts until its attempt ends, also if its caller has left. Commands that arrive at about
 * the same time share one counter, so that a command takes no lock, no timer and no memory here. For any thread.
 */
public final class QueueTime {

    /** A wait may be measured too short by up to this much, but never too long. */
    private static final long PRECISION_NANOS = Duration.ofMillis(10).toNanos();

    private static final Duration LOWEST_LIMIT = Duration.ofMillis(50);
    private static final Duration HIGHEST_LIMIT = Duration.ofHours(1);

    private final LongSupplier nanos;
    private final Duration limit;
    private final long limitNanos;

    /** The newest counter and all others with a command, oldest first. Bounded by the admission; guarded by this. */
    private final Set<Arrivals> all = new LinkedHashSet<>();

    private volatile Arrivals oldest;
    private volatile Arrivals newest;

    /** @param limit zero for none */
    public QueueTime(LongSupplier nanos, Duration limit) {
        this.nanos = nanos;
        this.limit = limit;
        this.limitNanos = limit.toNanos();
        this.newest = new Arrivals(nanos.getAsLong());
        this.oldest = newest;
        all.add(newest);
    }

    /** Returns the limit, or throws {@link IllegalArgumentException} if it is out of range. */
    public static Duration checked(Duration limit) {
        if (!limit.isZero() && (limit.compareTo(LOWEST_LIMIT) < 0 || limit.compareTo(HIGHEST_LIMIT) > 0)) {
            throw new IllegalArgumentException("maxQueueTime takes 0, for no limit, or 50 ms to 1 h, but is " + limit);
        }
        return limit;
    }

    /** The longest wait at which new commands are still admitted; zero if there is no limit. */
    public Duration limit() {
        return limit;
    }

    /** A command, or a batch of them, begins to wait. The result must be run once, when it waits no more. */
    public Runnable enter() {
        long now = nanos.getAsLong();
        Arrivals arrivals = newest;
        if (now - arrivals.until >= 0) {
            return enterNew(now);
        }
        // If another thread has just dropped this counter, the command is not timed, which only delays a refusal.
        arrivals.count.incrementAndGet();
        return arrivals;
    }

    /** Whether new commands are to be refused. */
    public boolean isOverLimit() {
        return limitNanos != 0 && longestNanos() > limitNanos;
    }

    /** How long the oldest unanswered command has waited; zero if there is none. */
    public Duration longest() {
        return Duration.ofNanos(longestNanos());
    }

    private long longestNanos() {
        Arrivals first = oldest;
        return first.count.get() == 0 ? 0 : Math.max(0, nanos.getAsLong() - first.until);
    }

    private synchronized Runnable enterNew(long now) {
        Arrivals former = newest;
        Arrivals arrivals = new Arrivals(now + PRECISION_NANOS);
        arrivals.count.incrementAndGet();
        all.add(arrivals);
        newest = arrivals;
        dropIfAnswered(former);
        return arrivals;
    }

    private synchronized void dropIfAnswered(Arrivals arrivals) {
        if (arrivals.count.get() == 0) {
            all.remove(arrivals);
            oldest = all.iterator().next();
        }
    }

    /** Counts the unanswered commands that have arrived shortly before a time. Running it counts one as answered. */
    private final class Arrivals implements Runnable {

        final long until;
        final AtomicInteger count = new AtomicInteger();

        Arrivals(long until) {
            this.until = until;
        }

        @Override
        public void run() {
            if (count.decrementAndGet() == 0 && this != newest) {
                dropIfAnswered(this);
            }
        }
    }
}
