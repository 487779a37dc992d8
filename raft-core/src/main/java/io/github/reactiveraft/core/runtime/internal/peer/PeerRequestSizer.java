package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.spi.NodeTime;
import java.time.Duration;
import java.util.LongSummaryStatistics;

/**
 * How many bytes of data a request to one peer, or its answer, may have: as many as the connection carries in a moment,
 * so that heartbeats get through in between, and no more than the peer takes. It begins small, doubles when data arrive
 * in time, and halves when they are held up. If even small ones are held up, fewer of them may be under way. On the
 * loop only.
 */
public final class PeerRequestSizer {

    private static final int MIN_BYTES = 1024;
    private static final int MIN_COUNT = 2;
    /** After so many delays with the fewest requests under way, more are tried, because fewer have not helped. */
    private static final int STEADY_COUNT = 4;

    private static final int FIRST_BYTES = 4 * 1024;
    /** What the slowest usable connection carries in an election timeout. */
    private static final int MIN_CARRIED_BYTES = 16 * 1024;

    /** {@link #provenBytes} stays valid for so many times the allowed delay, which is four seconds by default. */
    private static final int PROOF_DELAYS = 16;

    private final NodeTime time;
    /** How long earlier requests may delay one. */
    private final long maxDelay;

    private final int window;

    private int maxBytes;
    private int bytes;
    /** How many requests may be under way. It is below {@code window} only if even small requests were held up. */
    private int count;
    /** The delays in a row that the fewest and smallest requests have met, which vary with the network. */
    private LongSummaryStatistics withFewest = new LongSummaryStatistics();
    /** How many probes at the present {@link #count} have taken no longer than those in {@link #withFewest}. */
    private int unchangedCount;
    /** Requests from before the size changed tell nothing of the present one. */
    private long changedAt;
    /** How long an answer takes if nothing else is under way. */
    private long latency;

    /** The time of the fastest answer without data. It stands in for the latency of a peer that is never idle. */
    private long fastest = Long.MAX_VALUE;
    /**
     * The round trip of the latest request that may have overtaken the data, in nanoseconds. Such a request waits only
     * for what is already in the sockets, so smaller requests cannot remove that delay, and it counts as latency. It is
     * 0 while requests are small, and after an answer on an idle connection.
     */
    private long overtaking;

    /** The time of the fastest answer to data. */
    private long fastestWithData = Long.MAX_VALUE;
    /** When the latest request without data was sent that was not delayed: all data before it had arrived. */
    private long clearedAt;

    /** How many bytes the connection has lately carried within the allowed delay, at best. */
    private long provenBytes;

    private long provenAt;
    /** The bytes that were in flight with the latest data that arrived. */
    private long latestInFlight;

    /** How many requests of the present size were answered in time: a whole window must be. */
    private int inTimeCount;
    /** The size of the smallest request in {@link #inTimeCount}. It exceeds {@code bytes} if each single entry does. */
    private int leastInTime;

    private boolean needsProbe;

    /** @param window how many requests may be under way together */
    public PeerRequestSizer(int maxBytes, int window, RaftTiming timing, NodeTime time) {
        this.window = window;
        this.count = window;
        this.time = time;
        this.maxDelay = timing.electionTimeoutMin().toNanos() / 2;
        this.maxBytes = maxBytes;
        this.bytes = Math.min(maxBytes, FIRST_BYTES);
        this.changedAt = time.nanos();
        this.clearedAt = changedAt;
    }

    /** How long to wait for this many bytes in an answer or before it: asking again would take as long again. */
    public static Duration timeout(RaftTiming timing, long byteCount) {
        return timing.electionTimeoutMax().multipliedBy(1 + byteCount / MIN_CARRIED_BYTES);
    }

    /** The most bytes of data for the next request; a single entry may exceed it. */
    public int bytes() {
        return bytes;
    }

    /** Whether the connection is too narrow for one more request beside so many. */
    public boolean isFullWith(int inFlightCount) {
        return count < window && inFlightCount >= count;
    }

    /** Whether the connection has shown that it carries requests of the largest size. */
    public boolean isLargest() {
        return bytes == maxBytes;
    }

    /** How long an answer takes without a queue, as far as that is known; else 0. */
    public long shortestNanos() {
        return Math.max(latency, fastestWithData == Long.MAX_VALUE ? 0 : fastestWithData);
    }

    /** Data arrived. If that took long, the connection or the peer's disk is slow: a request without data tells. */
    public void answered(int byteCount, long sentAt) {
        answered(byteCount, sentAt, (long) window * byteCount);
    }

    /** A request with data was answered. {@code bytesInFlight} were under way together with it. */
    public void answered(int byteCount, long sentAt, long bytesInFlight) {
        fastestWithData = Math.min(fastestWithData, time.nanos() - sentAt);
        noteRate(bytesInFlight, sentAt);
        if (isDelayed(sentAt) && !wasOvertaken(sentAt)) {
            needsProbe = true;
            inTimeCount = 0;
        } else if (count < window) {
            if (sentAt - changedAt >= 0 && ++inTimeCount >= count) {
                count = Math.min(window, count + Math.max(1, count / 2));
                change(bytes);
            }
        } else if (byteCount > bytes / 2 && sentAt - changedAt >= 0) {
            leastInTime = inTimeCount == 0 ? byteCount : Math.min(leastInTime, byteCount);
            if (++inTimeCount >= window) {
                change(Math.min(maxBytes, grown(bytesInFlight, sentAt)));
            }
        }
    }

    private void noteRate(long bytesInFlight, long sentAt) {
        latestInFlight = bytesInFlight;
        long carried =
                (long) ((double) bytesInFlight * (double) maxDelay / (double) Math.max(1, time.nanos() - sentAt));
        if (carried >= provenLately()) {
            provenBytes = carried;
            provenAt = time.nanos();
        }
    }

    private long provenLately() {
        return time.nanos() - provenAt <= PROOF_DELAYS * maxDelay ? provenBytes : 0;
    }

    /**
     * The next larger size: at most double, and no more than the link carries in the allowed delay, so that the peer
     * keeps hearing heartbeats. An answer that is late here was held up by the disk, so the size then doubles.
     */
    private int grown(long bytesInFlight, long sentAt) {
        long onLink = time.nanos() - sentAt - unloadedNanos();
        int doubled = 2 * Math.max(bytes, leastInTime);
        return onLink > maxDelay
                ? doubled
                : (int) Math.max(bytes, Math.min(doubled, bytesInFlight * maxDelay / Math.max(1, onLink)));
    }

    /** Whether a request without data should show how long that takes. */
    public boolean needsProbe() {
        return needsProbe;
    }

    /** A request was answered while nothing else was under way: so any answer takes this long. */
    public void answeredAlone(long sentAt) {
        needsProbe = false;
        clearedAt = sentAt;
        overtaking = 0;
        long taken = time.nanos() - sentAt;
        // At most doubled at a time, because abandoned data may still have been before it.
        latency = latency == 0 ? taken : Math.min(taken, 2 * latency);
    }

    /** A request without data, for which no disk is needed, was answered while data were under way. */
    public void answeredWithoutData(long sentAt) {
        needsProbe = false;
        if (isDelayed(sentAt)) {
            probeDelayed(sentAt);
        } else {
            clearedAt = sentAt;
            withFewest = new LongSummaryStatistics();
        }
        fastest = Math.min(fastest, time.nanos() - sentAt);
    }

    /**
     * A request that may have overtaken the data was answered. Smaller requests would not have made it faster, unless
     * they are so small that all of them were in the socket already.
     */
    public void answeredAheadOfData(long sentAt) {
        overtaking = bytes > FIRST_BYTES ? Math.min(time.nanos() - sentAt, 2 * maxDelay) : 0;
    }

    /** The connection carries less than was sent. */
    public void delayed(long sentAt) {
        if (sentAt - changedAt >= 0) {
            count = bytes > FIRST_BYTES ? count : Math.max(Math.min(window, MIN_COUNT), count / 2);
            change(bytes / 2);
        }
    }

    /** A request without data was answered late: it has met a queue, or the latency is higher than was known. */
    private void probeDelayed(long sentAt) {
        if (sentAt - changedAt < 0) {
            return;
        }
        long taken = time.nanos() - sentAt;
        boolean isMeasured = withFewest.getCount() >= STEADY_COUNT;
        if (!isMeasured && bytes <= FIRST_BYTES && count <= MIN_COUNT) {
            withFewest.accept(taken);
            delayed(sentAt);
        } else if (!isMeasured || bytes > FIRST_BYTES || isLongerThanWithFewest(taken)) {
            withFewest = new LongSummaryStatistics();
            delayed(sentAt);
        } else if (++unchangedCount >= count / MIN_COUNT) {
            // The more requests are under way, the more probes must pass first, because a queue needs time to form.
            allowMore(taken);
        }
    }

    /**
     * Whether a probe took clearly longer than those in {@link #withFewest}. The longest of them may still have
     * included the earlier queue, so the shortest sets a limit too.
     */
    private boolean isLongerThanWithFewest(long taken) {
        return taken > Math.min(withFewest.getMax() + withFewest.getMax() / 8, withFewest.getMin() + maxDelay);
    }

    private void allowMore(long taken) {
        if (count < window) {
            count = Math.min(window, 2 * count);
            change(bytes);
        } else {
            // Even a full window takes no longer than the fewest requests, so the delay is latency, and no queue.
            latency = Math.min(taken, (long) withFewest.getAverage());
            withFewest = new LongSummaryStatistics();
        }
    }

    /** A request got no answer, so requests get smaller. Their count stays, because the peer may just be down. */
    public void unanswered(long sentAt) {
        if (sentAt - changedAt < 0) {
            return;
        }
        if (bytes > FIRST_BYTES) {
            change(Math.min(FIRST_BYTES, bytes / 2));
        } else {
            // This leaves changedAt alone, so that a probe behind a long queue counts even after heartbeats time out.
            bytes = Math.max(Math.min(maxBytes, MIN_BYTES), bytes / 2);
            inTimeCount = 0;
        }
    }

    /**
     * Like {@link #unanswered}, on a transport that may lose any message. Small requests shrink further only if there
     * is a delay too, because more requests mean more losses.
     */
    public void lost(long sentAt) {
        if (bytes > FIRST_BYTES || (isDelayed(sentAt) && !wasOvertaken(sentAt))) {
            unanswered(sentAt);
        }
    }

    /**
     * Like {@link #answeredWithoutData}, on a transport that may reorder messages. A queue would also have held up the
     * later requests. If one of those came first, this network delays by chance, and small requests do not help.
     */
    public void answeredInAnyOrder(long sentAt) {
        if (!isDelayed(sentAt) || !wasOvertaken(sentAt)) {
            answeredWithoutData(sentAt);
        } else if (bytes < FIRST_BYTES) {
            change(Math.min(maxBytes, FIRST_BYTES));
        }
    }

    /** The peer never takes this much at a time. */
    public void refused() {
        limit(Math.max(Math.min(maxBytes, MIN_BYTES), bytes / 2));
    }

    /** The peer never takes more than this at a time. */
    public void limit(int byteCount) {
        maxBytes = byteCount;
        change(Math.min(maxBytes, bytes));
    }

    private boolean wasOvertaken(long sentAt) {
        return clearedAt - sentAt > 0;
    }

    /**
     * Whether an answer is late. It gets more time if the connection has lately carried much more than is in flight:
     * its delay then varies, and smaller requests would not shorten it. That excuses at most an election timeout,
     * because the connection may also have become narrow since.
     */
    private boolean isDelayed(long sentAt) {
        boolean isWide = 2 * latestInFlight < provenLately();
        return time.nanos() - sentAt > unloadedNanos() + (isWide ? 2 * maxDelay : maxDelay);
    }

    private long unloadedNanos() {
        // A slower answer may have waited behind data, because no usable connection is that long.
        long known = latency == 0 && fastest <= 2 * maxDelay ? fastest : latency;
        return Math.max(known, overtaking);
    }

    private void change(int next) {
        needsProbe = false;
        inTimeCount = 0;
        unchangedCount = 0;
        bytes = Math.max(Math.min(maxBytes, MIN_BYTES), next);
        changedAt = time.nanos();
    }
}
