package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;

/** A transport whose listener and connections many groups can share. A host starts it with a {@link HostHandler}. */
public interface HostTransport extends RaftTransport {
    /**
     * Returns a peer like {@link #peer(NodeId)}, which sends requests from the given replica to the same group on
     * another host. The result stays usable when the host's address changes. Its calls fail while no address is known.
     */
    RaftPeer peer(LocalNode replica, NodeId host);

    /**
     * Connects this host as a client of all groups, with the permissions of a member and the timeout and limits of its
     * settings. Usable after the start. Once the host has joined a cluster, its clients must not use a host of another
     * cluster.
     */
    GroupConnector connector(RaftSettings host);
}
