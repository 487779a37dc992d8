package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.ClientBudget;
import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.api.session.ClusterPin;
import io.github.reactiveraft.api.session.GatewayClient;
import io.github.reactiveraft.transport.rsocket.internal.client.LeaderTracker.LeaderReport;
import io.github.reactiveraft.transport.rsocket.internal.connection.DeniedConnection;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.HostResolver;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import io.rsocket.Payload;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** What a client learns over its connections about one group: its cluster id, its members and its leader. */
public final class ClusterLinks {

    /** A client that has had no leader for so long asks all nodes, again and again: its cluster may be gone. */
    private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(1);

    private final ClientSettings settings;
    private final ClientConnections connections;
    private final boolean isShared;
    private final ClusterBinding binding;
    private final SilentMembers silent;
    private final LeaderTracker tracker;
    private final Disposable subscription;

    /** @param dialer null for plain connections; its watch is closed with these links */
    public ClusterLinks(ClientSettings settings, @Nullable TlsDialer dialer) {
        this(settings, dialer, HostResolver::addressesOf);
    }

    /** @param lookup finds the addresses of a seed's host name */
    ClusterLinks(
            ClientSettings settings, @Nullable TlsDialer dialer, Function<String, Mono<List<InetAddress>>> lookup) {
        this(settings, ClientConnections.of(settings, dialer), false, lookup);
    }

    /** @param isShared whether other groups use the connections too, so that they stay open */
    ClusterLinks(
            ClientSettings settings,
            ClientConnections connections,
            boolean isShared,
            Function<String, Mono<List<InetAddress>>> lookup) {
        this.settings = settings;
        this.connections = connections;
        this.isShared = isShared;
        this.silent = new SilentMembers(connections, settings.bounds().patience());
        this.binding = new ClusterBinding(new NodeDiscovery(this, settings, lookup), settings.clusterId(), timers());
        this.tracker = new LeaderTracker(settings.seeds(), this::reportsOfOwnCluster, connections::isWorking, timers());
        this.subscription = Flux.merge(listen(), surveyWithoutLeader()).subscribe();
    }

    /** Links over these connections, which are closed with them. */
    public static ClusterLinks over(ClientSettings settings, ClientConnections connections) {
        return new ClusterLinks(settings, connections, false, connections::addressesOf);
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
                .scan(0, (missCount, tick) -> tracker.hasLeader() ? 0 : missCount + 1)
                .filter(missCount -> missCount >= 2)
                .doOnNext(missCount -> binding.check())
                .then();
    }

    public ClusterBinding binding() {
        return binding;
    }

    public PinnedRequests requests(ClusterPin pin) {
        return new PinnedRequests(binding, pin, settings.prefix());
    }

    public Scheduler timers() {
        return connections.timers();
    }

    ClientConnections connections() {
        return connections;
    }

    boolean isShared() {
        return isShared;
    }

    /** The client that uses these links, and closes them. */
    public <C, Q, R> RaftClient<C, Q, R> client(Codecs<C, Q, R> codecs, ClientBudget budget, Runnable onClosed) {
        return new GatewayClient<>(
                codecs,
                binding,
                pin -> new ClientCalls(this, requests(pin), settings),
                settings.bounds(),
                budget,
                timers(),
                close().doOnTerminate(onClosed));
    }

    SilentMembers silent() {
        return silent;
    }

    LeaderTracker tracker() {
        return tracker;
    }

    public Mono<PeerLink.Open> connection(Endpoint target) {
        return connections.connection(target).onErrorMap(failure -> asDenied(target, failure));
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
        return tracker.members().all().stream().allMatch(connections::hasFailed);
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
                .transformDeferred(reports -> silent.guard(member, reports))
                .doOnNext(report -> {
                    if (member.equals(report.address())) {
                        connections.onServed();
                        connections.onStarted();
                    }
                })
                .onErrorMap(failure -> requests.failure(member, failure));
    }

    /**
     * Reads a term, and the name and address of its leader if there is one, separated by spaces; in the metadata all
     * members.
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

    public Mono<Void> close() {
        return Mono.defer(() -> {
            subscription.dispose();
            return isShared ? Mono.empty() : connections.close();
        });
    }
}
