package io.github.reactiveraft.core.runtime.internal.execution;

import java.util.function.LongSupplier;

/**
 * How many bytes of a service's writes may be uncommitted when the next batch begins. If links or disks are full,
 * commands had better wait outside the log, where their callers can still withdraw them. So the limit doubles while
 * commits are prompt, and is otherwise what would just have been.
 *
 * <p>If the disks take longer than the network, nothing runs ahead: batches would only wait for each other's syncs. On
 * the loop only.
 */
final class RunAheadLimit {

    /** A prompt commit takes at most so many round trips, with its syncs. */
    private static final int PROMPT_ROUND_TRIPS = 3;

    private final LongSupplier roundTrip;
    private long bytes;

    /** @param roundTrip the time of a heartbeat to a majority */
    RunAheadLimit(LongSupplier roundTrip) {
        this.roundTrip = roundTrip;
    }

    long bytes() {
        return bytes;
    }

    /** @param bytesInFlight those of the batch, and of all that were ahead of it */
    void onCommit(long bytesInFlight, long takenNanos) {
        long prompt = PROMPT_ROUND_TRIPS * roundTrip.getAsLong();
        if (takenNanos <= prompt) {
            bytes = Math.max(bytes, 2 * bytesInFlight);
        } else {
            bytes = (long) (bytesInFlight * (double) prompt / (double) takenNanos);
        }
    }
}
