package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.GroupConnector;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.api.spi.HostTransport;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.test.sim.NetworkModel.Carriage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** A process' end of the simulated network. */
final class SimTransport implements HostTransport {

    private final SimNetwork network;
    private final SimProcess process;
    private final NodeId node;
    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
    /** Where this process has heard that nodes are. */
    private final Set<String> addresses = new LinkedHashSet<>();

    private final Set<PeerCall> made = new LinkedHashSet<>();
    private final Set<SimCall> served = new LinkedHashSet<>();
    private final Set<SimConnection> accepted = new LinkedHashSet<>();
    private final Set<SimSocket> sockets = new LinkedHashSet<>();

    private @Nullable LocalNode local;
    private @Nullable RequestHandler handler;
    private boolean isStopped;

    SimTransport(SimNetwork network, SimProcess process, NodeId node) {
        this.network = network;
        this.process = process;
        this.node = node;
        process.onKill(this::close);
    }

    @Override
    public Mono<Void> start(LocalNode localNode, RequestHandler requestHandler) {
        SimLink home = network.link(node, node);
        return Mono.create(sink -> home.after(home.latency(), () -> {
            if (!process.isAlive()) {
                return;
            }
            if (isStopped || !network.open(node, this)) {
                sink.error(new IllegalStateException(
                        isStopped
                                ? node + " was stopped: use a new transport"
                                : node + " runs already: stop it first"));
                return;
            }
            local = localNode;
            handler = requestHandler;
            sink.success();
        }));
    }

    @Override
    public String address() {
        return network.address(node);
    }

    @Override
    public String advertisedAddress() {
        return address();
    }

    @Override
    public void locate(NodeId id, String address) {
        addresses.add(address);
    }

    /** The latest address of a node that this process knows. */
    private String addressOf(NodeId id) {
        String address = network.address(id);
        return addresses.contains(address) ? address : SimNetwork.firstAddress(id);
    }

    /** The listening transport of a node, or null if nobody listens where this process looks for it. */
    @Nullable
    SimTransport server(NodeId id) {
        return addressOf(id).equals(network.address(id)) ? network.server(id) : null;
    }

    @Override
    public boolean carriesMessages() {
        return true;
    }

    @Override
    public RaftPeer peer(NodeId id) {
        if (!network.hasNode(id)) {
            throw new IllegalArgumentException("The network has no node " + id);
        }
        return peers.computeIfAbsent(id, Peer::new);
    }

    @Override
    public RaftPeer peer(LocalNode replica, NodeId host) {
        return new ReplicaPeer(this, replica, host);
    }

    @Override
    public GroupConnector connector(RaftSettings settings) {
        GroupConnector connector = new SimConnector(network, node);
        process.onKill(() -> connector.close().subscribe(none -> {}, network.simulation()::fail));
        return connector;
    }

    @Override
    public Mono<Void> stop() {
        return Mono.fromRunnable(this::close);
    }

    SimNetwork network() {
        return network;
    }

    NodeId node() {
        return node;
    }

    boolean isOpen() {
        return local != null && !isStopped;
    }

    boolean isPaused() {
        return process.isPaused();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Who speaks through this transport; only once it is started. */
    LocalNode local() {
        return Objects.requireNonNull(local, "not started");
    }

    /** Who gets the requests for a group. If no such replica runs here, the node itself does, and refuses them. */
    HostHandler.Route replica(String group) {
        HostHandler.Route hosted =
                handler instanceof HostHandler host && !group.equals(local().group()) ? host.route(group) : null;
        return hosted == null ? new OwnRoute(local(), Objects.requireNonNull(handler, "not started")) : hosted;
    }

    /** What carries the next call to a node. All groups share it. */
    SimCallTransport routeTo(NodeId id) {
        return peers.computeIfAbsent(id, Peer::new).route();
    }

    private boolean usesConnections() {
        return network.model().carriage() == Carriage.CONNECTIONS;
    }

    private Mono<PeerReply> call(Supplier<LocalNode> from, NodeId to, RaftRequest request, boolean isMessage) {
        return Mono.create(sink -> {
            if (isOpen()) {
                new PeerCall(this, from.get(), to, request, isMessage, sink).start();
            } else {
                sink.error(new PeerException(node + " is not started, or stopped", false, null));
            }
        });
    }

    /** A connection has ended over which a node sent requests. */
    void gone(Sender from) {
        if (handler != null && isOpen()) {
            handler.gone(from);
        }
    }

    /** The node's gateway for clients in other processes. */
    ClientGateway clients() {
        return Objects.requireNonNull(handler, "not started").clients();
    }

    /** The same for a group of a host; a single node ignores the name. */
    ClientGateway clients(String group) {
        return handler instanceof HostHandler host && !group.equals(local().group()) ? host.clients(group) : clients();
    }

    /** Breaks the connection to a node, if there is one. */
    void reset(NodeId id) {
        Peer peer = peers.get(id);
        if (peer != null && peer.connection != null) {
            peer.connection.reset();
        }
    }

    void onMade(PeerCall call) {
        made.add(call);
    }

    void onEnded(PeerCall call) {
        made.remove(call);
    }

    void onServed(SimCall call) {
        served.add(call);
    }

    void onForgotten(SimCall call) {
        served.remove(call);
    }

    void onAccepted(SimConnection connection) {
        accepted.add(connection);
    }

    void onDropped(SimConnection connection) {
        accepted.remove(connection);
    }

    /** Takes the node's end of a client's connection, and returns what a server needs to know of this process. */
    SimSocket.Server onAccepted(SimSocket socket) {
        sockets.removeIf(SimSocket::isEnded);
        sockets.add(socket);
        return new SocketServer(this, local(), Objects.requireNonNull(handler, "not started"));
    }

    /** Breaks the connections that a client has opened to this process. */
    void resetSocketsOf(NodeId client) {
        sockets.stream().filter(socket -> socket.client().equals(client)).forEach(SimSocket::reset);
    }

    /** Stopped or killed: who waits for an answer from here will get none, nor will anybody here. */
    private void close() {
        if (isStopped) {
            return;
        }
        isStopped = true;
        network.close(node, this);
        List.copyOf(served).forEach(SimCall::onCalleeGone);
        List.copyOf(accepted).forEach(SimConnection::onCalleeGone);
        List.copyOf(sockets).forEach(SimSocket::close);
        peers.values().forEach(Peer::close);
        List.copyOf(made).forEach(call -> call.fail(node + " is stopped", true));
    }

    private record OwnRoute(LocalNode local, RequestHandler handler) implements HostHandler.Route {}

    private record SocketServer(SimTransport transport, LocalNode local, RequestHandler handler)
            implements SimSocket.Server {
        @Override
        public String addressOf(NodeId node) {
            return transport.addressOf(node);
        }

        @Override
        public Scheduler loop() {
            return transport.process.loop();
        }

        @Override
        public void onKill(Runnable listener) {
            transport.process.onKill(listener);
        }
    }

    private record ReplicaPeer(SimTransport host, LocalNode replica, NodeId id) implements RaftPeer {
        @Override
        public String address() {
            return host.addressOf(id);
        }

        @Override
        public Mono<PeerReply> call(RaftRequest request) {
            return host.call(() -> replica, id, request, false);
        }

        @Override
        public Mono<PeerReply> send(PeerMessage message) {
            return host.call(() -> replica, id, message.toRequest(), true);
        }

        @Override
        public boolean isReliable() {
            return host.usesConnections();
        }
    }

    private final class Peer implements RaftPeer {
        private final NodeId id;
        private @Nullable SimConnection connection;

        Peer(NodeId id) {
            this.id = id;
        }

        @Override
        public NodeId id() {
            return id;
        }

        @Override
        public String address() {
            return addressOf(id);
        }

        @Override
        public Mono<PeerReply> call(RaftRequest request) {
            return SimTransport.this.call(SimTransport.this::local, id, request, false);
        }

        @Override
        public Mono<PeerReply> send(PeerMessage message) {
            return SimTransport.this.call(SimTransport.this::local, id, message.toRequest(), true);
        }

        @Override
        public boolean isReliable() {
            return usesConnections();
        }

        private SimCallTransport route() {
            return usesConnections() ? connection() : network.packets();
        }

        /** The connection to the peer, a new one if there is none of any use. */
        private SimConnection connection() {
            SimConnection current = connection;
            if (current == null || current.isClosed()) {
                current = new SimConnection(network, local().self(), id, () -> server(id));
                connection = current;
                current.open();
            }
            return current;
        }

        void close() {
            if (connection != null) {
                connection.onCallerGone();
            }
        }
    }
}
