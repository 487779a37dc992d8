package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.internal.connection.Connector;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoops;
import io.github.reactiveraft.transport.rsocket.internal.connection.HostResolver;
import io.github.reactiveraft.transport.rsocket.internal.connection.OpenChannels;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeakWarmUp;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.RSocketErrorException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.netty.tcp.TcpClient;

/** A client's connections, one to each node. The clients of several groups may share them. For any thread. */
public final class ClientConnections {
    private static final int FRAGMENT_BYTES = WireFormat.MAX_FRAGMENT_BYTES;
    private static final int PAYLOAD_BYTES = RaftLimits.MOST_ENTRY_BYTES + 64 * 1024;
    private static final int SMALL_REQUEST_BYTES = 4 * 1024;

    /** For opening a connection, with the wait in the {@link StartQueue}. */
    private static final Duration LONGEST_CONNECT = Duration.ofMinutes(10);

    /** A node keeps a connection waiting for 20 s at most. A plain one that stays silent lasts this long too. */
    private static final Duration HANDSHAKE_TIMEOUT_WITH_WAIT = Duration.ofSeconds(30);

    /** Once the client is served, a node that has not answered for so long may keep the client waiting. */
    private static final Duration LONGEST_WAIT_WHEN_SERVED = Duration.ofSeconds(1);

    private final ClientSettings settings;

    /** Null unless the client belongs to a host. */
    private final @Nullable SameClusterCheck hostCheck;

    private final EventLoops loops;
    private final Function<String, Mono<List<InetAddress>>> lookup;
    private final PeakWarmUp warmUp;
    private final OpenChannels channels = new OpenChannels();
    private final Map<Endpoint, PeerLink> links = new ConcurrentHashMap<>();
    private final AtomicInteger busyGroupCount = new AtomicInteger();
    private final Connector connector;
    private final @Nullable TlsDialer dialer;
    private final Sinks.One<Boolean> started = Sinks.one();
    private final Sinks.Empty<Void> served = Sinks.empty();
    private final Sinks.Many<StartQueue.EarlyEnd> earlyEnds =
            Sinks.many().multicast().directBestEffort();
    private final Mono<Void> admission;
    private final Disposable subscription;
    private volatile boolean isServed;
    private volatile boolean isClosed;

    /** What a client gets from the process that it runs in. */
    private record Environment(EventLoops loops, StartQueue starts, Function<String, Mono<List<InetAddress>>> lookup) {

        static Environment shared() {
            return new Environment(EventLoops.shared(), StartQueue.SHARED, HostResolver::addressesOf);
        }
    }

    private ClientConnections(
            ClientSettings settings,
            @Nullable TlsDialer dialer,
            @Nullable SameClusterCheck hostCheck,
            Environment environment) {
        this.settings = settings;
        this.loops = environment.loops();
        this.lookup = environment.lookup();
        this.warmUp = new PeakWarmUp(loops.scheduler(), true);
        this.dialer = dialer;
        this.hostCheck = hostCheck;
        UnaryOperator<TcpClient> tcp =
                dialer == null ? settings.tcp() : Connector.withTcpTimeout(settings.connectTimeout(), settings.tcp());
        this.connector = new Connector(loops, channels, tcp, PAYLOAD_BYTES, FRAGMENT_BYTES);
        this.admission = environment.starts().admission(settings.seeds(), started.asMono(), earlyEnds(), timers());
        this.subscription = leaveWaitingRooms().subscribe();
    }

    /** Plain connections if the dialer is null. Its watch is closed with them. */
    public static ClientConnections of(ClientSettings settings, @Nullable TlsDialer dialer) {
        return new ClientConnections(settings, dialer, null, Environment.shared());
    }

    /** Plain connections on these loops, for a client that shares nothing with others and looks up no seed's name. */
    public static ClientConnections isolated(ClientSettings settings, EventLoops loops) {
        return new ClientConnections(
                settings, null, null, new Environment(loops, new StartQueue(), host -> Mono.empty()));
    }

    /** For a host as a client of the others. The dialer belongs to its transport. */
    public static ClientConnections ofHost(ClientSettings settings, @Nullable TlsDialer dialer, ClientGateway catalog) {
        return new ClientConnections(
                settings,
                dialer,
                new SameClusterCheck(catalog, ClientRequest.prefix(settings.cluster(), HostAdmin.CATALOG_GROUP)),
                Environment.shared());
    }

    Scheduler timers() {
        return loops.scheduler();
    }

    Mono<List<InetAddress>> addressesOf(String host) {
        return lookup.apply(host);
    }

    /** The number of groups that have commands in flight, which their {@link RequestBatcher}s keep. */
    AtomicInteger busyGroupCount() {
        return busyGroupCount;
    }

    Mono<PeerLink.Open> connection(Endpoint target) {
        return Mono.defer(() -> {
            PeerLink link = links.computeIfAbsent(target, this::newLink);
            if (isClosed) {
                link.close();
            }
            return link.connection()
                    .onErrorResume(failure -> isClosed || link.equals(links.get(target))
                            ? Mono.error(failure)
                            // The link was replaced while it waited, and nothing has been sent yet.
                            : connection(target));
        });
    }

    boolean hasFailed(Endpoint node) {
        PeerLink link = links.get(node);
        return link != null && link.failures() > 0;
    }

    boolean isWorking(Endpoint node) {
        PeerLink link = links.get(node);
        return link != null && link.failures() < 0;
    }

    /** The nodes to which a connection works. */
    List<Endpoint> working() {
        return links.keySet().stream().filter(this::isWorking).toList();
    }

    /** A client that may hold locks must not be waiting at the leader, nor at the next one. */
    private Mono<Void> leaveWaitingRooms() {
        return served.asMono()
                .thenMany(Flux.defer(() -> Flux.fromIterable(List.copyOf(links.entrySet()))))
                .filter(link -> link.getValue().awaitsFirstAnswer())
                .flatMap(link -> askForAnyAnswer(link.getValue().connection())
                        .takeUntilOther(Mono.delay(LONGEST_WAIT_WHEN_SERVED, timers()))
                        .thenReturn(link))
                .filter(link -> link.getValue().awaitsFirstAnswer() && links.remove(link.getKey(), link.getValue()))
                .doOnNext(link -> link.getValue().disconnect())
                .then();
    }

    /** Lets a connection that has brought no answer yet prove that it works. */
    Mono<Void> askForAnyAnswer(Endpoint node) {
        return isWorking(node) ? Mono.empty() : askForAnyAnswer(connection(node));
    }

    /**
     * Sends a request. If it is large and the connection has brought no answer yet, a small probe goes first. On a slow
     * link, a later probe would wait behind the request, so the member would seem silent, and the request be repeated.
     */
    Mono<Payload> send(PeerLink.Open open, Payload request) {
        if (!open.hasAnswered() && request.data().readableBytes() > SMALL_REQUEST_BYTES) {
            askForAnyAnswer(Mono.just(open)).subscribe();
        }
        return open.socket().requestResponse(request);
    }

    /** The link's own request may be a slow one, such as for a snapshot, and must not be cut off for that. */
    private Mono<Void> askForAnyAnswer(Mono<PeerLink.Open> connection) {
        return connection
                .flatMap(open -> open.socket()
                        .requestResponse(ClientRequest.of(ClientRequest.Operation.IDENTITY)
                                .payload(settings.prefix()))
                        .map(Payload::release)
                        .onErrorReturn(RSocketErrorException.class, true)
                        .doOnNext(answer -> open.answered()))
                .onErrorComplete()
                .then();
    }

    boolean isLinked(Endpoint node) {
        return links.containsKey(node);
    }

    /** A new connection, which the subscriber must close. */
    Mono<RSocket> connect(Endpoint node) {
        return admission.then(Mono.defer(() -> attempt(node)));
    }

    /** A busy node may let the client wait, unless it is served already, or that node has answered it before. */
    private Mono<RSocket> attempt(Endpoint node) {
        PeerLink link = links.get(node);
        boolean canWait = !isServed && (link == null || !link.hasWorked());
        Duration handshake = canWait ? HANDSHAKE_TIMEOUT_WITH_WAIT : Connector.HANDSHAKE_TIMEOUT;
        Duration timeout = settings.connectTimeout().plus(dialer == null ? Duration.ZERO : handshake);
        String setupMime = hostCheck == null ? ClientRequest.SETUP_MIME : ClientRequest.HOST_SETUP_MIME;
        return connector
                .connect(node, setupMime, dialer, canWait)
                .timeout(timeout, Mono.error(() -> PeerLink.connectTimedOut(timeout)), timers())
                .flatMap(socket -> hostCheck == null ? Mono.just(socket) : hostCheck.admit(socket, timers()));
    }

    /** The cluster has answered, so this client need not wait in the {@link StartQueue} any more. */
    void onStarted() {
        started.tryEmitValue(true);
    }

    /** Notes the first answer to a command or a read. */
    <T> Mono<T> serving(Mono<T> call) {
        return isServed ? call : call.doOnNext(answer -> onServed());
    }

    /** The leader or a call has been answered, so the client may hold locks from now on. */
    void onServed() {
        if (!isServed) {
            isServed = true;
            served.tryEmitEmpty();
        }
    }

    /** Lets the next client in the {@link StartQueue} begin; on the thread of the timers. */
    void endTurn(StartQueue.EarlyEnd why) {
        // It fails only if this client has no turn.
        earlyEnds.tryEmitNext(why);
    }

    Flux<StartQueue.EarlyEnd> earlyEnds() {
        return earlyEnds.asFlux();
    }

    private PeerLink newLink(Endpoint endpoint) {
        return new PeerLink(
                endpoint.toString(),
                connect(endpoint),
                loops.first(),
                LONGEST_CONNECT,
                settings.backoff(),
                // Clients that have lost a node together must not come back in step.
                timers().now(TimeUnit.NANOSECONDS));
    }

    Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            subscription.dispose();
            if (dialer != null && hostCheck == null) {
                dialer.watch().close();
            }
            links.values().forEach(PeerLink::close);
            started.tryEmitEmpty();
            return channels.close().then(loops.disposeLater()).onErrorComplete();
        });
    }

    PeakWarmUp warmUp() {
        return warmUp;
    }
}
