package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;

/**
 * How many bytes may be under way on a link, as the delays of their answers show (ADR 0084). The window grows until an
 * answer is late, and is then cut for a trial. If an answer is late even so, the delay is no queue of these bytes: it
 * counts as usual from then on, and the window doubles again. Pure, and for one thread at a time.
 */
public final class LinkEstimate {
    /**
     * An answer is late if it exceeds the usual delay by the shortest election timeout divided by this. Answers to
     * entries may wait in the same queue, and at twice this delay a leader makes its requests smaller.
     */
    private static final int QUEUE_PART = 4;

    /** A trial lasts so many election timeouts, so that a delay which has only just fallen can swell again. */
    private static final int TRIAL_TIMEOUTS = 2;

    /** In a trial, the window is this fraction of the size that would just be in time, as a margin for noise. */
    private static final double TRIAL_PART = 2.0 / 3;

    /** After a trial, the window grows at least so much in each round trip, in case the link has widened. */
    private static final double LEAST_GROWTH = 1.25;

    /**
     * A window {@link #giveWay gives way} for at most so many election timeouts. That is long, because each new attempt
     * to grow disturbs the replication for seconds.
     */
    private static final int GIVE_WAY_TIMEOUTS = 30;

    private final long leastBytes;
    private final long mostBytes;
    private final long electionNanos;
    private long bytes;

    /** The delay without any queue. It rises only if even the smallest window does not bring it back. */
    private long fastest = Long.MAX_VALUE;

    /** The shortest delay since the smallest window last failed to shorten the delays. */
    private long fastestLately = Long.MAX_VALUE;

    /** The longest delay that is known to be no queue of this window. */
    private long usual;

    private boolean isHeldUp;

    /** Whether the window was cut for a trial, and no answer has shown since that the cut was in vain. */
    private boolean isCut;

    /** When the cut takes effect. Only the answers to requests from this time on show whether it helps. */
    private long cutAt;

    private boolean wasOverloaded;

    // The latest overload, including the time for which the window gives way because of it.
    private long overloadFrom;
    private long overloadUpTo;

    /** @param electionNanos the shortest election timeout */
    LinkEstimate(long firstBytes, long leastBytes, long mostBytes, long electionNanos) {
        this.leastBytes = Math.min(leastBytes, mostBytes);
        this.mostBytes = mostBytes;
        this.electionNanos = electionNanos;
        resize((double) firstBytes);
    }

    /** The estimate of a link of which nothing is known yet. It begins with this window, or with the least one. */
    public static LinkEstimate of(GroupContext group, long firstBytes) {
        return new LinkEstimate(
                firstBytes,
                group.tuning().valueOf(Limit.LEAST_WINDOW_BYTES),
                group.limits().windowBytes(),
                group.timing().electionTimeoutMin().toNanos());
    }

    /** More may be sent while fewer bytes than these are under way. */
    public long bytes() {
        return bytes;
    }

    /** Whether the latest answer has waited in a queue, whether of this window's bytes or of others. */
    public boolean isHeldUp() {
        return isHeldUp;
    }

    /** A request has its answer. So many bytes were under way with it. The times are in nanoseconds. */
    public void onAnswer(long bytesUnderWay, long sentAt, long now) {
        long delay = Math.max(1, now - sentAt);
        long allowed = electionNanos / QUEUE_PART;
        fastest = Math.min(fastest, delay);
        fastestLately = Math.min(fastestLately, delay);
        usual = Math.max(fastest, Math.min(usual, fastest + electionNanos));
        isHeldUp = delay > fastest + allowed;
        if (delay > fastest + electionNanos) {
            // No usual delay is that long, so the link is full. From now on, giveWay lasts as long as it can.
            wasOverloaded = true;
            overloadFrom = now - GIVE_WAY_TIMEOUTS * electionNanos;
            overloadUpTo = now;
        }
        if (isOnTrial(sentAt) && sentAt - cutAt >= 0 && delay > usual + allowed) {
            if (delay > fastest + electionNanos + allowed) {
                onExcessiveDelay(delay);
            }
            // The cut has not helped, so this delay becomes usual. It is capped, because groups that share a link each
            // find that the queue is not theirs, and would add to it without a bound.
            usual = Math.min(delay, fastest + electionNanos);
            isCut = false;
        }
        double inTime = (double) (usual + allowed) / delay;
        if (inTime < 1) {
            beginTrial(sentAt, now);
            resize(Math.min((double) bytes, bytesUnderWay * inTime * TRIAL_PART));
        } else {
            double afterCut = isOnTrial(sentAt) ? inTime * TRIAL_PART : Math.max(LEAST_GROWTH, inTime);
            resize(Math.max((double) bytes, bytesUnderWay * (isCut ? Math.min(2, afterCut) : 2)));
        }
    }

    /** A request got no answer. */
    public void onLoss() {
        resize(bytes / 2.0);
    }

    /**
     * Halves the window, because its bytes would only wait at the receiver. Every queue then counts as that of this
     * window, for as long again as the overload has lasted. So a short stall costs little, and a long overload is
     * seldom disturbed.
     */
    public void giveWay(long now) {
        long longest = GIVE_WAY_TIMEOUTS * electionNanos;
        if (!wasOverloaded || now - overloadUpTo > longest) {
            overloadFrom = now;
        }
        wasOverloaded = true;
        overloadUpTo = now + Math.min(longest, now - overloadFrom);
        usual = fastest;
        isCut = true;
        cutAt = overloadUpTo;
        resize(bytes / 2.0);
    }

    /**
     * Handles a delay that is too long to become usual even after a cut. The window is halved, because a cut alone
     * leaves a part of the smallest request. If the window is at its minimum already, the link itself has become
     * slower, and the shortest recent delay counts as that without a queue.
     */
    private void onExcessiveDelay(long delay) {
        if (bytes == leastBytes) {
            fastest = fastestLately;
            fastestLately = delay;
        }
        resize((double) bytes / 2);
    }

    /** Whether a request belongs to the present trial. One from before the cut does too, but does not judge the cut. */
    private boolean isOnTrial(long sentAt) {
        return isCut && sentAt - cutAt < TRIAL_TIMEOUTS * electionNanos;
    }

    private void beginTrial(long sentAt, long now) {
        if (!isOnTrial(sentAt)) {
            isCut = true;
            cutAt = now;
            // Each trial takes back a quarter of what the usual delay has gained, whose cause may be over.
            usual -= (usual - fastest) / 4;
        }
    }

    private void resize(double wanted) {
        bytes = Math.max(leastBytes, Math.min(mostBytes, (long) wanted));
    }
}
