package io.github.reactiveraft.api;

/**
 * Whether a node can write to its disk, and still has what it wrote. A node that cannot write does not lead and takes
 * no entries. It answers everything else, sends its reads and commands to the leader, and recovers by itself when the
 * disk does.
 */
public enum StorageHealth {
    /** Writes make progress, however slowly. */
    OK,
    /**
     * The next log file cannot be created: the disk is full, or file descriptors have run out. The log output says
     * which.
     */
    FULL,
    /** A write has made no progress for {@link RaftTiming#diskStall}: check the device. */
    STALLED,
    /**
     * The disk is writable, but damage has destroyed log entries that this node may have acknowledged: check the
     * device. Until other members have sent those entries again, the node does not start an election, and votes only
     * for nodes that have them.
     */
    DAMAGED,
    /** The status is that of another member, and members do not include the health of their storage in it. */
    UNKNOWN;

    /** Whether writes make progress. */
    public boolean isWritable() {
        return this == OK || this == DAMAGED;
    }
}
