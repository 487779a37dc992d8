package io.github.reactiveraft.api;

import java.util.Optional;

/**
 * A node's view of itself and its term. It shows only what is on the node's disk already.
 *
 * @param node whose status this is
 * @param role its role in this term
 * @param term the current term, from 0 (never had an election)
 * @param leader the leader of this term, as far as this node knows
 * @param lastIndex the last log index on disk, 0 for an empty log
 * @param commitIndex the highest index known to be committed
 * @param lastApplied the highest index applied to the state machine
 * @param storage whether it can write to its disk
 * @param problem why the node does not serve, or is not counted towards the quorum; empty if all is well.
 *     {@link RaftException.Closed} if it was closed, {@link RaftException.Fatal} if it had to stop,
 *     {@link RaftException.Unavailable} if it still runs. The message is human-readable
 */
public record RaftStatus(
        NodeId node,
        Role role,
        long term,
        Optional<NodeId> leader,
        long lastIndex,
        long commitIndex,
        long lastApplied,
        StorageHealth storage,
        Optional<RaftException> problem) {

    /** The status of a node that has no problem. */
    public RaftStatus(
            NodeId node,
            Role role,
            long term,
            Optional<NodeId> leader,
            long lastIndex,
            long commitIndex,
            long lastApplied,
            StorageHealth storage) {
        this(node, role, term, leader, lastIndex, commitIndex, lastApplied, storage, Optional.empty());
    }

    /** The status of a node that can write to its disk. */
    public RaftStatus(
            NodeId node,
            Role role,
            long term,
            Optional<NodeId> leader,
            long lastIndex,
            long commitIndex,
            long lastApplied) {
        this(node, role, term, leader, lastIndex, commitIndex, lastApplied, StorageHealth.OK);
    }

    /** Whether the node was closed or had to stop; {@link #problem} says why. */
    public boolean hasEnded() {
        return problem.filter(why -> why instanceof RaftException.Closed || why instanceof RaftException.Fatal)
                .isPresent();
    }
}
