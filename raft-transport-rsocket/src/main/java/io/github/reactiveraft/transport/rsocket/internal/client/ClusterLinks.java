package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.api.session.ClusterPin;
import io.github.reactiveraft.transport.rsocket.internal.client.LeaderTracker.LeaderReport;
import io.github.reactiveraft.transport.rsocket.internal.connection.Connector;
import io.github.reactiveraft.transport.rsocket.internal.connection.DeniedConnection;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoops;
import io.github.reactiveraft.transport.rsocket.internal.connection.HostResolver;
import io.github.reactiveraft.transport.rsocket.internal.connection.MonotonicClock;
import io.github.reactiveraft.transport.rsocket.internal.connection.OpenChannels;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.channel.ChannelOption;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.RSocketErrorException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.netty.tcp.TcpClient;

/** A client's connections to the members of a cluster, and what they report about the leader. */
public final class ClusterLinks {

    private static final int FRAGMENT_BYTES = WireFormat.MAX_FRAGMENT_BYTES;
    private static final int PAYLOAD_BYTES = RaftLimits.MOST_ENTRY_BYTES + 64 * 1024;

    /** A client that has had no leader for so long asks all nodes, again and again: its cluster may be gone. */
    private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(1);

    /** For opening a connection, with the wait in the {@link StartQueue}. */
    private static final Duration LONGEST_CONNECT = Duration.ofMinutes(10);

    /** The first TLS handshake of a JVM takes seconds on a busy machine. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    /** A node keeps a connection waiting for 20 s at most. A plain one that stays silent lasts this long too. */
    private static final Duration HANDSHAKE_TIMEOUT_WITH_WAIT = Duration.ofSeconds(30);

    /** Once the client is served, a node that has not answered for so long may keep the client waiting. */
    private static final Duration LONGEST_WAIT_WHEN_SERVED = Duration.ofSeconds(1);

    private final ClientSettings settings;
    private final EventLoops loops = EventLoops.shared();
    private final OpenChannels channels = new OpenChannels();
    private final Map<Endpoint, PeerLink> links = new ConcurrentHashMap<>();
    private final Connector connector;
    private final @Nullable TlsDialer dialer;

    private final ClusterBinding binding;
    private final LeaderTracker tracker;
    private final Sinks.One<Boolean> started = Sinks.one();
    private final Sinks.Empty<Void> served = Sinks.empty();
    private final Sinks.Many<StartQueue.EarlyEnd> earlyEnds =
            Sinks.many().multicast().directBestEffort();
    private final Mono<Void> admission;
    private final Disposable subscription;

    private volatile boolean isServed;
    private volatile boolean isClosed;

    /** @param dialer null for plain connections; its watch is closed with these links */
    public ClusterLinks(ClientSettings settings, @Nullable TlsDialer dialer) {
        this(settings, dialer, HostResolver::addressesOf);
    }

    /** @param lookup finds the addresses of a seed's host name */
    ClusterLinks(
            ClientSettings settings, @Nullable TlsDialer dialer, Function<String, Mono<List<InetAddress>>> lookup) {
        this.dialer = dialer;
        this.settings = settings;
        UnaryOperator<TcpClient> tcp = dialer == null ? settings.tcp() : this::withTcpTimeout;
        this.connector = new Connector(loops, channels, tcp, PAYLOAD_BYTES, FRAGMENT_BYTES);
        this.admission = StartQueue.SHARED.admission(settings.seeds(), started.asMono(), earlyEnds(), timers());
        this.binding = new ClusterBinding(new NodeDiscovery(this, settings, lookup), settings.clusterId(), timers());
        this.tracker = new LeaderTracker(settings.seeds(), this::reportsOfOwnCluster, timers());
        this.subscription =
                Flux.merge(listen(), surveyWithoutLeader(), leaveWaitingRooms()).subscribe();
    }

    /** A host that is down is noticed as soon as without TLS. */
    private TcpClient withTcpTimeout(TcpClient tcp) {
        int millis = Math.toIntExact(settings.connectTimeout().toMillis());
        return settings.tcp().apply(tcp.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis));
    }

    private Mono<Void> listen() {
        return binding.settled()
                // Each request of a pinned client gets this refusal, and its cluster may still come.
                .onErrorComplete(RaftException.Rejected.class)
                .thenMany(Flux.defer(tracker::listen))
                .filter(tracker::isCurrent)
                .doOnNext(report -> binding.checkUnlessSettled())
                .mapNotNull(LeaderReport::members)
                .doOnNext(binding::onMembers)
                .then();
    }

    /** Not at once: new connections from all clients would only delay an election. */
    private Mono<Void> surveyWithoutLeader() {
        return Flux.interval(SURVEY_INTERVAL, timers())
                .map(tick -> tracker.hasLeader())
                .buffer(2, 1)
                .filter(lately -> !lately.contains(true))
                .doOnNext(lately -> binding.check())
                .then();
    }

    /** A client that may hold locks must not be waiting at the leader, nor at the next one. */
    private Mono<Void> leaveWaitingRooms() {
        return served.asMono()
                .thenMany(Flux.defer(() -> Flux.fromIterable(Map.copyOf(links).entrySet())))
                .filter(link -> link.getValue().awaitsFirstAnswer())
                .flatMap(link -> askForAnyAnswer(link.getValue())
                        .takeUntilOther(Mono.delay(LONGEST_WAIT_WHEN_SERVED, timers()))
                        .thenReturn(link))
                .filter(link -> link.getValue().awaitsFirstAnswer() && links.remove(link.getKey(), link.getValue()))
                .doOnNext(link -> link.getValue().disconnect())
                .then();
    }

    /** The link's own request may be a slow one, such as for a snapshot, and must not be cut off for that. */
    private Mono<Void> askForAnyAnswer(PeerLink link) {
        return link.connection()
                .flatMap(open -> open.socket()
                        .requestResponse(ClientRequest.of(ClientRequest.Operation.IDENTITY)
                                .payload(settings.prefix()))
                        .map(Payload::release)
                        .onErrorReturn(RSocketErrorException.class, true)
                        .doOnNext(answer -> open.answered()))
                .onErrorComplete()
                .then();
    }

    public ClusterBinding binding() {
        return binding;
    }

    public PinnedRequests requests(ClusterPin pin) {
        return new PinnedRequests(binding, pin, settings.prefix());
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
        Duration handshake = canWait ? HANDSHAKE_TIMEOUT_WITH_WAIT : HANDSHAKE_TIMEOUT;
        Duration timeout = settings.connectTimeout().plus(dialer == null ? Duration.ZERO : handshake);
        return connector
                .connect(node, ClientRequest.SETUP_MIME, dialer, canWait)
                .timeout(timeout, Mono.error(() -> PeerLink.connectTimedOut(timeout)), timers());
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
    private void onServed() {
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

    public Scheduler timers() {
        return loops.scheduler();
    }

    LeaderTracker tracker() {
        return tracker;
    }

    public Mono<PeerLink.Open> connection(Endpoint target) {
        return Mono.defer(() -> {
            PeerLink link = links.computeIfAbsent(target, this::newLink);
            if (isClosed) {
                link.close();
            }
            return link.connection()
                    .onErrorResume(failure -> isClosed || link.equals(links.get(target))
                            ? Mono.error(asDenied(target, failure))
                            // The link was replaced while it waited, and nothing has been sent yet.
                            : connection(target));
        });
    }

    /**
     * A client that is refused is told at once. One member with a bad certificate fails no call that another may take.
     */
    private Throwable asDenied(Endpoint target, Throwable failure) {
        return failure.getCause() instanceof DeniedConnection refusal && (!refusal.isByThisSide() || haveAllFailed())
                ? refusal.denied(target)
                : failure;
    }

    private boolean haveAllFailed() {
        return tracker.members().all().stream().map(links::get).allMatch(link -> link != null && link.failures() > 0);
    }

    /** While the cluster has no id, this also waits for the first one. */
    private Flux<LeaderReport> reportsOfOwnCluster(Endpoint member) {
        ClusterPin pin = binding.pin();
        Flux<LeaderReport> reports = reports(member, requests(pin));
        if (pin.id() != null) {
            return pin.stream(reports);
        }
        AtomicReference<@Nullable LeaderReport> last = new AtomicReference<>();
        Mono<ClusterId> otherId = firstId(member)
                .publishOn(timers())
                .doOnNext(id -> onFirstId(id, last.get()))
                .filter(id -> !binding.isBoundTo(id));
        return pin.stream(reports.doOnNext(last::set).takeUntilOther(otherId.switchIfEmpty(Mono.never())));
    }

    /** Empty if the node does not tell. Its reports fail too if the connection does. */
    private Mono<ClusterId> firstId(Endpoint member) {
        ClientRequest request = ClientRequest.of(ClientRequest.Operation.IDENTITY);
        return connection(member)
                .flatMap(open -> open.socket()
                        .requestStream(request.payload(settings.prefix()))
                        .map(NodeDiscovery::text)
                        .next())
                .map(ClusterId::parse)
                .onErrorComplete();
    }

    /** @param last what the node that has got the id has reported before */
    private void onFirstId(ClusterId id, @Nullable LeaderReport last) {
        if (last != null && tracker.isCurrent(last)) {
            binding.onOwnId(id);
        }
        if (!binding.isBoundTo(id)) {
            binding.check();
        }
    }

    Flux<LeaderReport> reports(Endpoint member, PinnedRequests requests) {
        return connection(member)
                .flatMapMany(open -> open.socket()
                        .requestStream(requests.payload(ClientRequest.leadersAndMembers()))
                        .map(payload -> {
                            open.answered();
                            return report(payload);
                        }))
                .doOnNext(report -> {
                    if (member.equals(report.address())) {
                        onServed();
                        onStarted();
                    }
                })
                .onErrorMap(failure -> requests.failure(member, failure));
    }

    /**
     * Reads a term, and the name and address of its leader if there is one, separated by spaces; in the metadata all
     * members, from this release on.
     */
    static LeaderReport report(Payload payload) {
        String[] words;
        String members;
        try {
            words = payload.getDataUtf8().split(" ", 3);
            members = payload.getMetadataUtf8();
        } finally {
            payload.release();
        }
        LeaderChange change = new LeaderChange(
                Long.parseLong(words[0]), words.length < 2 ? Optional.empty() : Optional.of(NodeId.of(words[1])));
        return new LeaderReport(
                change, words.length == 3 && !words[2].isEmpty() ? Endpoint.toReach(words[2]) : null, members(members));
    }

    /** A leader that can be understood is of use, even if the members cannot. */
    private static @Nullable Members members(String text) {
        try {
            return text.isEmpty() ? null : MembersTextCodec.members(text);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private PeerLink newLink(Endpoint endpoint) {
        return new PeerLink(
                endpoint.toString(),
                connect(endpoint),
                loops.first(),
                LONGEST_CONNECT,
                settings.backoff(),
                // Clients that have lost a node together must not come back in step.
                MonotonicClock.nanos());
    }

    public Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            subscription.dispose();
            if (dialer != null) {
                dialer.watch().close();
            }
            links.values().forEach(PeerLink::close);
            started.tryEmitEmpty();
            return channels.close().then(loops.disposeLater()).onErrorComplete();
        });
    }
}
