package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;

/**
 * Implement this interface in a bean to configure options that have no {@code raft.*} property. All such beans are
 * applied in their order, after the properties.
 */
public interface RaftCustomizer {

    /** Changes the settings of the node, and of the simulated nodes of a test slice. */
    default void settings(RaftSettings.Spec settings) {}

    /** Customizes the node's transport. The transport is immutable, so return the changed copy. */
    default RSocketRaftTransport transport(RSocketRaftTransport transport) {
        return transport;
    }

    /**
     * Customizes a host, for example to add kinds of groups, and returns the configuration to use. A test slice does
     * not call this.
     */
    default HostServer host(HostServer host) {
        return host;
    }

    /** Customizes a remote client. The configuration is immutable, so return the changed copy. */
    default <C, Q, R> RSocketRaftClient<C, Q, R> client(RSocketRaftClient<C, Q, R> client) {
        return client;
    }
}
