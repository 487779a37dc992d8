package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import reactor.core.publisher.Mono;

/** Stops and starts the nodes of this process one by one. Called on any thread; signals on any thread. */
public interface NodeSwitches {

    /** The state of a node. */
    enum Position {
        /** It runs. */
        RUNNING,
        /** It hands over leadership, answers its requests and closes its files. */
        STOPPING,
        /** It does not run. */
        STOPPED,
        /** It reads its directory. */
        STARTING
    }

    /** The node cannot be stopped or started now; nothing was changed. */
    final class Refused extends RuntimeException {

        private final boolean known;

        /** @param isKnown whether a node of that name exists */
        public Refused(String message, boolean isKnown) {
            // No stack trace, because the caller made the mistake.
            super(message, null, false, false);
            this.known = isKnown;
        }

        /** Whether a node of that name exists. */
        public boolean isKnown() {
            return known;
        }
    }

    /** The state of every node, in order. */
    SortedMap<NodeId, Position> positions();

    /** The status of every node, in order; empty for one that does not run. */
    List<MemberStatus> statuses();

    /** The leader, or else any node that runs, to ask for what concerns the whole cluster; empty if none runs. */
    default Optional<RaftNode<?, ?, ?>> node() {
        return Optional.empty();
    }

    /** What is wrong with the cluster, as its leader sees it, or else a node without one; empty if none runs. */
    default Optional<Diagnosis> diagnosis() {
        return node().map(RaftNode::diagnosis);
    }

    /**
     * Stops a node; a leader hands over first. Continues even if the subscription is cancelled.
     *
     * @return completes once it has stopped; or {@link Refused}
     */
    Mono<Void> stop(NodeId node);

    /**
     * Starts a stopped node from its directory. Continues even if the subscription is cancelled.
     *
     * @return completes once it runs; or {@link Refused}; or fails with the error of the start, and the node stays
     *     stopped
     */
    Mono<Void> start(NodeId node);
}
