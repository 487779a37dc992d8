package io.github.reactiveraft.tables.internal.client;

import java.time.Duration;

/**
 * Decides when a worker whose effects only fail gives up its lease, because the fault may be its own and another worker
 * may succeed. All times are in nanoseconds. For any thread.
 */
final class FailureTimeout {

    private static final Duration LEAST = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** The timeout is at least this many times the time to read the backlog, which each new lease has to do again. */
    private static final int TIMES_THE_READING = 10;

    private long progressAt;
    private long reading;
    private boolean isGivingUp;

    /**
     * Until when a worker that is giving up still begins new events. Each attempt from before has then ended or counts
     * as hanging, so a slow one holds up no other key.
     */
    private long givesUpAt;

    private long longestAttempt;

    /** Since the last success, with a margin. It is limited, because retries may pause for that long. */
    private long slowestFailure;

    /** Whether an event has failed, since the last success, that came after those which waited at the claim. */
    private boolean isPastBacklog;

    /** From when later events may be left untried. A success shows that the worker was healthy, so it puts that off. */
    private long mayLeaveEventsAt;

    FailureTimeout(long now) {
        progressAt = now;
        mayLeaveEventsAt = now;
    }

    synchronized void onSuccess(long now) {
        isPastBacklog = false;
        mayLeaveEventsAt = now + LONGEST.toNanos();
        restart(now);
    }

    private void restart(long now) {
        progressAt = now;
        isGivingUp = false;
        slowestFailure = 0;
    }

    private boolean mayLeaveEvents(long now) {
        return isPastBacklog && now - mayLeaveEventsAt >= 0;
    }

    /**
     * Events begin in their order, so all that waited at the claim have been tried. Later ones may come faster than
     * attempts fail, and are left to the next lease, which again tries all that wait at its claim.
     */
    synchronized void onFailureOfLaterEvent() {
        isPastBacklog = true;
    }

    /** Stops giving up until a later failure, without a new timeout. */
    synchronized void suspend() {
        isGivingUp = false;
    }

    /** The worker has read a page of the backlog, and has not reached its end. */
    synchronized void onReading(long since, long now) {
        reading = Math.min(reading + now - since, LONGEST.toNanos() / TIMES_THE_READING);
        if (!mayLeaveEvents(now)) {
            restart(now);
        }
    }

    /**
     * Begins to give up if nothing has succeeded for the timeout, and the backlog was tried. It does not while an
     * attempt has run for clearly longer than any of these failures took, because that one may still succeed.
     */
    synchronized void onFailure(long took, long now, EventQueues queues) {
        long margin = took + took / 4;
        slowestFailure = Math.max(slowestFailure, Math.min(margin, LEAST.toNanos()));
        long patience = Math.max(margin, slowestFailure);
        long longest = Math.max(LEAST.toNanos(), Math.max(2 * took, TIMES_THE_READING * reading));
        if (!isGivingUp
                && now - progressAt >= longest
                && (mayLeaveEvents(now) || queues.hasTriedAll())
                && !queues.runsAttemptFromBefore(now - patience)) {
            isGivingUp = true;
            givesUpAt = now + patience;
            longestAttempt = patience;
        }
    }

    /** Whether the worker is about to give up. It then repeats no attempt, so that it need not cancel any. */
    synchronized boolean isGivingUp() {
        return isGivingUp;
    }

    /** How long an attempt may run without counting as hanging: a little longer than the slowest failure. */
    synchronized long longestAttempt() {
        return longestAttempt;
    }

    synchronized boolean hasGivenUp(long now, EventQueues queues) {
        return isGivingUp && (queues.isIdle() || now - givesUpAt >= 0);
    }
}
