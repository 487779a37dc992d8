package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;

/** A transport whose listener and connections many groups can share. A host starts it with a {@link HostHandler}. */
public interface HostTransport extends RaftTransport {
    /**
     * Like {@link #peer(NodeId)}, but the requests come from this replica, and are for its group. The result stays
     * usable when the host's address changes. Its calls fail while no address is known.
     */
    RaftPeer peer(LocalNode replica, NodeId host);

    /**
     * Connects this host as a client of all groups, with the rights of a member and the timeout and limits of its
     * settings. Usable after the start. Once the host has joined a cluster, its clients must use no host of another
     * one.
     */
    GroupConnector connector(RaftSettings host);
}
