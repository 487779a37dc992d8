package io.github.reactiveraft.test.identity;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import reactor.core.publisher.Mono;

/** Has only the methods of release 0.1, and passes them on to another transport. Subclasses change some of that. */
abstract class ForwardingTransport implements RaftTransport {
    private final RaftTransport transport;

    ForwardingTransport(RaftTransport transport) {
        this.transport = transport;
    }

    Mono<PeerReply> call(RaftPeer peer, RaftRequest request) {
        return peer.call(request);
    }

    Mono<RaftResponse> handle(RequestHandler handler, Sender from, RaftRequest request) {
        return handler.handle(from, request);
    }

    String addressOf(RaftPeer peer) {
        return peer.address();
    }

    @Override
    public Mono<Void> start(LocalNode local, RequestHandler handler) {
        return transport.start(local, (from, request) -> handle(handler, from, request));
    }

    @Override
    public String address() {
        return transport.address();
    }

    @Override
    public RaftPeer peer(NodeId id) {
        RaftPeer peer = transport.peer(id);
        return new RaftPeer() {
            @Override
            public NodeId id() {
                return id;
            }

            @Override
            public String address() {
                return addressOf(peer);
            }

            @Override
            public Mono<PeerReply> call(RaftRequest request) {
                return Mono.defer(() -> ForwardingTransport.this.call(peer, request));
            }
        };
    }

    @Override
    public Mono<Void> stop() {
        return transport.stop();
    }
}
