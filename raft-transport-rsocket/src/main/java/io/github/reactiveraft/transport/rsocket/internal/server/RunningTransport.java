package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.transport.rsocket.internal.connection.Connector;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoops;
import io.github.reactiveraft.transport.rsocket.internal.connection.LibraryVersions;
import io.github.reactiveraft.transport.rsocket.internal.connection.MonotonicClock;
import io.github.reactiveraft.transport.rsocket.internal.connection.OpenChannels;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeakWarmUp;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.tls.ConnectionAuthorizer;
import io.github.reactiveraft.transport.rsocket.internal.tls.KeySource;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.DisposableServer;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpServer;

/** The open resources of a started transport: event loops, listener and connections. */
public final class RunningTransport {

    /** The metadata type in a member's setup frame distinguishes it from a client; members send no metadata. */
    public static final String MEMBER_MIME = WireFormat.MEMBER_MIME;

    private final TransportSettings settings;
    private final LocalNode local;
    private final RequestHandler handler;
    private final boolean warmsUp;
    private final EventLoops loops;
    private final Connector connector;
    /** Null without TLS. */
    private final @Nullable ConnectionAuthorizer connectionAuthorizer;

    private final OpenChannels channels = new OpenChannels();
    private final AcceptedConnections acceptedConnections;
    private final ConnectionAcceptor acceptor;
    private final Map<NodeId, RSocketPeer> peers = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable DisposableServer> listener = new AtomicReference<>();
    private final Sinks.Empty<Void> stopping = Sinks.empty();
    private final Mono<Void> closed = Mono.defer(this::closeAll).cache();
    private volatile boolean isClosed;

    public RunningTransport(
            TransportSettings settings, EventLoops loops, LocalNode local, RequestHandler handler, boolean warmsUp) {
        this.warmsUp = warmsUp;
        this.settings = settings;
        this.local = local;
        this.handler = handler;
        this.loops = loops;
        KeySource tls = settings.security().tls();
        this.connectionAuthorizer = tls == null ? null : new ConnectionAuthorizer(tls, settings.security(), local);
        this.acceptedConnections =
                new AcceptedConnections(settings.serverLimits().connections());
        this.acceptor = new ConnectionAcceptor(
                local, handler, this::addressOf, settings.serverLimits().budget(), MonotonicClock::nanos);
        // With TLS, TCP gets a timeout of its own, so that the time for handshakes does not hide a dead machine.
        UnaryOperator<TcpClient> tcp = connectionAuthorizer == null
                ? settings.client()
                : Connector.withTcpTimeout(settings.connectTimeout(), settings.client());
        this.connector = new Connector(loops, channels, tcp, WireFormat.PAYLOAD_BYTES, WireFormat.fragmentBytes(local));
    }

    /** Starts to listen; if that fails, closes everything and says why. */
    public Mono<Void> open() {
        Mono<Void> secured = connectionAuthorizer == null ? Mono.empty() : connectionAuthorizer.start();
        return secured.then(Mono.defer(() -> LibraryVersions.linked(this::listen)))
                .doOnNext(listener::set)
                .takeUntilOther(stopping.asMono())
                .switchIfEmpty(
                        Mono.error(() -> new RaftException.Closed(local.self().node())))
                .then()
                .onErrorResume(error -> close().then(Mono.error(() -> listenFailure(error))));
    }

    private Mono<DisposableServer> listen() {
        TcpServer tcp = settings.server()
                .apply(TcpServer.create()
                        .runOn(loops.resources())
                        .host(settings.listen().host())
                        .port(settings.listen().port())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.ALLOCATOR, WireFormat.BUFFERS)
                        .childOption(ChannelOption.TCP_NODELAY, true))
                .doOnChannelInit((observer, channel, remote) -> {
                    channels.add(channel);
                    acceptedConnections.add(channel, () -> {
                        if (connectionAuthorizer != null) {
                            connectionAuthorizer.guard(channel);
                        }
                    });
                });
        return tcp.doOnConnection(connection -> acceptor.accept(
                        connection, connectionAuthorizer, () -> acceptedConnections.markMember(connection.channel())))
                .doOnBound(bound -> bound.channel().pipeline().addFirst(acceptedConnections.acceptFailureHandler()))
                .bind()
                .cast(DisposableServer.class);
    }

    @Nullable
    public ConnectionAuthorizer connectionAuthorizer() {
        return connectionAuthorizer;
    }

    /** On a host, this is the gateway of the catalog. */
    public ClientGateway clients() {
        return handler.clients();
    }

    /** The address of a member, or of this node; empty if it is unknown. */
    private String addressOf(NodeId id) {
        RSocketPeer peer = peers.get(id);
        Endpoint endpoint = peer == null ? settings.peers().get(id) : peer.endpoint();
        if (endpoint == null && id.equals(local.self().node())) {
            endpoint = listenAddress();
        }
        return endpoint == null || endpoint.isWildcard() ? "" : endpoint.toString();
    }

    /** Where it listens; if that is no address to connect to, the one that the settings name. Empty if unknown. */
    public String advertisedAddress() {
        Endpoint own = listenAddress();
        Endpoint endpoint = own.isWildcard() ? settings.peers().get(local.self().node()) : own;
        return endpoint == null || endpoint.isWildcard() ? "" : endpoint.toString();
    }

    private RaftException listenFailure(Throwable error) {
        if (error instanceof RaftException known) {
            return known;
        }
        Throwable cause = error.getCause() == null ? error : error.getCause();
        if (error instanceof LinkageError || cause instanceof LinkageError) {
            return LibraryVersions.mismatch((error instanceof LinkageError ? error : cause).toString(), error);
        }
        return new RaftException.Fatal(
                "Cannot listen on " + settings.listen() + ": " + cause.getMessage()
                        + ". Free the port, or listen on another address",
                error);
    }

    public RaftPeer peer(NodeId id) {
        return peers.computeIfAbsent(id, unknown -> {
            Endpoint endpoint = settings.peers().get(id);
            if (endpoint == null) {
                SortedSet<NodeId> known = new TreeSet<>(settings.peers().keySet());
                known.addAll(peers.keySet());
                throw new IllegalArgumentException("No address is known for " + id + ", only for " + known);
            }
            return newPeer(id, endpoint);
        });
    }

    public RaftPeer peer(LocalNode replica, NodeId host) {
        return new ReplicaPeer(replica, host, peers::get);
    }

    /** Adds an address to those of a node. */
    public void locate(NodeId id, Endpoint endpoint) {
        peers.computeIfAbsent(id, unknown -> newPeer(id, settings.peers().getOrDefault(id, endpoint)))
                .locate(endpoint);
    }

    /** Connects to a node anew, at this address first. */
    public void prefer(NodeId id, Endpoint endpoint) {
        peers.computeIfAbsent(id, unknown -> newPeer(id, settings.peers().getOrDefault(id, endpoint)))
                .prefer(endpoint);
    }

    public void forget(NodeId id) {
        RSocketPeer forgotten = peers.remove(id);
        if (forgotten != null) {
            forgotten.disconnect();
        }
    }

    private RSocketPeer newPeer(NodeId id, Endpoint first) {
        long seed = local.self().incarnation().drawn() * 31 + id.value().hashCode();
        TlsDialer dialer = connectionAuthorizer == null ? null : connectionAuthorizer.dialer(id);
        return new RSocketPeer(
                id,
                local,
                dialer != null,
                new PeerAddresses(
                        first,
                        endpoint -> new PeerLink(
                                id + " at " + endpoint,
                                connector.connect(endpoint, MEMBER_MIME, dialer, false),
                                loops.first(),
                                settings.connectTimeout()
                                        .plus(dialer == null ? Duration.ZERO : Connector.HANDSHAKE_TIMEOUT),
                                settings.backoff(),
                                seed)),
                new PeakWarmUp(loops.scheduler(), warmsUp));
    }

    /** The listening address, with the actual port once that is known. */
    public Endpoint listenAddress() {
        DisposableServer channel = listener.get();
        return channel == null ? settings.listen() : settings.listen().withPort(channel.port());
    }

    /** Whether it was closed before it could listen, so that nobody can have used it. */
    public boolean hasNeverListened() {
        return isClosed && listener.get() == null;
    }

    /** Closes everything once; all subscribers share the result. */
    public Mono<Void> close() {
        return closed;
    }

    private Mono<Void> closeAll() {
        isClosed = true;
        stopping.tryEmitEmpty();
        if (connectionAuthorizer != null) {
            connectionAuthorizer.watch().close();
        }
        Mono<Void> listenerClosed = Mono.defer(() -> {
            DisposableServer channel = listener.get();
            if (channel == null) {
                return Mono.empty();
            }
            channel.dispose();
            return channel.onDispose().onErrorComplete();
        });
        return listenerClosed
                .then(Mono.fromRunnable(() -> peers.values().forEach(RSocketPeer::close)))
                .then(channels.close())
                .then(loops.disposeLater())
                .onErrorComplete();
    }
}
