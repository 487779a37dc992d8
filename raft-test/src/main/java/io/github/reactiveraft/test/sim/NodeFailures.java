package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;

/** A listener for nodes that fail to start or stop by themselves. */
@FunctionalInterface
public interface NodeFailures {

    /**
     * Called when a node has stopped by itself or could not start. Its process does nothing afterwards. The call is
     * made synchronously, in the middle of the node's work.
     *
     * @param isStart whether the node failed before it had finished starting
     */
    void onFailure(NodeId node, boolean isStart, Throwable cause);
}
