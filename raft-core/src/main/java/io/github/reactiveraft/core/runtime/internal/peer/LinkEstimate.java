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
     * An answer is late if it takes this part of the shortest election timeout longer than usual. Answers to entries
     * may wait in the same queue, and at twice this delay a leader makes its requests smaller.
     */
    private static final int QUEUE_PART = 4;

    /** A trial lasts so many election timeouts, so that a delay which has only just fallen can swell again. */
    private static final int TRIAL_TIMEOUTS = 2;

    /** In a trial, the window is this part of what would just be in time, which leaves a margin for noise. */
    private static final double TRIAL_PART = 2.0 / 3;

    /** After a trial, the window grows at least so much in each round trip, in case the link has widened. */
    private static final double LEAST_GROWTH = 1.25;

    /** A window gives way for at most so many election timeouts. Each new try disturbs the entries for seconds. */
    private static final int GIVE_WAY_TIMEOUTS = 30;

    private final long leastBytes;
    private final long mostBytes;
    private final long electionNanos;
    private long bytes;

    /** The delay without any queue. It rises only if not even the least window brings it back. */
    private long fastest = Long.MAX_VALUE;

    /** The shortest delay since the least window was last found to be of no help. */
    private long fastestLately = Long.MAX_VALUE;

    /** The longest delay that is known to be no queue of this window. */
    private long usual;

    private boolean isHeldUp;

    /** Whether the window was cut, and nothing has shown since that this was in vain. */
    private boolean isCut;

    /** Answers judge the cut if their requests were sent from this time on. */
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

    /** Whether the latest answer has met a queue, whoever has caused that. */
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
            // No usual delay is that long, so the link is full. That counts like a long overload.
            wasOverloaded = true;
            overloadFrom = now - GIVE_WAY_TIMEOUTS * electionNanos;
            overloadUpTo = now;
        }
        if (isOnTrial(sentAt) && sentAt - cutAt >= 0 && delay > usual + allowed) {
            if (delay > fastest + electionNanos + allowed) {
                doubtTheWay(delay);
            }
            // Groups that share a link each find that the queue is not theirs, and would add to it without a bound.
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
     * Halves a window that is of no use at present. Every queue then counts as that of this window, for as long again
     * as there has been reason to give way. So a short stall costs little, and a long overload is seldom disturbed.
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
     * A cut has left a delay that is too long to become usual. The window is halved, because a cut alone leaves a part
     * of the smallest request. If no less is left to try, the way has become as long as the shortest delay of late.
     */
    private void doubtTheWay(long delay) {
        if (bytes == leastBytes) {
            fastest = fastestLately;
            fastestLately = delay;
        }
        resize((double) bytes / 2);
    }

    /** What was sent before the cut belongs to the trial too, but does not judge it. */
    private boolean isOnTrial(long sentAt) {
        return isCut && sentAt - cutAt < TRIAL_TIMEOUTS * electionNanos;
    }

    private void beginTrial(long sentAt, long now) {
        if (!isOnTrial(sentAt)) {
            isCut = true;
            cutAt = now;
            // What counts as usual may include a swell that is over, so each trial doubts a quarter of it.
            usual -= (usual - fastest) / 4;
        }
    }

    private void resize(double wanted) {
        bytes = Math.max(leastBytes, Math.min(mostBytes, (long) wanted));
    }
}
