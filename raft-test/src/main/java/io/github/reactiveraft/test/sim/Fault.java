package io.github.reactiveraft.test.sim;

/**
 * The kinds of faults that a simulation injects. They are counted, so that a series of runs can report which kinds
 * never occurred.
 */
public enum Fault {

    // The network.

    /** A request or a reply got lost. */
    LOSS,
    /** A request was delivered twice, shortly after one another. */
    DUPLICATE,
    /** A request was delivered again much later, possibly after its receiver had restarted. */
    LATE_REPLAY,
    /** A connection was reset. */
    RESET,
    /** The bytes of a message were damaged on the way. */
    CORRUPT_FRAME,
    /** A link became slow. */
    SLOW_LINK,
    /** A link held back all messages for a while, see {@link SimLink#clog}. */
    CLOG,
    /** The bandwidth of a link was limited. */
    NARROW_LINK,
    /** One node was cut off from all others. */
    PARTITION_ONE,
    /** The nodes were split into two groups. */
    PARTITION_SPLIT,
    /** Messages could pass in one direction only. */
    PARTITION_ONE_WAY,
    /** The nodes were split into two groups that had one node in common. */
    PARTITION_BRIDGE,
    /** Every node saw its two neighbours only. */
    PARTITION_RING,
    /** A partition came and went, again and again. */
    FLAP,

    // Processes and their clocks.

    /** A process was killed; what it had written stayed. */
    CRASH,
    /** A machine lost power, so writes that were not synced could be lost. */
    POWER_CUT,
    /** A member was shut down gracefully, as for a planned restart. */
    PLANNED_STOP,
    /** A process was paused for a while. */
    PAUSE,
    /** Every task of a process had to wait for a processor. */
    SLOW_NODE,
    /** A clock began to run too fast or too slow. */
    CLOCK_RATE,
    /** A wall clock was set forward or back. */
    CLOCK_JUMP,

    // Disks.

    /** A change that was not synced was lost in a power cut. */
    LOST_WRITE,
    /** A write that was not durable was torn by a power cut. */
    TORN_WRITE,
    /** Reading a file failed. */
    READ_ERROR,
    /** Syncing a file to disk failed. */
    SYNC_ERROR,
    /** A disk was full. */
    DISK_FULL,
    /** File operations took many times as long as usual. */
    SLOW_SYNC,
    /** File operations were blocked for a while. */
    STALLED_SYNC,
    /** A bit of an entry that had been acknowledged flipped, or the end of a log was destroyed. */
    ROT_ENTRY,
    /** A bit of a log file's header flipped. */
    ROT_HEADER,
    /** A bit of one copy of term and vote flipped. */
    ROT_STATE,
    /** A bit of an adopted snapshot flipped. */
    ROT_SNAPSHOT,
    /** A read returned the contents that a sector had before its last write. */
    STALE_READ,
    /** A read returned the contents of the wrong sector. */
    MISDIRECTED_READ,
    /** A disk was replaced by an empty one. */
    LOST_DISK,
    /** A disk was replaced by a copy of it that was made before the latest start of its member. */
    OLD_COPY,

    // Clients.

    /** A client tried again after a definite refusal. */
    CLIENT_RETRY,
    /** A client subscribed twice to one command. */
    CLIENT_DUPLICATE,
    /** A client cancelled its request. */
    CLIENT_CANCEL,
    /** A watch was terminated because its subscriber was too slow. */
    SLOW_CONSUMER,

    // Operators.

    /** A membership change was requested. */
    CHANGE_MEMBERS,
    /** The leader was removed from the members. */
    REMOVE_LEADER,
    /** A membership change in progress was cancelled by requesting the former members. */
    CANCEL_CHANGE,
    /** A member came back with an empty disk, and was removed and added again. */
    REPLACE_MEMBER,
    /** A member came back with an empty disk, and the leader re-added it. */
    READMIT_MEMBER,
    /** A member was moved to another address. */
    MOVE_MEMBER
}
