package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;

/** Observes every message between members, both when it is sent and when it arrives. */
public interface NetworkObserver {

    /** A request leaves a member. */
    default void onRequest(NodeId from, NodeId to, RaftRequest request) {}

    /**
     * A reply leaves a member.
     *
     * @param from who answers
     * @param to who asked
     * @param request what was asked
     * @param response the answer
     */
    default void onReply(NodeId from, NodeId to, RaftRequest request, RaftResponse response) {}

    /** A request arrives at a member that runs. */
    default void onRequestArrived(NodeId from, NodeId to, RaftRequest request) {}

    /** A reply arrives at the member that asked. The parameters are those of {@link #onReply}. */
    default void onReplyArrived(NodeId from, NodeId to, RaftRequest request, RaftResponse response) {}
}
