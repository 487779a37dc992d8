package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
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

    /** A link may let a short burst pass faster than it carries a long one. */
    private static final double MOST_FACTOR = 16;

    /** For each second that is allowed. Other clients may have headroom too, or the link may just have narrowed. */
    private static final double MOST_HEADROOM = 200_000;

    /** A delay may vary by so much, or by a quarter, without a queue. */
    private static final long NOISE = Duration.ofMillis(10).toNanos();

    final Scheduler clock;

    private final long allowed;
    private final long openingDelay;
    private long bytes;
    private long fastest = Long.MAX_VALUE;

    /** What may be under way because the present load meets no queue. Each answer and renewal revises it. */
    private long headroom;

    // When the latest request was sent that got an answer, and the latest whose caller has cancelled.
    private long answered = Long.MIN_VALUE;
    private long cancelled = Long.MIN_VALUE;

    /** Commands whose callers have given up may still be in a socket or a log. They are in the order of that moment. */
    private final Deque<Abandoned> abandoned = new ArrayDeque<>();

    private long abandonedBytes;

    private record Abandoned(long bytes, long cancelledAt) {}

    /** A request has waited for so many bytes, including its own. */
    record Sample(long bytes, long ownBytes, long sentAt, long delay) {}

    /** @param opening of the request that has opened the session, so that a load which has done no harm goes on */
    Pace(Duration allowed, Scheduler clock, Sample opening) {
        this.allowed = allowed.toNanos();
        this.clock = clock;
        this.openingDelay = opening.delay();
        this.bytes = Math.max(LEAST_BYTES, opening.delay() <= this.allowed ? 2 * opening.bytes() : 0);
    }

    long bytes() {
        return Math.max(bytes, headroom);
    }

    /** Of abandoned commands that may still be under way. They count towards the limit, so they stay few. */
    long abandonedBytes() {
        return abandonedBytes;
    }

    /**
     * Adjusts the estimate to an answer's delay. It at most doubles, so that several clients notice each other's load.
     * A short delay is allowed twice over, because the way may have become longer, or others may load the cluster.
     *
     * <p>If even few bytes take too long, the delay may not be theirs. Then one request goes alone, and its delay
     * becomes the base.
     */
    void onAnswer(Sample sample, boolean wasAlone) {
        forgetAbandonedBefore(sample);
        answered = Math.max(answered, sample.sentAt());
        fastest = wasAlone && sample.bytes() < LEAST_BYTES ? sample.delay() : Math.min(fastest, sample.delay());
        long allowedQueue = Math.max(0, allowed - fastest) + allowed;
        double part = Math.min(2, (double) allowedQueue / Math.max(1, sample.delay() - fastest));
        long fitting = Math.max(LEAST_BYTES, (long) (sample.bytes() * part));
        if (part >= 1) {
            bytes = Math.max(bytes, fitting);
            adjustHeadroom(sample);
        } else {
            bytes = sample.bytes() < 2 * LEAST_BYTES && !wasAlone ? 0 : fitting;
            headroom = 0;
        }
    }

    /**
     * Doubling alone would keep callers waiting for several round trips on a wide link. So a request that has met no
     * queue makes room for as many bytes as would fit if its whole delay had been spent on carrying it.
     */
    private void adjustHeadroom(Sample sample) {
        double factor = Math.min(MOST_FACTOR, 2.0 * allowed / Math.max(1, sample.delay()));
        long base = Math.min(fastest, openingDelay);
        long proven = sample.delay() - base <= Math.max(NOISE, base / 4) ? sample.ownBytes() : 0;
        double most = MOST_HEADROOM * allowed / 1e9;
        headroom = (long) Math.min(most, Math.min(headroom + proven * factor, sample.bytes() * factor));
    }

    void onCancel(Sample sample) {
        cancelled = Math.max(cancelled, sample.sentAt());
        abandoned.add(new Abandoned(sample.ownBytes(), sample.sentAt() + sample.delay()));
        abandonedBytes += sample.ownBytes();
    }

    /** What was abandoned before an answered request was sent has either been withdrawn, or has passed ahead of it. */
    void forgetAbandonedBefore(Sample sample) {
        while (!abandoned.isEmpty() && abandoned.element().cancelledAt() <= sample.sentAt()) {
            abandonedBytes -= abandoned.remove().bytes();
        }
    }

    /** Callers may wait for their turn so long that they give up before any answer. Then only renewals tell. */
    void onRenewal(Sample sample) {
        if (cancelled > answered) {
            onAnswer(sample, false);
        } else {
            forgetAbandonedBefore(sample);
            adjustHeadroom(sample);
        }
    }
}
