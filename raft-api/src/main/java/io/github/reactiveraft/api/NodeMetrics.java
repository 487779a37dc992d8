package io.github.reactiveraft.api;

import java.time.Duration;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * A node that is being measured, until this is disposed; see {@link RaftNode#measure}. Its methods tell present values,
 * on any thread, and never block.
 */
public interface NodeMetrics extends Disposable {

    /** How many entries the leader has committed, as far as it has told this node, that are not applied here. */
    long applyLag();

    /**
     * The time since a majority answered this node as its leader, or since it heard a leader; at most since its start.
     */
    Duration quorumSilence();

    /** The entries that wait for this node's disk. */
    Backlog unwritten();

    /** The entries that this node has taken as the leader, while it was measured, and that wait for a majority. */
    Backlog uncommitted();

    /** The client sessions in this replica's state. */
    int sessionCount();

    /** The watches that this node serves. */
    int watcherCount();

    /** How many tasks keep failing in the background, such as taking snapshots. The diagnosis names them. */
    default int failingTaskCount() {
        return 0;
    }

    /**
     * Entries that wait.
     *
     * @param count how many they are
     * @param bytes their size in the log
     */
    record Backlog(long count, long bytes) {}

    /**
     * Is told what a node does. Called on several threads at once, among them the node's own: it must be quick and
     * never block. If it throws, that is logged, and it is not called any more.
     */
    interface Listener {

        /** A batch of commands took this long from entering the log of this node, which leads, to being committed. */
        default void appended(long nanos) {}

        /**
         * This node, which leads, takes a command that has a trace.
         *
         * @param outcome completes when the command is applied, or nobody waits for that any more; or fails as the
         *     command does
         */
        default void proposed(TraceContext trace, Mono<Void> outcome) {}

        /** A group of writes took this long to be written and synced. */
        default void synced(long nanos) {}

        /** The state machine took this long for a batch of entries, with handing over their results. */
        default void applied(long nanos) {}

        /** A read took this long to be answered. These are samples: one read is timed at a time. */
        default void read(long nanos) {}

        /** This node has begun a term as a candidate. */
        default void electionStarted() {}

        /** This node has sent a chunk of a snapshot to another member. */
        default void snapshotSent(long bytes) {}

        /** This node has received a whole snapshot. */
        default void snapshotReceived() {}

        /**
         * This node has turned a request away, because it is overloaded, knows no leader or does not lead. Each attempt
         * counts; reads that look for a leader together count once.
         */
        default void refused(RaftException reason) {}
    }
}
