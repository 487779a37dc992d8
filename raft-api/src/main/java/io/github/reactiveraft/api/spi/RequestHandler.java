package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import reactor.core.publisher.Mono;

/** Answers the requests that a transport receives for its node. */
@FunctionalInterface
public interface RequestHandler {

    /**
     * Answers a request that the transport has checked to be for this cluster, group and node. Called on any thread,
     * never blocks. The request's buffers then belong to the node. Always emits a value; the transport may cancel when
     * the connection of the caller has ended.
     */
    Mono<RaftResponse> handle(Sender from, RaftRequest request);

    /** Answers a message of {@link RaftPeer#send}, like {@link #handle}. */
    default Mono<RaftResponse> receive(Sender from, PeerMessage message) {
        return handle(from, message.toRequest());
    }

    /**
     * Reports the end of a connection over which a member sent requests. If the member's process has ended, this comes
     * long before an election timeout. But the member may also have a new connection already. Called on any thread,
     * never blocks.
     *
     * @param from the sender of the last request on that connection
     */
    default void gone(Sender from) {}

    /** The interface for clients in other processes, if the transport serves any. */
    default ClientGateway clients() {
        return ClientGateway.NONE;
    }
}
