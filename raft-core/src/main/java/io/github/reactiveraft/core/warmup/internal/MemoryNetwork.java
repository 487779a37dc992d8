package io.github.reactiveraft.core.warmup.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import reactor.core.publisher.Mono;

/** Connects nodes by calling their handlers. For one thread. */
final class MemoryNetwork {

    private final SortedMap<NodeId, Listener> listeners = new TreeMap<>();

    private record Listener(Sender sender, RequestHandler handler) {}

    RaftTransport transport(NodeId self) {
        return new Transport(self);
    }

    ClientGateway clients(NodeId node) {
        return Objects.requireNonNull(listeners.get(node)).handler.clients();
    }

    /** Closes the connections of a node, as the end of its process does. */
    void disconnect(NodeId node) {
        Listener lost = listeners.remove(node);
        if (lost != null) {
            listeners.values().forEach(other -> other.handler.gone(lost.sender));
        }
    }

    private Mono<PeerReply> deliver(NodeId from, NodeId to, RaftRequest request) {
        Listener caller = listeners.get(from);
        Listener called = listeners.get(to);
        return caller == null || called == null
                ? Mono.error(new PeerException(to + " is not connected", false, null))
                : called.handler.handle(caller.sender, request).map(answer -> new PeerReply(called.sender, answer));
    }

    private final class Transport implements RaftTransport {

        private final NodeId self;
        private final SortedMap<NodeId, RaftPeer> peers = new TreeMap<>();

        Transport(NodeId self) {
            this.self = self;
        }

        @Override
        public Mono<Void> start(LocalNode local, RequestHandler handler) {
            return Mono.fromRunnable(() -> listeners.put(self, new Listener(local.self(), handler)));
        }

        @Override
        public String address() {
            return self.value();
        }

        @Override
        public RaftPeer peer(NodeId id) {
            return peers.computeIfAbsent(id, first -> new Peer(MemoryNetwork.this, self, id));
        }

        @Override
        public boolean carriesMessages() {
            return true;
        }

        @Override
        public Mono<Void> stop() {
            return Mono.fromRunnable(() -> disconnect(self));
        }
    }

    private record Peer(MemoryNetwork network, NodeId caller, NodeId id) implements RaftPeer {

        @Override
        public String address() {
            return id.value();
        }

        @Override
        public Mono<PeerReply> call(RaftRequest request) {
            return Mono.defer(() -> network.deliver(caller, id, request));
        }
    }
}
