package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import reactor.core.scheduler.Scheduler;

/**
 * Decides when a batch that is not full may follow those in flight (ADR 0070). If answers come soon, it waits for one,
 * because that is what fills the batches. If they take long, it waits for only a small part of that time. For any
 * thread.
 */
public final class BatchPacing {

    /** At most so many batches are in flight beyond the free ones. */
    public static final int MAX_PACED_COUNT = 20;

    /** So many batches leave in the time of one answer. */
    private static final int BATCHES_PER_ANSWER = 16;

    private final int freeCount;
    private final long minGapNanos;
    private final Scheduler timers;
    private final LongSupplier nanos;

    // All guarded by this.
    private long latency;
    private long lastSentAt;
    private boolean hasTimer;

    /** @param freeCount while fewer batches are in flight, the next one leaves at once */
    public BatchPacing(int freeCount, Scheduler timers, LongSupplier nanos) {
        this.freeCount = freeCount;
        this.minGapNanos = Tuning.of(timers).valueOf(Limit.BATCH_GAP);
        this.timers = timers;
        this.nanos = nanos;
    }

    /**
     * Whether the next batch may leave now. If not, the caller asks again after the next answer, and when it is woken.
     *
     * @param wake runs on a thread of the timers, if the batch may leave before an answer comes
     */
    public synchronized boolean isDue(int inFlightCount, Runnable wake) {
        if (inFlightCount < freeCount) {
            return true;
        }
        if (latency < 2 * minGapNanos || inFlightCount >= freeCount + MAX_PACED_COUNT) {
            return false;
        }
        long left = lastSentAt + Math.max(minGapNanos, latency / BATCHES_PER_ANSWER) - nanos.getAsLong();
        if (left > 0 && !hasTimer) {
            hasTimer = schedule(wake, left);
        }
        return left <= 0;
    }

    private boolean schedule(Runnable wake, long delayNanos) {
        Runnable task = () -> {
            synchronized (this) {
                hasTimer = false;
            }
            wake.run();
        };
        try {
            timers.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException closed) {
            // The batches in flight are about to fail, and then the caller asks again.
            return false;
        }
    }

    /** A batch leaves. Returns the time, for {@link #answered}. */
    public synchronized long sent() {
        lastSentAt = nanos.getAsLong();
        return lastSentAt;
    }

    /** The batch that has left at this time has its answer. */
    public void answered(long sentAt) {
        latency(nanos.getAsLong() - sentAt);
    }

    /** Sets how long an answer takes, for a caller that measures this itself. */
    public synchronized void latency(long answerNanos) {
        latency = answerNanos;
    }
}
