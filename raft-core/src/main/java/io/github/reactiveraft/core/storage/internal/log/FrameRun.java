package io.github.reactiveraft.core.storage.internal.log;

import java.util.Arrays;

/**
 * A run of entries whose frames are adjacent in one segment. Stores the position of the first frame and of one in every
 * few KiB. Frames between them are found by reading on.
 */
public final class FrameRun {

    private static final int STRIDE_BYTES = 4096;

    private final Segment segment;
    private final long firstIndex;
    private long lastIndex;
    private long[] indexes = new long[4];
    private int[] positions = new int[4];
    private int count;

    FrameRun(Segment segment, long firstIndex) {
        this.segment = segment;
        this.firstIndex = firstIndex;
        this.lastIndex = firstIndex - 1;
    }

    FrameRun copy() {
        FrameRun copy = new FrameRun(segment, firstIndex);
        copy.lastIndex = lastIndex;
        copy.indexes = indexes.clone();
        copy.positions = positions.clone();
        copy.count = count;
        return copy;
    }

    public Segment segment() {
        return segment;
    }

    public long firstIndex() {
        return firstIndex;
    }

    /** The last valid entry. The last frame may contain later ones, which were truncated. */
    public long lastIndex() {
        return lastIndex;
    }

    void add(long index, long position, long upTo) {
        if (count == 0 || position - positions[count - 1] >= STRIDE_BYTES) {
            if (count == indexes.length) {
                indexes = Arrays.copyOf(indexes, count * 2);
                positions = Arrays.copyOf(positions, count * 2);
            }
            indexes[count] = index;
            positions[count++] = Math.toIntExact(position);
        }
        lastIndex = upTo;
    }

    /** Removes this index and everything after it; not for the first index. */
    void truncateFrom(long index) {
        lastIndex = index - 1;
        while (indexes[count - 1] >= index) {
            count--;
        }
    }

    /** The position of the frame that holds this index, or of one shortly before it. */
    long positionBefore(long index) {
        int found = Arrays.binarySearch(indexes, 0, count, index);
        return positions[found >= 0 ? found : -found - 2];
    }
}
