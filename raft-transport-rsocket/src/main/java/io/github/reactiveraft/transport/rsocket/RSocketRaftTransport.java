package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.spi.GroupConnector;
import io.github.reactiveraft.api.spi.HostTransport;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientConnections;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientSettings;
import io.github.reactiveraft.transport.rsocket.internal.client.SharedConnector;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoops;
import io.github.reactiveraft.transport.rsocket.internal.connection.ReconnectBackoff;
import io.github.reactiveraft.transport.rsocket.internal.server.RequestWarmUp;
import io.github.reactiveraft.transport.rsocket.internal.server.RunningTransport;
import io.github.reactiveraft.transport.rsocket.internal.server.TransportSettings;
import io.github.reactiveraft.transport.rsocket.internal.tls.ConnectionAuthorizer;
import io.github.reactiveraft.transport.rsocket.internal.tls.SecuritySettings;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpServer;

/**
 * The transport that connects the members of a cluster, and serves remote clients, with RSocket over TCP.
 *
 * <pre>{@code
 * RSocketRaftTransport.listening("10.0.0.1:7001").peer("n2", "10.0.0.2:7001").peer("n3", "10.0.0.3:7001")
 * }</pre>
 *
 * <p>Each method that sets something returns a new transport and leaves this one unchanged. Nothing is opened before
 * {@link #start} is subscribed to. Each peer has one connection, opened by the first call and shared by all. After a
 * failure there is a pause, in which calls to the peer fail at once. Requests larger than the limits of the
 * {@link LocalNode} fail before memory is allocated for them. A connection is closed if it sends more than any member
 * is allowed to.
 *
 * <p>RSocket accepts any number of requests, whether or not the peer keeps up: the caller must limit those in flight.
 * On an untrusted network, use {@link #tls}. Without it, anybody who reaches the port can pretend to be a member.
 */
public final class RSocketRaftTransport implements HostTransport {

    private final TransportSettings settings;
    private volatile boolean warmsUp;
    private final AtomicReference<Phase> phase = new AtomicReference<>(new Phase(false, null, null));

    /** Listens at most once. Keeps what is running, so that every stop can wait for its end. */
    private record Phase(
            boolean isStopped,
            @Nullable EventLoops loops,
            @Nullable RunningTransport running) {}

    private RSocketRaftTransport(TransportSettings settings) {
        this.settings = settings;
    }

    /**
     * Creates a transport that listens on an address.
     *
     * @param address {@code host:port}, an IPv6 address in brackets; port 0 takes a free one, see {@link #address}
     * @throws IllegalArgumentException if the address is not valid
     */
    public static RSocketRaftTransport listening(String address) {
        return new RSocketRaftTransport(TransportSettings.listening(Endpoint.toListenOn(address)));
    }

    /**
     * Adds the address of a member. Host names are resolved anew for each connection.
     *
     * @param id the member's name
     * @param address {@code host:port}, an IPv6 address in brackets
     * @throws IllegalArgumentException if one of them is not valid
     */
    public RSocketRaftTransport peer(String id, String address) {
        return peers(Map.of(NodeId.of(id), address));
    }

    /** Adds the addresses of members, as {@link #peer}. May include this node, so that all can share one map. */
    public RSocketRaftTransport peers(Map<NodeId, String> addresses) {
        Map<NodeId, Endpoint> endpoints = new TreeMap<>();
        addresses.forEach((id, address) -> endpoints.put(id, Endpoint.toReach(address)));
        return new RSocketRaftTransport(settings.withPeers(endpoints));
    }

    /**
     * Uses mutual TLS with members and clients, see {@code docs/operate/security.md}. The start fails with
     * {@link RaftException.Fatal} unless the files have a valid certificate of this node. Do not set up TLS in
     * {@link #server} or {@link #client} as well.
     */
    public RSocketRaftTransport tls(Tls files) {
        return with(settings.security()
                .withTls(Objects.requireNonNull(files, "files").source()));
    }

    /** Also accepts clients that present a token instead of a certificate; needs {@link #tls}. */
    public RSocketRaftTransport tokens(Authenticator authenticator) {
        return with(settings.security().withTokens(Objects.requireNonNull(authenticator, "authenticator")));
    }

    /**
     * Sets the authorizer that decides what clients may do; needs {@link #tls}. By default, every authenticated client
     * may read and write, and none has {@link Authorizer.Access#ADMIN}.
     */
    public RSocketRaftTransport authorizer(Authorizer authorizer) {
        return with(settings.security().withAuthorizer(Objects.requireNonNull(authorizer, "authorizer")));
    }

    /**
     * Keeps opening and accepting plaintext connections although {@link #tls} is set. This is the first step in
     * migrating a running cluster to TLS; {@link #unsafeAcceptPlain} is the second. Anybody who connects in plaintext
     * has all permissions, and can pose as a member.
     */
    public RSocketRaftTransport unsafeConnectPlain() {
        return with(settings.security().connectingPlain());
    }

    /**
     * Keeps accepting plaintext connections although {@link #tls} is set. This is the second step in migrating a
     * running cluster to TLS, after {@link #unsafeConnectPlain}. Anybody who connects in plaintext has all permissions,
     * and can pose as a member.
     */
    public RSocketRaftTransport unsafeAcceptPlain() {
        return with(settings.security().acceptingPlain());
    }

    private RSocketRaftTransport with(SecuritySettings security) {
        return new RSocketRaftTransport(settings.with(security));
    }

    /**
     * Returns a live view of the security status, such as the number of refusals and the certificate's expiry. Call it
     * on the same transport instance that you pass to the node, before or after the start.
     */
    public SecurityStatus security() {
        return new SecurityStatus(() -> Optional.ofNullable(Objects.requireNonNull(phase.get()).running)
                .map(RunningTransport::connectionAuthorizer));
    }

    @Override
    public Optional<String> problem() {
        return security().reloadFailure().map(why -> "keeps its former certificate and CAs. " + why);
    }

    @Override
    public List<X509Certificate> certificates() {
        return security().ownCertificates();
    }

    /** Customizes accepted connections; applied after the settings of this transport. */
    public RSocketRaftTransport server(UnaryOperator<TcpServer> customizer) {
        return new RSocketRaftTransport(settings.withServer(customizer));
    }

    /** Customizes outgoing connections; applied after the settings of this transport. */
    public RSocketRaftTransport client(UnaryOperator<TcpClient> customizer) {
        return new RSocketRaftTransport(settings.withClient(customizer));
    }

    /** The number of event loop threads, 1 to 64, default 1; raise it when TLS keeps one busy. */
    public RSocketRaftTransport workers(int count) {
        return new RSocketRaftTransport(settings.withWorkerCount(count));
    }

    /**
     * The timeout for opening a connection, including the name lookup: 10 ms to 60 s, default 1 s. With {@link #tls},
     * the handshakes get 5 s more.
     */
    public RSocketRaftTransport connectTimeout(Duration timeout) {
        return new RSocketRaftTransport(settings.withConnectTimeout(timeout));
    }

    /**
     * Sets the backoff between attempts to connect to an unreachable peer. The pause doubles after each failure. Raise
     * the values where connection attempts are costly.
     *
     * @param first the first pause: at least 1 ms, default 50 ms
     * @param longest the longest pause: at most 60 s, default 1 s
     */
    public RSocketRaftTransport reconnectBackoff(Duration first, Duration longest) {
        return new RSocketRaftTransport(settings.withBackoff(new ReconnectBackoff(first, longest)));
    }

    /**
     * Sets the maximum number of incoming connections, at least 1. Default: half of the file descriptors that the
     * process may still open when it starts, because the log and other members need some, too. At the limit, a new
     * connection replaces that of the client that has been idle for longest; members are never disconnected for that.
     */
    public RSocketRaftTransport connections(int most) {
        return new RSocketRaftTransport(settings.with(settings.serverLimits().withConnections(most)));
    }

    /**
     * Limits the bytes of requests and answers on all connections together: those that are partly received, wait to be
     * applied, or wait to be sent. Beyond that, a large request fails with {@link RaftException.Overloaded} before
     * memory is allocated for it. Default: an eighth of the heap, or of direct memory if that is smaller.
     */
    public RSocketRaftTransport memory(long bytes) {
        return new RSocketRaftTransport(settings.with(settings.serverLimits().withMemory(bytes)));
    }

    /**
     * Returns the scheduler of this transport's event loop, on which the node can run too, or null if there are several
     * {@link #workers}. If the transport was stopped before it ever listened, this call makes it possible to start it
     * again.
     *
     * @throws IllegalStateException if this transport is starting, or has listened before
     */
    @Override
    public @Nullable Scheduler lane(NodeId self) {
        renewIf(now -> now.running == null ? now.isStopped : now.running.hasNeverListened());
        EventLoops loops = loops(self);
        return settings.workerCount() == 1 ? loops.scheduler() : null;
    }

    private void renewIf(Predicate<Phase> hasFailed) {
        phase.updateAndGet(now -> hasFailed.test(now) ? new Phase(false, null, null) : now);
    }

    private EventLoops loops(NodeId self) {
        Phase now = Objects.requireNonNull(phase.get());
        EventLoops known = now.loops;
        if (now.isStopped || now.running != null) {
            throw usedBefore();
        }
        if (known != null) {
            return known;
        }
        EventLoops made = EventLoops.own("raft-rsocket-" + self, settings.workerCount());
        if (!phase.compareAndSet(now, new Phase(false, made, null))) {
            made.disposeLater().subscribe();
            throw usedBefore();
        }
        return made;
    }

    private static IllegalStateException usedBefore() {
        return new IllegalStateException(
                "This transport was started or stopped before: create a new one for each start");
    }

    @Override
    public Mono<Void> warmUp() {
        return RequestWarmUp.ONCE.doFirst(() -> warmsUp = true);
    }

    @Override
    public Mono<Void> start(LocalNode local, RequestHandler handler) {
        return Mono.defer(() -> {
            WireFormat.check(local);
            settings.security().check();
            renewIf(now -> now.running != null && now.running.hasNeverListened());
            EventLoops loops = loops(local.self().node());
            RunningTransport running = new RunningTransport(settings, loops, local, handler, warmsUp);
            Phase before = Objects.requireNonNull(phase.get());
            if (before.isStopped
                    || before.running != null
                    || !phase.compareAndSet(before, new Phase(false, loops, running))) {
                return Mono.error(usedBefore());
            }
            return running.open();
        });
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException before start
     */
    @Override
    public RaftPeer peer(NodeId id) {
        return running().peer(id);
    }

    @Override
    public RaftPeer peer(LocalNode replica, NodeId host) {
        return running().peer(replica, host);
    }

    @Override
    public GroupConnector connector(RaftSettings host) {
        RunningTransport running = running();
        ConnectionAuthorizer connectionAuthorizer = running.connectionAuthorizer();
        Endpoint own = running.listenAddress();
        String advertised = running.advertisedAddress();
        Endpoint seed = advertised.isEmpty() ? new Endpoint("localhost", own.port()) : Endpoint.toReach(advertised);
        ClientSettings client = ClientSettings.of(host.cluster())
                .with(new ClientBounds(
                        host.sessions().patience(),
                        host.limits().pendingCount(),
                        host.limits().pendingBytes(),
                        host.limits().entryBytes()))
                .withTcp(settings.client())
                .withSeeds(Stream.concat(Stream.of(seed), settings.peers().values().stream())
                        .distinct()
                        .toList());
        return new SharedConnector(
                client,
                ClientConnections.ofHost(
                        client,
                        connectionAuthorizer == null ? null : connectionAuthorizer.dialer(null),
                        running.clients()));
    }

    @Override
    public void locate(NodeId id, String address) {
        running().locate(id, Endpoint.toReach(address));
    }

    @Override
    public void prefer(NodeId id, String address) {
        running().prefer(id, Endpoint.toReach(address));
    }

    @Override
    public void forget(NodeId id) {
        running().forget(id);
    }

    @Override
    public boolean carriesMessages() {
        return true;
    }

    /**
     * Returns the address at which others can reach this node. That is the listen address, unless it is a wildcard such
     * as {@code 0.0.0.0}; then it is the address given for this node in {@link #peers}.
     */
    @Override
    public String advertisedAddress() {
        return running().advertisedAddress();
    }

    /** All members with an address, in the order of their names. */
    @Override
    public Set<NodeId> known() {
        return new TreeSet<>(settings.peers().keySet());
    }

    /** The address it listens on; with the actual port once {@link #start} has completed. */
    @Override
    public String address() {
        RunningTransport running = Objects.requireNonNull(phase.get()).running;
        return (running == null ? settings.listen() : running.listenAddress()).toString();
    }

    private RunningTransport running() {
        RunningTransport running = Objects.requireNonNull(phase.get()).running;
        if (running == null) {
            throw new IllegalStateException("This transport was not started: subscribe to start first");
        }
        return running;
    }

    @Override
    public Mono<Void> stop() {
        return Mono.defer(() -> {
            Phase last = phase.updateAndGet(p -> new Phase(true, p.loops, p.running));
            if (last.running != null) {
                return last.running.close();
            }
            return last.loops == null ? Mono.empty() : last.loops.disposeLater();
        });
    }
}
