package io.github.reactiveraft.api;

import java.time.Duration;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * The metrics of a node, from {@link RaftNode#measure}. Dispose this object to stop measuring. Its methods return
 * current values, can be called on any thread, and never block.
 */
public interface NodeMetrics extends Disposable {

    /** The number of entries that this node knows the leader to have committed, but has not applied yet. */
    long applyLag();

    /**
     * On a leader, the time since a majority last answered it; on any other node, the time since it last heard from a
     * leader. It is never longer than the time since the node started.
     */
    Duration quorumSilence();

    /** The entries that are waiting to be written to this node's disk. */
    Backlog unwritten();

    /** The entries that this node has accepted as the leader since measuring began, and that are not committed yet. */
    Backlog uncommitted();

    /** The number of client sessions in this replica's state. */
    int sessionCount();

    /** The number of watches that this node serves. */
    int watcherCount();

    /** How many tasks keep failing in the background, such as taking snapshots. The diagnosis names them. */
    default int failingTaskCount() {
        return 0;
    }

    /**
     * The size of a queue of log entries.
     *
     * @param count the number of entries
     * @param bytes their size in the log
     */
    record Backlog(long count, long bytes) {}

    /**
     * Receives a node's events and timings. It is called concurrently on several threads, including the node's event
     * loop, so it must be quick and never block. If it throws, the exception is logged, and the listener is not called
     * again.
     */
    interface Listener {

        /** Reports, on the leader, how long a batch of commands took from entering the log to being committed. */
        default void appended(long nanos) {}

        /**
         * Called on the leader when it accepts a command that carries a {@link TraceContext}.
         *
         * @param outcome completes when the command is applied or nobody waits for it any more, and fails if the
         *     command fails
         */
        default void proposed(TraceContext trace, Mono<Void> outcome) {}

        /** Reports how long it took to write a group of log writes and sync them to disk. */
        default void synced(long nanos) {}

        /** Reports how long it took to apply a batch of entries, including the delivery of their results. */
        default void applied(long nanos) {}

        /** Reports how long a read took. Reads are sampled: only one is timed at a time. */
        default void read(long nanos) {}

        /** Called when this node has started a new term as a candidate. */
        default void electionStarted() {}

        /** Called when this node has sent a chunk of a snapshot to another member. */
        default void snapshotSent(long bytes) {}

        /** Called when this node has received a whole snapshot. */
        default void snapshotReceived() {}

        /**
         * Called when this node has refused a request because it is overloaded, knows no leader or is not the leader.
         * It is called for each attempt, but only once for reads that look for a leader together.
         */
        default void refused(RaftException reason) {}
    }
}
