package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.core.protocol.AppendRequests;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import org.jspecify.annotations.Nullable;

/**
 * How far replication to one peer has got: nextIndex, matchIndex, and the requests in flight. It decides only the pace:
 * the core's rules at both ends keep every request safe.
 *
 * <p>It begins with probing: one small request at a time, going back by the hints in the answers (§5.3), until one is
 * accepted. Then it sends a window of requests ahead. Each step back begins a new generation. Answers to requests of
 * earlier generations do not count, because all later rejections of a window report the same mismatch. On the loop
 * only.
 */
public final class ReplicationCursor {

    private final RaftLimits limits;
    private final PeerRequestSizer size;
    private final LogCache log;
    private EntryBatch loaded = EntryBatch.empty();
    private long nextIndex;
    private long matchIndex;
    private long generation;
    private int inFlightCount;
    private long inFlightBytes;
    private boolean isProbing = true;
    private boolean isPaused;

    public ReplicationCursor(RaftLimits limits, PeerRequestSizer size, LogCache log, RaftView view) {
        this.limits = limits;
        this.size = size;
        this.log = log;
        this.nextIndex = view.log().lastIndex();
    }

    /** A request, generation and matchIndex when it was built, and the round of reads that it answers for. */
    record Cut(AppendEntries request, long generation, long matchIndex, long round) {

        int byteCount() {
            return request.entries().byteCount();
        }

        /** Whether it follows an entry that the peer had on disk before this was sent. */
        boolean followsAMatch() {
            return request.previous().index() > 0 && request.previous().index() <= matchIndex;
        }
    }

    /** The index up to which the peer has this leader's log on disk, as far as its answers tell. */
    long matchIndex() {
        return matchIndex;
    }

    /** Whether there is something to send, perhaps after loading it, and room for it. */
    boolean isDue(RaftView view) {
        return !isPaused
                && hasRoom()
                && !needsSnapshot(view)
                && (isProbing || nextIndex <= view.log().lastIndex());
    }

    /** The next request of the window; null if none is due, or if its entries must be loaded first. */
    @Nullable
    Cut next(RaftView view, int maxCount) {
        EntryBatch available = isDue(view) ? available(view) : null;
        if (available == null) {
            return null;
        }
        int count = isProbing ? 1 : Math.min(maxCount, limits.batchEntryCount());
        AppendEntries request = AppendRequests.cut(view, nextIndex, available, count, size.bytes());
        inFlightCount++;
        inFlightBytes += request.entries().byteCount();
        if (!isProbing) {
            nextIndex = request.verifiedIndex() + 1;
        }
        return new Cut(request, generation, matchIndex, view.readRound());
    }

    /** Whether the next entries must be read from disk first. */
    boolean mustLoad(RaftView view) {
        return isDue(view) && available(view) == null;
    }

    /** Whether the log no longer has the next entries, so that only a snapshot helps (§7). */
    boolean needsSnapshot(RaftView view) {
        return nextIndex <= view.log().base().index();
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    long nextIndex() {
        return nextIndex;
    }

    /** These entries were read from disk. */
    void loaded(EntryBatch batch) {
        loaded = batch;
    }

    /**
     * It names the last entry that is known to match, so that a healthy peer never rejects it. If no window is in
     * flight, it names the last entry sent: the peer may have answered before that was on its disk, and would not be
     * asked about it again. While probing, it is one more probe, in case the first one is lost.
     */
    Cut heartbeat(RaftView view) {
        boolean isWindowOpen = !isProbing && inFlightCount > 0;
        long wanted = isWindowOpen && matchIndex > 0 ? matchIndex + 1 : nextIndex;
        long first = Math.max(wanted, view.log().base().index() + 1);
        AppendEntries request = AppendRequests.cut(view, first, EntryBatch.empty(), 1, 1);
        return new Cut(request, generation, matchIndex, view.readRound());
    }

    void accepted(Cut cut, Appended answer) {
        ended(cut);
        long match = Math.min(answer.matchIndex(), cut.request().verifiedIndex());
        matchIndex = Math.max(matchIndex, match);
        if (cut.generation() == generation) {
            isProbing = false;
            nextIndex = Math.max(nextIndex, cut.request().verifiedIndex() + 1);
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        loaded = loaded.lastIndex() > matchIndex ? loaded : EntryBatch.empty();
    }

    /** If the heartbeat was about the entry that is being probed, the probe in flight does not count any more. */
    void heartbeatAccepted(Cut heartbeat, Appended answer) {
        long verified = heartbeat.request().verifiedIndex();
        matchIndex = Math.max(matchIndex, Math.min(answer.matchIndex(), verified));
        if (isProbing && heartbeat.generation() == generation) {
            stepBack(Math.max(nextIndex, verified + 1));
            isProbing = false;
        }
    }

    /** The peer has everything up to an index, from a snapshot or otherwise, and up to {@code durable} on its disk. */
    void installed(long index, long durable) {
        matchIndex = Math.max(matchIndex, Math.min(index, durable));
        if (index >= nextIndex) {
            stepBack(index + 1);
        }
    }

    /**
     * The peer's log differs: goes back by its hint, once in each generation.
     *
     * @return whether the peer has lost entries that were on its disk
     */
    boolean rejected(Cut cut, AppendRejected answer, RaftView view) {
        ended(cut);
        return cut.generation() == generation && goBack(cut, answer, view);
    }

    /**
     * Like {@link #rejected}. This happens while probing, but also after everything was accepted, if the peer has
     * restarted without entries that were not on its disk yet.
     */
    boolean heartbeatRejected(Cut heartbeat, AppendRejected answer, RaftView view) {
        return heartbeat.generation() == generation && goBack(heartbeat, answer, view);
    }

    /**
     * Never goes back behind the known match, because the rejection may be older than an answer that proved more. But
     * if the match was known before the request was sent, the peer has lost those entries, and must get them again.
     */
    private boolean goBack(Cut cut, AppendRejected answer, RaftView view) {
        long back = AppendRequests.nextIndexAfterRejection(
                view.log(), cut.request().previous().index(), answer);
        if (cut.followsAMatch()) {
            matchIndex = Math.min(matchIndex, back - 1);
        }
        stepBack(Math.max(back, matchIndex + 1));
        return cut.followsAMatch();
    }

    /** No answer came: probes again behind the known match, after the next heartbeat interval. */
    void failed(Cut cut) {
        ended(cut);
        if (cut.generation() == generation) {
            stepBack(
                    matchIndex > 0
                            ? matchIndex + 1
                            : Math.min(nextIndex, cut.request().previous().index() + 1));
            isPaused = true;
        }
    }

    /** Ends the pause after a failure. */
    void resume() {
        isPaused = false;
    }

    private void stepBack(long index) {
        nextIndex = index;
        isProbing = true;
        generation++;
        inFlightCount = 0;
        inFlightBytes = 0;
    }

    private void ended(Cut cut) {
        if (cut.generation() == generation) {
            inFlightCount--;
            inFlightBytes -= cut.byteCount();
        }
    }

    private boolean hasRoom() {
        return isProbing
                ? inFlightCount == 0
                : inFlightCount < limits.windowCount() && inFlightBytes < log.windowBytes(limits);
    }

    private @Nullable EntryBatch available(RaftView view) {
        if (nextIndex > view.log().lastIndex()) {
            return EntryBatch.empty();
        }
        if (log.hasInMemory(nextIndex)) {
            loaded = EntryBatch.empty();
            return log.fromMemory(nextIndex, limits.batchEntryCount(), size.bytes());
        }
        if (nextIndex >= loaded.firstIndex() && nextIndex <= loaded.lastIndex()) {
            return loaded.from(nextIndex);
        }
        return null;
    }
}
