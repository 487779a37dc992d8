package io.github.reactiveraft.recipes;

import java.time.Duration;
import reactor.core.scheduler.Scheduler;

/**
 * Estimates how many bytes of requests may be under way without delaying a renewal for too long. Times are in
 * nanoseconds. Its {@link InFlightLimit} guards it.
 */
final class Pace {
    /** About what a request takes on a link and in a log beside its values. */
    static final int REQUEST_BYTES = 128;

    /** The narrowest usable link carries this in two seconds. */
    private static final long LEAST_BYTES = 32 * 1024;

    private static final long LEAST_BYTES_NANOS = Duration.ofSeconds(2).toNanos();

    /** A link may let a short burst pass faster than it carries a long one. */
    private static final double MOST_GROWTH = 16;

    final Scheduler clock;

    private final long allowed;
    private long bytes;
    private long fastest = Long.MAX_VALUE;

    // When the latest request was sent that got an answer, and the latest whose caller has cancelled.
    private long answered = Long.MIN_VALUE;
    private long cancelled = Long.MIN_VALUE;

    /** A request has waited for so many bytes, including its own. */
    record Sample(long bytes, long sentAt, long delay) {}

    /** @param opening of the request that has opened the session, so that a load which has done no harm goes on */
    Pace(Duration allowed, Scheduler clock, Sample opening) {
        this.allowed = allowed.toNanos();
        this.clock = clock;
        long onAnyLink = (long) (LEAST_BYTES * Math.max(1, 2.0 * this.allowed / LEAST_BYTES_NANOS));
        this.bytes = Math.max(onAnyLink, (long) (opening.bytes() * provenGrowth(opening)));
    }

    long bytes() {
        return bytes;
    }

    /** How many times the sample's bytes would fit even if its whole delay had been spent on carrying them. */
    private double provenGrowth(Sample sample) {
        return Math.min(MOST_GROWTH, 2.0 * allowed / Math.max(1, sample.delay()));
    }

    /**
     * Adjusts the estimate to an answer's delay. Beyond what that proves, it at most doubles. A short delay is allowed
     * twice over, because the way may have become longer, or others may load the cluster.
     *
     * <p>If even few bytes take too long, the delay may not be theirs. Then one request goes alone, and its delay
     * becomes the base.
     */
    void onAnswer(Sample sample, boolean wasAlone) {
        answered = Math.max(answered, sample.sentAt());
        fastest = wasAlone && sample.bytes() < LEAST_BYTES ? sample.delay() : Math.min(fastest, sample.delay());
        long allowedQueue = Math.max(0, allowed - fastest) + allowed;
        double likely = Math.min(2, (double) allowedQueue / Math.max(1, sample.delay() - fastest));
        double part = Math.max(likely, provenGrowth(sample));
        long fitting = Math.max(LEAST_BYTES, (long) (sample.bytes() * part));
        if (part >= 1) {
            bytes = Math.max(bytes, fitting);
        } else {
            bytes = sample.bytes() < 2 * LEAST_BYTES && !wasAlone ? 0 : fitting;
        }
    }

    void onCancel(Sample sample) {
        cancelled = Math.max(cancelled, sample.sentAt());
    }

    /** Callers may wait for their turn so long that they give up before any answer. Then only renewals tell. */
    void onRenewal(Sample sample) {
        if (cancelled > answered) {
            onAnswer(sample, false);
        }
    }
}
