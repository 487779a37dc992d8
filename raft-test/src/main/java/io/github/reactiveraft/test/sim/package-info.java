/**
 * The simulator beneath {@link io.github.reactiveraft.test.RaftCluster}, which runs a whole cluster on one thread in
 * virtual time. The nodes are the production code. Threads, clocks, randomness, network and disks are simulated. One
 * seed determines every random choice, so every failure can be repeated.
 *
 * <p>All messages take the same path. A request is a {@code SimCall}, made by a member ({@code PeerCall}) or by a
 * client ({@code ClientCall}). It takes a {@code SimCallTransport}, which delays, loses or duplicates messages:
 * {@code PacketTransport}, or for members also a {@code SimConnection}. Both send over {@code SimLink}s.
 * {@code MessageFraming} encodes the messages of members and may damage them. A client that brings its own wire
 * protocol sends bytes over a {@link io.github.reactiveraft.test.sim.SimSocket} instead.
 */
@NullMarked
package io.github.reactiveraft.test.sim;

import org.jspecify.annotations.NullMarked;
