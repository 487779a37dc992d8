package io.github.reactiveraft.api;

/**
 * When a node takes a snapshot of its state and deletes the log entries that it replaces (§7). Each node may have a
 * different policy.
 *
 * @param entryCount a snapshot is due when this many entries were applied since the last one, 1 to
 *     {@link Long#MAX_VALUE}, default 100,000; lower it for shorter restarts, raise it if snapshots are expensive
 * @param byteCount a snapshot is also due when this many bytes of entries were applied since the last one, 1 to
 *     {@link Long#MAX_VALUE}, default 64 MiB; the log on disk takes about twice as much
 * @param trailingCount how many entries before a snapshot are kept, from 0, default 10,000, so that followers that are
 *     slightly behind need not fetch the snapshot. Their size is limited to about {@code byteCount} or 64 MiB,
 *     whichever is larger. A {@link FileStateMachine} may keep more: a tenth of the size of its files, up to 256 MiB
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

    /** Returns the default policy, which takes a snapshot after 100,000 entries or 64 MiB, and keeps 10,000 entries. */
    public static SnapshotPolicy defaults() {
        return new SnapshotPolicy(100_000, 64 * MIB, 10_000);
    }

    /**
     * Returns a policy under which no snapshot is ever due, so the log grows without limit. Use it for tests and
     * short-lived clusters.
     */
    public static SnapshotPolicy never() {
        return new SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, 0);
    }

    private static void atLeast(String name, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException(name + " takes " + least + " or more, but is " + value);
        }
    }
}
