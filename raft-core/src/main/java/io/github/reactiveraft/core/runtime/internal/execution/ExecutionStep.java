package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingEntries;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a request in an {@link ExecutionStage}, and then the last entry that is logged for it. It passes its
 * outcome on to the request. On the loop only.
 */
final class ExecutionStep<R> extends TransactionPart<R> {

    private final Request<R> request;
    private final int position;
    private final Proposal asked;
    private final BatchesInFlight inFlight;
    private boolean hasWrites;
    private boolean isAwaited;

    /** Null unless it is the last entry of its batch. */
    private BatchesInFlight.@Nullable Proposed endedBatch;

    /** A request from the queue, whose entries may end up in several batches. */
    private static final class Request<R> {
        final PendingEntries<R> pending;
        boolean hasFailed;

        Request(PendingEntries<R> pending) {
            this.pending = pending;
        }
    }

    private ExecutionStep(Request<R> request, int position, Proposal asked, BatchesInFlight inFlight) {
        super(asked);
        this.request = request;
        this.position = position;
        this.asked = asked;
        this.inFlight = inFlight;
    }

    /** Adds one step for each entry of a request. */
    static <R> void addAll(PendingEntries<R> pending, BatchesInFlight inFlight, Deque<ExecutionStep<R>> steps) {
        Request<R> request = new Request<>(pending);
        List<Proposal> proposals = new ArrayList<>(pending.count());
        pending.addTo(proposals);
        for (int i = 0; i < proposals.size(); i++) {
            steps.add(new ExecutionStep<>(request, i, proposals.get(i), inFlight));
        }
    }

    Proposal asked() {
        return asked;
    }

    boolean hasWrites() {
        return hasWrites;
    }

    boolean hasRequestFailed() {
        return request.hasFailed;
    }

    /** Sets the entry that is logged for it. */
    ExecutionStep<R> as(Proposal entry, boolean holdsUpOthers) {
        logged = List.of(entry);
        isAwaited = holdsUpOthers;
        if (isAwaited) {
            inFlight.onAwaited();
        }
        return this;
    }

    /** Adds the entries that are logged for it, and returns their size. */
    int addTo(List<PendingEntries<R>> entries, ExecutionBatch.Executed executed) {
        hasWrites = !executed.writes().isEmpty();
        List<Proposal> all = executed.entries();
        int byteCount = 0;
        for (int i = 0; i < all.size(); i++) {
            entries.add(i < all.size() - 1 ? new TransactionPart<>(all.get(i)) : as(all.get(i), true));
            byteCount += all.get(i).entryBytes();
        }
        return byteCount;
    }

    void endBatch(BatchesInFlight.Proposed batch) {
        endedBatch = batch;
    }

    /** Nothing is logged for it. */
    void reject(RaftException cause) {
        if (!request.hasFailed) {
            request.pending.rejected(position, cause);
        }
    }

    void failRequest(RaftException cause) {
        if (!request.hasFailed) {
            request.hasFailed = true;
            request.pending.failed(cause);
        }
    }

    @Override
    public void applied(long index, Applied<R> applied) {
        inFlight.onApplied(index, hasWrites && applied.kind() != Applied.Kind.EXECUTED, endedBatch);
        if (!request.hasFailed) {
            request.pending.applied(index, applied);
        }
        inFlight.onAnswered(isAwaited, endedBatch != null);
    }

    @Override
    public void failed(RaftException cause) {
        if (isAwaited) {
            inFlight.onFailed();
        }
        failRequest(cause);
        inFlight.onAnswered(isAwaited, endedBatch != null);
    }
}
