package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;

/** A bean that sets what has no property. All such beans are applied in their order, after the properties. */
public interface RaftCustomizer {

    /** Changes the settings of the node, and of the simulated nodes of a test slice. */
    default void settings(RaftSettings.Spec settings) {}

    /** Returns the transport for the node. */
    default RSocketRaftTransport transport(RSocketRaftTransport transport) {
        return transport;
    }

    /** Returns the configuration for a host, as with further kinds of groups. A test slice does not call this. */
    default HostServer host(HostServer host) {
        return host;
    }

    /** Returns the configuration for a remote client. */
    default <C, Q, R> RSocketRaftClient<C, Q, R> client(RSocketRaftClient<C, Q, R> client) {
        return client;
    }
}
