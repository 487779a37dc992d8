/**
 * RSocket between the members of a cluster and to clients, over TCP or TLS. The entry points are
 * {@link io.github.reactiveraft.transport.rsocket.RSocketRaftTransport} for nodes,
 * {@link io.github.reactiveraft.transport.rsocket.RSocketRaftClient} for clients, and
 * {@link io.github.reactiveraft.transport.rsocket.RaftFrames} for simulators and tools. No RSocket type and no
 * reference-counted buffer leaves this module.
 */
@NullMarked
package io.github.reactiveraft.transport.rsocket;

import org.jspecify.annotations.NullMarked;
