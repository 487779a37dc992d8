package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.core.protocol.AppendRequests;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.function.BooleanSupplier;

/**
 * What a leader knows of one follower's log, and what it may send next (§5.3). Pure: it has no clock, stream or I/O. It
 * decides only the pace, because the core's rules at both ends keep every request safe.
 *
 * <pre>{@code
 * PROBE             -- accepted ---------------> REPLICATE
 * PROBE, REPLICATE  -- rejected, or no answer -> PROBE, further back
 * PROBE, REPLICATE  -- the next entry is gone -> SNAPSHOT
 * SNAPSHOT          -- installed --------------> PROBE, behind the snapshot
 * }</pre>
 *
 * <p>Each change to PROBE begins a new generation. Rejections and failures of earlier generations do not count, because
 * all requests of a window report the same mismatch.
 */
final class FollowerProgress {

    enum State {
        /** It is not known where the two logs agree. One entry is in flight at a time, until one is accepted. */
        PROBE,
        /** The logs agree. A window of requests is in flight, and nextIndex runs ahead of the answers. */
        REPLICATE,
        /** The leader's log no longer has the next entry (§7), or the first one would not be safe to replay. */
        SNAPSHOT,
        /** An older copy of the follower's data answers in its place. It is sent nothing of the log. */
        STALE_COPY
    }

    /**
     * A request, with what was known when it was built.
     *
     * @param isHeartbeat whether it travels beside the window
     * @param round the round of reads that its answer confirms
     */
    record Append(AppendEntries request, boolean isHeartbeat, long round, long generation, long matchIndex) {

        long previousIndex() {
            return request.previous().index();
        }

        int byteCount() {
            return request.entries().byteCount();
        }
    }

    private final int windowCount;
    private final BooleanSupplier isReliable;
    /** PROBE or REPLICATE. The other states hide it for as long as their cause lasts. */
    private State state = State.PROBE;

    private long nextIndex;
    private long matchIndex;
    private long generation;
    private int inFlightCount;
    private long inFlightBytes;
    private boolean isPaused;
    private boolean isStaleCopy;
    private boolean isLogStartWithheld;

    /** @param isReliable whether a request is sure to end with an answer or a failure */
    FollowerProgress(RaftView leader, int windowCount, BooleanSupplier isReliable) {
        this.isReliable = isReliable;
        this.nextIndex = leader.log().lastIndex();
        this.windowCount = windowCount;
    }

    State state(RaftView leader) {
        if (isStaleCopy) {
            return State.STALE_COPY;
        }
        boolean needsSnapshot = nextIndex <= leader.log().base().index() || (nextIndex == 1 && isLogStartWithheld);
        return needsSnapshot ? State.SNAPSHOT : state;
    }

    long nextIndex() {
        return nextIndex;
    }

    /** The index up to which the follower has the leader's log on disk, as far as its answers tell. */
    long matchIndex() {
        return matchIndex;
    }

    int inFlightCount() {
        return inFlightCount;
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Whether there is something to send, and room for it. */
    boolean isDue(RaftView leader, int windowBytes) {
        return switch (state(leader)) {
            case PROBE -> !isPaused && inFlightCount == 0;
            case REPLICATE ->
                !isPaused
                        && nextIndex <= leader.log().lastIndex()
                        && inFlightCount < windowCount
                        && inFlightBytes < windowBytes;
            case SNAPSHOT, STALE_COPY -> false;
        };
    }

    /** Builds the request that {@link #isDue} from these entries, and counts it as in flight. */
    Append next(RaftView leader, EntryBatch entries, int maxCount, int maxBytes) {
        int count = state == State.PROBE ? 1 : maxCount;
        AppendEntries request = AppendRequests.cut(leader, nextIndex, entries, count, maxBytes);
        inFlightCount++;
        inFlightBytes += request.entries().byteCount();
        if (state == State.REPLICATE) {
            nextIndex = request.verifiedIndex() + 1;
        }
        return new Append(request, false, leader.readRound(), generation, matchIndex);
    }

    /**
     * Beside a window, a heartbeat names the last entry that is known to match, so that a healthy follower never
     * rejects it. Without one, it names the last entry sent, which the follower may have accepted before it was on its
     * disk. In PROBE it is one more probe, in case the first one is lost.
     */
    Append heartbeat(RaftView leader) {
        boolean isBesideWindow = state == State.REPLICATE && inFlightCount > 0;
        long wanted = isBesideWindow && matchIndex > 0 ? matchIndex + 1 : nextIndex;
        long first = Math.max(wanted, leader.log().base().index() + 1);
        AppendEntries request = AppendRequests.cut(leader, first, EntryBatch.empty(), 1, 1);
        return new Append(request, true, leader.readRound(), generation, matchIndex);
    }

    /** An answer of another term says nothing about the follower's log, and counts as a failure. */
    void onAnswer(Append append, RaftResponse answer, RaftView leader) {
        if (answer instanceof Appended accepted && accepted.term() == leader.term()) {
            onAccepted(append, accepted);
        } else if (answer instanceof AppendRejected rejected && rejected.term() == leader.term()) {
            onRejected(append, rejected, leader);
        } else {
            onFailure(append);
        }
    }

    /** Entries were not answered: probes again behind the known match, but not before {@link #resume}. */
    void onFailure(Append append) {
        if (isCurrent(append) && !append.isHeartbeat()) {
            becomeProbe(matchIndex > 0 ? matchIndex + 1 : Math.min(nextIndex, append.previousIndex() + 1));
            isPaused = true;
        }
    }

    /** The follower has everything up to a snapshot's index, and up to {@code durableIndex} on its disk. */
    void onInstalled(long index, long durableIndex) {
        matchIndex = Math.max(matchIndex, Math.min(index, durableIndex));
        if (index >= nextIndex) {
            becomeProbe(index + 1);
        }
    }

    /**
     * An empty follower gets a snapshot even if the log is whole. For a leader that has started from a snapshot: its
     * release has never applied the commands before that, and may treat them differently (ADR 0087).
     */
    void withholdLogStart() {
        isLogStartWithheld = true;
    }

    /** Somebody has answered at the follower's address. */
    void onSender(boolean isStaleCopy) {
        this.isStaleCopy = isStaleCopy;
    }

    /** Ends the pause after a failure. */
    void resume() {
        isPaused = false;
    }

    /** Whether a rejection of this request shows that the follower has lost an entry which was on its disk. */
    boolean isLostIfRejected(Append append) {
        return isCurrent(append) && append.previousIndex() > 0 && append.previousIndex() <= append.matchIndex();
    }

    private void onAccepted(Append append, Appended answer) {
        long verifiedIndex = append.request().verifiedIndex();
        matchIndex = Math.max(matchIndex, Math.min(answer.matchIndex(), verifiedIndex));
        if (append.isHeartbeat()) {
            if (isCurrent(append) && state == State.PROBE && (inFlightCount == 0 || !isReliable.getAsBoolean())) {
                // The heartbeat has done the work of the probe in flight, which may be lost.
                forgetInFlight();
                becomeReplicate(verifiedIndex);
            }
            return;
        }
        if (isCurrent(append)) {
            inFlightCount--;
            inFlightBytes -= append.byteCount();
            becomeReplicate(verifiedIndex);
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
    }

    /**
     * Backs up by the follower's hint, but not behind the known match, because the rejection may be older than an
     * answer that proved more. Only a follower that has lost entries gets them again.
     */
    private void onRejected(Append append, AppendRejected answer, RaftView leader) {
        if (isCurrent(append)) {
            long hinted = AppendRequests.nextIndexAfterRejection(leader.log(), append.previousIndex(), answer);
            if (isLostIfRejected(append)) {
                matchIndex = Math.min(matchIndex, hinted - 1);
            }
            becomeProbe(Math.max(hinted, matchIndex + 1));
        }
    }

    private void becomeProbe(long index) {
        state = State.PROBE;
        nextIndex = index;
        forgetInFlight();
    }

    private void becomeReplicate(long verifiedIndex) {
        state = State.REPLICATE;
        nextIndex = Math.max(nextIndex, verifiedIndex + 1);
    }

    private void forgetInFlight() {
        generation++;
        inFlightCount = 0;
        inFlightBytes = 0;
    }

    private boolean isCurrent(Append append) {
        return append.generation() == generation;
    }
}
