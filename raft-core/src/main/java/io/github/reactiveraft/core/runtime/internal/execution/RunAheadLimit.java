package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.LinkEstimate;
import java.util.function.LongSupplier;

/**
 * Decides when it is of use that a service's leader runs ahead, which means that it executes the next batch of commands
 * before the former ones are committed. {@link DraftRules} decide whether that is safe. On the loop only.
 *
 * <p>The uncommitted writes are limited to the {@link LinkEstimate} of the way to a majority, because if links or disks
 * are full, commands had better wait outside the log, where their callers can still withdraw them. And the leader runs
 * ahead only if the round trip is what makes a commit long. Otherwise the batches would only wait for each other's
 * syncs.
 */
final class RunAheadLimit {

    /** A prompt commit takes at most so many round trips, with its syncs. */
    private static final int PROMPT_ROUND_TRIPS = 3;

    private final GroupContext group;
    private final LongSupplier roundTrip;
    private final BatchPacing pacing;
    private final LinkEstimate link;
    private boolean wasPrompt;

    /** The batches whose last entry has no outcome yet. */
    private int batchCount;

    /** A proposed batch. {@code bytesInFlight} counts its writes, and those of all batches that were ahead of it. */
    record Proposed(long begunAt, long bytesInFlight) {}

    /** @param roundTrip how long a heartbeat to a majority takes, in nanoseconds */
    RunAheadLimit(GroupContext group, LongSupplier roundTrip) {
        this.group = group;
        this.roundTrip = roundTrip;
        this.link = LinkEstimate.of(group, 0);
        this.pacing = new BatchPacing(1, group.loop(), group.time()::nanos);
    }

    /** @param wake runs if the next batch becomes due before the next commit */
    boolean isDue(long bytesInFlight, Runnable wake) {
        return wasPrompt && bytesInFlight < link.bytes() && pacing.isDue(batchCount, wake);
    }

    /** Returns the time, for {@link #onProposed}. */
    long onBatchBegun() {
        return pacing.sent();
    }

    /** A batch has entries for the log. Its last entry keeps the returned value for {@link #onApplied}. */
    Proposed onProposed(long begunAt, long bytesInFlight) {
        batchCount++;
        return new Proposed(begunAt, bytesInFlight);
    }

    void onApplied(Proposed batch) {
        batchCount--;
        pacing.answered(batch.begunAt());
        long now = group.time().nanos();
        link.onAnswer(batch.bytesInFlight(), batch.begunAt(), now);
        wasPrompt = now - batch.begunAt() <= PROMPT_ROUND_TRIPS * roundTrip.getAsLong();
    }

    void onFailed() {
        batchCount--;
    }
}
