package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.core.runtime.internal.peer.PeerFacts;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of another member.
 *
 * @param id the member's name
 * @param address where this node looks for it
 * @param wasMet whether this node, perhaps before its restart, has ever met it
 * @param objection why this node does not count it, though it answers; null if it does
 * @param contact what the latest requests have shown
 */
record MemberFacts(
        NodeId id,
        String address,
        boolean wasMet,
        @Nullable Refused objection,
        PeerFacts contact,
        Connection connection) {

    /** What is known about the two connections between a leader and its follower. */
    enum Connection {
        NOT_BROKEN,
        /** The member leads, and this node cannot call it. */
        OUTGOING_BROKEN,
        /** This node leads, and the member cannot call it. */
        INCOMING_BROKEN
    }
}
