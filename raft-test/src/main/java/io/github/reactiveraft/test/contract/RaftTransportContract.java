package io.github.reactiveraft.test.contract;

import io.github.reactiveraft.api.spi.RaftTransport;

/**
 * The tests that every {@link RaftTransport} has to pass. To use it, implement this interface in a test class, and
 * provide {@link #transport} and {@link #freeAddress}. The tests run in real time, on the network of these addresses.
 * They wait at most 30 s for anything.
 */
public interface RaftTransportContract extends TransportMessagesContract, TransportLifecycleContract {}
