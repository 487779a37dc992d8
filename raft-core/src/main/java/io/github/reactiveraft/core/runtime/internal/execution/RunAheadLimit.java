package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.util.function.LongSupplier;

/**
 * Decides when running ahead is of use; {@link DraftRules} decide whether it is safe. On the loop only.
 *
 * <p>It limits how many bytes of a service's writes may be uncommitted when the next batch begins. If links or disks
 * are full, commands had better wait outside the log, where their callers can still withdraw them. So the limit doubles
 * while commits are prompt, and is otherwise what would just have been. If the disks take longer than the network,
 * nothing runs ahead: batches would only wait for each other's syncs.
 */
final class RunAheadLimit {

    /** A prompt commit takes at most so many round trips, with its syncs. */
    private static final int PROMPT_ROUND_TRIPS = 3;

    private final GroupContext group;
    private final LongSupplier roundTrip;
    private final BatchPacing pacing;
    private long bytes;

    /** The batches whose last entry has no outcome yet. */
    private int batchCount;

    /** @param bytesInFlight those of the batch, and of all that were ahead of it */
    record Proposed(long begunAt, long bytesInFlight) {}

    /** @param roundTrip how long a heartbeat to a majority takes, in nanoseconds */
    RunAheadLimit(GroupContext group, LongSupplier roundTrip) {
        this.group = group;
        this.roundTrip = roundTrip;
        this.pacing = new BatchPacing(1, group.loop(), group.time()::nanos);
    }

    /** @param wake runs if the next batch becomes due before the next commit */
    boolean isDue(long bytesInFlight, Runnable wake) {
        return bytesInFlight < bytes && pacing.isDue(batchCount, wake);
    }

    /** Returns the time, for {@link #onProposed}. */
    long onBatchBegun() {
        return pacing.sent();
    }

    /** A batch has entries for the log. The last of them keeps the result. */
    Proposed onProposed(long begunAt, long bytesInFlight) {
        batchCount++;
        return new Proposed(begunAt, bytesInFlight);
    }

    void onApplied(Proposed batch) {
        batchCount--;
        pacing.answered(batch.begunAt());
        long taken = group.time().nanos() - batch.begunAt();
        long prompt = PROMPT_ROUND_TRIPS * roundTrip.getAsLong();
        if (taken <= prompt) {
            bytes = Math.max(bytes, 2 * batch.bytesInFlight());
        } else {
            bytes = (long) (batch.bytesInFlight() * (double) prompt / (double) taken);
        }
    }

    void onFailed() {
        batchCount--;
    }
}
