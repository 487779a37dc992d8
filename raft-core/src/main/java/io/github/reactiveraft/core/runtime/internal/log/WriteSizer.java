package io.github.reactiveraft.core.runtime.internal.log;

import java.time.Duration;

/**
 * Limits the size of a group of writes. Under more load than a disk takes, each group is larger than the last, until
 * one would look like a stall. But a disk with a long latency needs large groups, so only the time beyond the latency
 * counts. For one write at a time.
 */
final class WriteSizer {

    static final long MAX_BYTES = 4 * 1024 * 1024;
    private static final long MIN_BYTES = 16 * 1024;

    /** Writing a group's bytes may take the time between the disk's latency and a stall, divided by this. */
    private static final int STALL_PART = 2;

    private static final int MAX_GROWTH = 3;

    /** A disk whose writes are faster than this is far from a stall, so their size is not lowered. */
    private static final long SHORT_NANOS = Duration.ofMillis(50).toNanos();

    private final long stallNanos;

    // Means over the latest writes, in which each counts half as much as the next.
    private long bytes;
    private long nanos;

    /** The time of a small write. */
    private long latency;

    WriteSizer(Duration stall) {
        this.stallNanos = stall.toNanos();
    }

    /** Takes note of a write, and returns the most bytes for the next. */
    long next(long writtenBytes, long takenNanos) {
        bytes = (bytes + writtenBytes) / 2;
        nanos = (nanos + takenNanos) / 2;
        boolean isSmall = bytes <= 2 * MIN_BYTES && writtenBytes <= 2 * MIN_BYTES;
        latency = isSmall ? nanos : Math.min(nanos, latency);
        if (!isSlow()) {
            return MAX_BYTES;
        }
        double allowed = Math.max(SHORT_NANOS, (stallNanos - latency) / STALL_PART);
        double growth = allowed / Math.max(allowed / MAX_GROWTH, (double) (nanos - latency));
        return Math.max(MIN_BYTES, Math.min(MAX_BYTES, (long) (growth * (double) bytes)));
    }

    boolean isSlow() {
        return nanos >= SHORT_NANOS;
    }
}
