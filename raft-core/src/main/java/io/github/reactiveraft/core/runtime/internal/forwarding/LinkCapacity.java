package io.github.reactiveraft.core.runtime.internal.forwarding;

/**
 * How many bytes of commands the link to one leader carries in a moment, as the delays of the pings behind them show.
 * It begins small, and doubles while the pings meet no queue. Not thread-safe.
 */
final class LinkCapacity {

    /**
     * Well below what a leader keeps in flight, so that on hosts the commands of one group leave room for the entries
     * of another.
     */
    private static final long MIN_BYTES = 2 * 1024;

    /** More could fill a narrow link for longer than an election timeout before the first ping is answered. */
    private static final long FIRST_BYTES = 4 * 1024;

    /** A link is narrow if it holds up pings with less than this on it. */
    private static final long NARROW_BYTES = 32 * 1024;

    /** So many times the bytes on a narrow link may wait for their answers, which leaves time for the disks. */
    private static final int UNANSWERED_FACTOR = 4;

    /**
     * The queue on the link may delay a ping by this part of the shortest election timeout. Answers to the leader's
     * entries may wait in the same queue, and so would slow down the replication.
     */
    private static final int DELAY_PART = 8;

    /** After so many pings in a row that seem to have met a queue, a probe shows whether the way has become longer. */
    private static final int PROBE_AFTER = 64;

    private final long electionNanos;
    private final long windowBytes;

    private long bytes = FIRST_BYTES;
    private long fastestPing = Long.MAX_VALUE;
    /** How many bytes were before a ping that took about that long. */
    private long fastestBytes;

    private boolean isHeldUp;
    private int queuedCount;
    private boolean isProbing;

    /** @param electionNanos the shortest election timeout */
    LinkCapacity(long electionNanos, long windowBytes) {
        this.electionNanos = electionNanos;
        this.windowBytes = windowBytes;
    }

    /** The most bytes that may be on the link. */
    long bytes() {
        return isProbing ? MIN_BYTES : bytes;
    }

    /**
     * The most bytes that may wait for their answers. On a narrow link, commands that would only wait on the leader
     * must not take the room that replication needs.
     */
    long unansweredBytes() {
        return isHeldUp && bytes < NARROW_BYTES ? Math.min(windowBytes, UNANSWERED_FACTOR * bytes) : windowBytes;
    }

    /** Whether so many bytes would wait long for the link, and not just for the window. */
    boolean isMuchLessThan(long waitingBytes) {
        return bytes < windowBytes && waitingBytes > UNANSWERED_FACTOR * bytes;
    }

    /** Returns whether this ping is a probe, which has almost nothing before it. */
    boolean onPingSent() {
        boolean isProbe = isProbing;
        // The link empties right behind a ping, so that the answer tells when it is empty.
        isProbing = queuedCount >= PROBE_AFTER;
        return isProbe;
    }

    /** A probe was answered after so many nanoseconds. */
    void onProbe(long bytesOnLink, long taken) {
        fastestPing = taken;
        fastestBytes = bytesOnLink;
        queuedCount = 0;
        isProbing = false;
    }

    void onPingLost() {
        isHeldUp = true;
        bytes = Math.max(MIN_BYTES, bytes / 2);
    }

    /**
     * A ping behind so many bytes was answered after so many nanoseconds.
     *
     * @param isWanted whether commands wait for room
     */
    void onPing(long bytesOnLink, long taken, boolean isWanted) {
        long allowed = electionNanos / DELAY_PART;
        if (bytes == MIN_BYTES || taken < fastestPing - allowed / 8) {
            fastestBytes = bytesOnLink;
        }
        // At the least limit, a delay is not that of a queue of this window: the way itself has become longer.
        fastestPing = bytes == MIN_BYTES ? taken : Math.min(fastestPing, taken);
        // A long way differs from a narrow link only in that more bytes take no longer.
        boolean mayBeNarrow = taken >= electionNanos / 2 && bytesOnLink < fastestBytes + MIN_BYTES;
        boolean hasQueue = mayBeNarrow || taken - fastestPing >= allowed / 8;
        isHeldUp = mayBeNarrow || taken - fastestPing > allowed;
        queuedCount = hasQueue ? queuedCount + 1 : 0;
        // So many bytes would have taken just the allowed time.
        long fitting = (long) (bytesOnLink * (double) (fastestPing + allowed) / Math.max(1, taken));
        if (taken - fastestPing > allowed) {
            bytes = Math.max(MIN_BYTES, Math.min(bytes, fitting));
        } else if (isWanted) {
            long wanted = hasQueue ? Math.min(fitting, 2 * bytes) : 2 * bytesOnLink;
            bytes = Math.max(bytes, Math.min(wanted, windowBytes));
        }
    }
}
