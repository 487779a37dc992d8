package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;

/**
 * Divides the log into frames and segments.
 *
 * @param segments the lengths of segments, unless one frame needs more
 * @param dataStart the length of a segment's header, which is the same for all, because they have the same owner
 */
record FrameSizes(SegmentSizes segments, int dataStart) {

    /** Larger batches are split, so that every frame fits into one buffer. */
    private static final int FRAME_BYTES = 4 * 1024 * 1024;

    /** The length of a frame. */
    static long needed(int payloadBytes) {
        return (long) Frame.OVERHEAD + payloadBytes;
    }

    /** The entries that fit into the first frame. */
    EntryBatch first(EntryBatch entries) {
        int largestPayload = Math.min(FRAME_BYTES, Math.max(0, segments.largest() - dataStart - Frame.OVERHEAD));
        return entries.limit(Integer.MAX_VALUE, largestPayload);
    }

    /** The length of a segment that begins with a frame of this length, after one of another length. */
    long fileFor(long needed, long previous) {
        return Math.max(segments.after(previous), dataStart + needed);
    }
}
