package io.github.reactiveraft.tables.internal.client;

import java.time.Duration;

/**
 * Decides when a worker whose effects only fail gives another one a chance, because the fault may be its own. All times
 * are in nanoseconds. For any thread.
 */
final class FailureTimeout {

    private static final Duration LEAST = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** New events wait while the next lease reads the backlog again, so the timeout is a multiple of that time. */
    private static final int TIMES_THE_READING = 10;

    private long progressAt;
    private long reading;
    private boolean isGivingUp;

    /** Until when it waits for the attempts that still run. */
    private long givesUpAt;

    FailureTimeout(long now) {
        progressAt = now;
    }

    synchronized void onSuccess(long now) {
        progressAt = now;
        isGivingUp = false;
    }

    /** The worker has read a page of the backlog, and has not reached its end. */
    synchronized void onReading(long since, long now) {
        reading = Math.min(reading + now - since, LONGEST.toNanos() / TIMES_THE_READING);
        onSuccess(now);
    }

    /** An effect that has run for longer than a failure took may be a slow one that will succeed, and so counts. */
    synchronized void onFailure(long took, long now, EventQueues queues) {
        long margin = took + took / 4;
        long longest = Math.max(LEAST.toNanos(), Math.max(2 * took, TIMES_THE_READING * reading));
        if (!isGivingUp && now - progressAt >= longest && queues.hasTriedAll(now - margin)) {
            isGivingUp = true;
            givesUpAt = now + margin;
        }
    }

    /** Meanwhile no attempt is repeated, so that the worker need not cancel any. */
    synchronized boolean isGivingUp() {
        return isGivingUp;
    }

    synchronized boolean hasGivenUp(long now, EventQueues queues) {
        return isGivingUp && (queues.isIdle() || now - givesUpAt >= 0);
    }
}
