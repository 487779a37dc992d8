package io.github.reactiveraft.api;

/**
 * When a node takes a snapshot of its state and deletes the log entries that it replaces (§7). Nodes may differ.
 *
 * @param entryCount a snapshot is due when this many entries were applied since the last one, 1 to
 *     {@link Long#MAX_VALUE}, default 100,000; lower it for shorter restarts, raise it if snapshots are expensive
 * @param byteCount or this many bytes of them, 1 to {@link Long#MAX_VALUE}, default 64 MiB; the log on disk takes about
 *     twice as much
 * @param trailingCount how many entries before a snapshot are kept, from 0, default 10,000, so that followers that are
 *     slightly behind need not fetch the snapshot; but no more than {@code byteCount}, or than 64 MiB if that is more
 */
public record SnapshotPolicy(long entryCount, long byteCount, long trailingCount) {

    private static final long MIB = 1024L * 1024;

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException with the option's name, its value and its range
     */
    public SnapshotPolicy {
        atLeast("entryCount", entryCount, 1);
        atLeast("byteCount", byteCount, 1);
        atLeast("trailingCount", trailingCount, 0);
    }

    /** The defaults named above. */
    public static SnapshotPolicy defaults() {
        return new SnapshotPolicy(100_000, 64 * MIB, 10_000);
    }

    /** No snapshots: the log grows without limit. For tests and short-lived clusters. */
    public static SnapshotPolicy never() {
        return new SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, 0);
    }

    private static void atLeast(String name, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException(name + " takes " + least + " or more, but is " + value);
        }
    }
}
