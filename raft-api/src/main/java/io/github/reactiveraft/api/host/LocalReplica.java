package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.RaftNode;

/** A replica that runs on this host. Later releases may add methods. */
public interface LocalReplica {
    /** The group that this replica belongs to. */
    GroupId group();

    /** The name under which the replica's state machine is registered on the host. */
    String kind();

    /**
     * The node that runs this replica, for its status, diagnosis and metrics. The node ends when the replica moves to
     * another host, so send commands and queries through {@link RaftHost#group}.
     */
    RaftNode<?, ?, ?> node();
}
