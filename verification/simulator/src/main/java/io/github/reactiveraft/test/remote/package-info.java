/**
 * Runs the production remote client, and the production server side of its connections, in virtual time. Both run on
 * Netty channels as they do in production, down to the bytes. Only the sockets and the event loops are simulated, and
 * there is no TLS. {@link io.github.reactiveraft.test.remote.RemoteClients} creates the clients.
 */
@NullMarked
package io.github.reactiveraft.test.remote;

import org.jspecify.annotations.NullMarked;
