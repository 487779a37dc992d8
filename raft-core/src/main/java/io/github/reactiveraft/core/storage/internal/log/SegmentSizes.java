package io.github.reactiveraft.core.storage.internal.log;

/**
 * The lengths of new segments: a log begins with the first, and each further one is twice as long, up to the largest.
 */
public record SegmentSizes(int first, int largest) {
    private static final int SMALL_BYTES = 32 * 1024;

    public static SegmentSizes of(int largest, boolean isGrowing) {
        return new SegmentSizes(isGrowing ? Math.min(SMALL_BYTES, largest / 4) : largest, largest);
    }

    public boolean isGrowing() {
        return first < largest;
    }

    long after(long previous) {
        return Math.max(first, Math.min(largest, 2 * previous));
    }
}
