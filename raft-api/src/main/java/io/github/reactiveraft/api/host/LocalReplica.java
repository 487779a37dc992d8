package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.RaftNode;

/** A replica that runs on this host. Later releases may add methods. */
public interface LocalReplica {
    /** Its group. */
    GroupId group();

    /** The name of its state machine. */
    String kind();

    /**
     * For status, diagnosis and meters. It ends when the replica moves away, so send calls through
     * {@link RaftHost#group}.
     */
    RaftNode<?, ?, ?> node();
}
