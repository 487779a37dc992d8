package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what an {@link ExecutionStage} has begun and has no outcome for, and decides whether the next batch may run
 * ahead of that (ADR 0071). On the loop only.
 */
final class BatchesInFlight {

    private final GroupContext group;
    private final Overlay overlay;
    private final RunAheadLimit limit;
    private final BatchPacing pacing;
    private final Runnable wake;

    /** The entries that have no outcome yet. */
    private int awaitedCount;

    /** How many batches those are of. */
    private int batchCount;

    private boolean isExecuting;

    /** @param bytesInFlight those of the batch, and of all that were ahead of it */
    record Proposed(long begunAt, long bytesInFlight) {}

    /**
     * @param roundTrip how long a heartbeat to a majority takes, in nanoseconds
     * @param wake runs when the next batch may have become due
     */
    BatchesInFlight(GroupContext group, Overlay overlay, LongSupplier roundTrip, Runnable wake) {
        this.group = group;
        this.overlay = overlay;
        this.limit = new RunAheadLimit(roundTrip);
        this.pacing = new BatchPacing(1, group.loop(), group.time()::nanos);
        this.wake = wake;
    }

    boolean hasAwaitedEntries() {
        return awaitedCount > 0;
    }

    boolean allowsNextBatch() {
        return awaitedCount == 0 || mayRunAhead();
    }

    private boolean mayRunAhead() {
        return overlay.isUsable()
                && overlay.inFlightBytes()
                        < Math.min(limit.bytes(), group.limits().windowBytes())
                && pacing.isDue(batchCount, wake);
    }

    /** A batch is about to be executed. Returns the time, for {@link #onProposed}. */
    long onExecuting() {
        isExecuting = true;
        return pacing.sent();
    }

    /** The next batch has to wait for an entry, or run ahead of it. */
    void onAwaited() {
        awaitedCount++;
    }

    /** A batch has entries for the log. The last of them keeps the result. */
    Proposed onProposed(long begunAt, long byteCount) {
        batchCount++;
        return new Proposed(begunAt, overlay.inFlightBytes() + byteCount);
    }

    void onExecuted() {
        isExecuting = false;
        resetIfIdle();
    }

    /**
     * An entry was applied.
     *
     * @param hasLostWrites whether its session has kept its writes from the state machine, so that no later ones will
     *     be installed either
     * @param ended the batch whose last entry it is, if any
     */
    void onApplied(long index, boolean hasLostWrites, @Nullable Proposed ended) {
        overlay.applied(index);
        if (hasLostWrites) {
            overlay.drop();
        }
        if (ended != null) {
            pacing.answered(ended.begunAt());
            limit.onCommit(ended.bytesInFlight(), group.time().nanos() - ended.begunAt());
        }
    }

    /** An awaited entry has failed, so nothing may be built on the writes in flight. */
    void onFailed() {
        overlay.drop();
    }

    /** The request of an entry has been told its outcome. */
    void onAnswered(boolean wasAwaited, boolean endsBatch) {
        batchCount -= endsBatch ? 1 : 0;
        if (wasAwaited && (--awaitedCount == 0 || endsBatch)) {
            resetIfIdle();
            wake.run();
        }
    }

    private void resetIfIdle() {
        if (awaitedCount == 0 && !isExecuting) {
            overlay.reset();
            group.heap().release();
        }
    }
}
