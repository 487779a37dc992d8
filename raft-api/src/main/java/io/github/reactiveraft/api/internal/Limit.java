package io.github.reactiveraft.api.internal;

import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;

/**
 * The internal limits that end a batch, a turn or a wait, with their values in production. They only decide how fast
 * the library is: every guarantee holds for any positive value. See {@link Tuning}.
 */
public enum Limit {
    /** After so many tasks of a node's loop, other work of its thread gets its turn, above all timers. */
    LOOP_BURST(256),
    /** After so many tasks, a group lets the other groups of its host have the thread. */
    GROUP_TURN_TASKS(64),
    /** Likewise after this time. */
    GROUP_TURN_TIME(Duration.ofNanos(500_000)),
    /** Work on a thread that may block is cut after this time, so that its first answers do not wait for its last. */
    TURN_TIME(Duration.ofMillis(20)),
    /** The most entries in a batch of a state machine that blocks; many, because its end can cost as much as many. */
    BLOCKING_BATCH_ENTRIES(1_024),
    /** After so many applied entries, the other tasks of the loop run. */
    APPLY_SLICE_ENTRIES(256),
    /** Likewise after this time. */
    APPLY_SLICE_TIME(Duration.ofMillis(1)),
    /** The most writes that share one sync of the log. */
    WRITES_PER_SYNC(4_096),
    /** So long after a sync, the storage records it. */
    SYNC_RECORD_DELAY(Duration.ofSeconds(1)),
    /** So much of the log stays in memory without a need, because after an election a peer may lack it. */
    RECENT_LOG_BYTES(128 * 1024),
    /** The most requests of peers that wait for a node's loop. */
    WAITING_PEER_REQUESTS(4_096),
    /** So many appends may be in flight on any link. More follow only if they are full, or if the link is long. */
    FREE_APPENDS(8),
    /** A new commit index waits so long for an append that carries it anyway. */
    COMMIT_DELAY(Duration.ofMillis(5)),
    /** So many forwarded requests leave at once, so that a few callers never wait for each other. */
    FREE_FORWARDS(8),
    /** A follower forwards so many commands together that their results take about so many bytes. */
    FORWARDED_RESULT_BYTES(256 * 1024),
    /** Results beyond this size are left out of the answer to a batch, and the follower fetches each of them alone. */
    FORWARDED_ANSWER_BYTES(4 << 20),
    /** The least time between paced batches. More of them would cost more processor time than they save in waiting. */
    BATCH_GAP(Duration.ofMillis(4)),
    /** The most reads that a state machine answers in one round. */
    READS_PER_ROUND(1_024),
    /** Each entry is copied whole for the disk and for each follower, so large writes go in parts of this size. */
    WRITES_PART_BYTES(120 << 10),
    /** A watcher that is far behind gets so many changes at a time, so that it does not hold up the loop. */
    WATCH_SLICE_CHANGES(32),
    /** A snapshot is written in slices of this size. */
    SNAPSHOT_SLICE_BYTES(256 * 1024),
    /** The results that all sessions keep; above it, the oldest are dropped. It must be the same on all replicas. */
    KEPT_RESULT_BYTES(64L * 1024 * 1024),
    /** How far a ticket may be ahead of the oldest one that its session needs; at most {@link Ticket#MAX_LAG}. */
    SESSION_WINDOW(Ticket.MAX_LAG),
    /** A remote client's first pause before it tries again. */
    FIRST_RETRY_PAUSE(Duration.ofMillis(10)),
    /** Likewise for a command, because members are not asked for a new leader before an election can be over. */
    COMMAND_RETRY_PAUSE(Duration.ofMillis(100)),
    /** So many waiting calls go on in one task, because other groups share the thread. */
    RELEASED_CALLS(256),
    /** The most expiries, timers or migrated rows in one entry, so that they do not keep commands waiting. */
    BACKGROUND_ROWS(1_000),
    /** The rows that the follower of a table reads at a time. */
    TABLE_PAGE_ROWS(1_000),
    /** With so many bytes of events in memory, a worker asks for no more. */
    WORKER_EVENT_BYTES(16 << 20),
    /**
     * The least window of a link. It is well below what a leader keeps in flight, so that on hosts the commands of one
     * group leave room for the entries of another. A huge value makes the windows fixed.
     */
    LEAST_WINDOW_BYTES(2 * 1024);

    private final long inProduction;

    Limit(long inProduction) {
        this.inProduction = inProduction;
    }

    Limit(Duration inProduction) {
        this(inProduction.toNanos());
    }

    /** A count, a number of bytes, or nanoseconds. */
    public long inProduction() {
        return inProduction;
    }
}
