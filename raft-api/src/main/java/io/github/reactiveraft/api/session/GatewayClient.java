package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;
import reactor.core.scheduler.Scheduler;

/**
 * A client in a process that is not a member. It repeats a request, after longer and longer pauses, until the outcome
 * is known or its timeout ends. Works with any {@link ClientGateway}; signals come on the threads of that or of the
 * timers.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class GatewayClient<C, Q, R> implements RaftClient<C, Q, R> {

    private static final Duration LAST_PAUSE = Duration.ofSeconds(1);

    private final Codecs<C, Q, R> codecs;
    private final ClusterBinding binding;
    private final Function<ClusterPin, ClientGateway> gateways;
    private final Retries retries;
    private final RemoteCalls<C, Q, R> calls;
    private final Duration timeout;
    private final Scheduler timers;
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final Mono<Void> closed = closing.asMono().then(Mono.error(GatewayClient::closedError));
    private final RaftAdmin admin;
    private final CloseHooks closeHooks;
    private final Mono<Void> close;
    private volatile @Nullable Attachment<C> latest;
    private volatile boolean isClosed;

    /** What belongs to one cluster, and is dropped when another one replaces it. */
    record Attachment<C>(ClusterPin pin, ClientGateway gateway, CommandSession session, VersionGate<C> versions) {}

    /**
     * @param codecs called on any thread
     * @param cluster sends each request once, to one member; and to another one after a failure. If no answer comes, a
     *     command fails with {@link RaftException.OutcomeUnknown}, everything else with
     *     {@link RaftException.Unavailable}. It tells by {@link ClientGateway#clusterIds} when it changes the cluster
     * @param timers measures pauses
     * @param ways closes the connections to the members, with all their requests; subscribed to once at most
     */
    public GatewayClient(
            Codecs<C, Q, R> codecs, ClientGateway cluster, ClientBounds bounds, Scheduler timers, Mono<Void> ways) {
        this(codecs, ClusterBinding.following(cluster.clusterIds(), timers), pin -> cluster, bounds, timers, ways);
    }

    /**
     * A client whose requests are pinned to the cluster that a binding chooses; otherwise as above.
     *
     * @param binding is closed with this client
     * @param gateways creates the gateway of a pin, which sends each request through {@link ClusterPin#call} or
     *     {@link ClusterPin#stream}, and with the pin's id
     */
    public GatewayClient(
            Codecs<C, Q, R> codecs,
            ClusterBinding binding,
            Function<ClusterPin, ClientGateway> gateways,
            ClientBounds bounds,
            Scheduler timers,
            Mono<Void> ways) {
        this(codecs, binding, gateways, bounds, ClientBudget.unlimited(), timers, ways);
    }

    /** The same for one of several groups, whose waiting calls share a budget. */
    public GatewayClient(
            Codecs<C, Q, R> codecs,
            ClusterBinding binding,
            Function<ClusterPin, ClientGateway> gateways,
            ClientBounds bounds,
            ClientBudget budget,
            Scheduler timers,
            Mono<Void> ways) {
        this.codecs = codecs;
        this.binding = binding;
        this.gateways = gateways;
        this.timeout = bounds.patience();
        this.timers = timers;
        this.retries = new Retries(
                () -> pauses(Limit.FIRST_RETRY_PAUSE),
                timeout,
                () -> timers.now(TimeUnit.NANOSECONDS),
                GatewayClient::mayPass);
        this.calls = new RemoteCalls<>(codecs, this::attachment, binding, retries, bounds, budget);
        this.admin = new GatewayAdmin(this::attachment, retries, closed);
        this.closeHooks = new CloseHooks(timers);
        this.close = closeHooks.before(Mono.defer(() -> closeAll(ways))).cache();
    }

    private Attachment<C> attachment() {
        Attachment<C> last = latest;
        return last != null && last.pin() == binding.pin() ? last : attach();
    }

    private synchronized Attachment<C> attach() {
        Attachment<C> last = latest;
        ClusterPin pin = binding.pin();
        if (last != null && last.pin() == pin) {
            return last;
        }
        ClientGateway gateway = gateways.apply(pin);
        CommandSession session = new CommandSession(
                Mono.defer(gateway::openSession), () -> pauses(Limit.COMMAND_RETRY_PAUSE), timeout, timers);
        Attachment<C> next =
                new Attachment<>(pin, gateway, session, new VersionGate<>(codecs, Mono.defer(admin::commandVersions)));
        latest = next;
        // The next cluster cannot tell what became of a command in this one.
        pin.ended().subscribe(end -> session.close(new RaftException.Unavailable(end.message())));
        if (isClosed) {
            session.close(closedError());
        }
        return next;
    }

    private ClientGateway gateway() {
        return attachment().gateway();
    }

    /** Shorter for a client with a short timeout, which could not ask again otherwise. */
    private Duration limited(Duration pause) {
        Duration share = timeout.dividedBy(4);
        return share.isZero() || pause.compareTo(share) <= 0 ? pause : share;
    }

    private Pauses pauses(Limit firstPause) {
        Duration first = Tuning.of(timers).durationOf(firstPause);
        return new Pauses(limited(first), limited(LAST_PAUSE), leadersOfAllClusters(), false, timers);
    }

    private Flux<LeaderChange> leadersOfAllClusters() {
        return binding.pins().switchMap(pin -> gateway().leaders().onErrorComplete(failure -> pin.end() != null));
    }

    /**
     * Commands that were shed for a long wait do not wait here instead. They would all return when the member's queue
     * is empty, with little of their callers' timeout left, and begin the next overload (ADR 0085).
     */
    private static boolean mayPass(Throwable failure) {
        return failure instanceof RaftException.Unavailable
                || (failure instanceof RaftException.Overloaded && !FailureReason.LONG_WAIT.isReasonOf(failure));
    }

    @Override
    public Flux<R> submitAll(Publisher<? extends C> commands) {
        return CommandWindow.submitAll(commands, codecs, calls::hasRoomForStream, RaftClient.super::submitAll);
    }

    @Override
    public Mono<R> submit(C command) {
        return calls.submit(command);
    }

    @Override
    public Mono<R> read(Q query, ReadMode mode) {
        return calls.read(query, mode);
    }

    /** Fails when the watched member is lost or cut off, because it may have applied changes that were never sent. */
    @Override
    public Flux<Change<R>> watch() {
        return watched((watches, pin) -> watches.fromNow(pin.acknowledgedIndex()));
    }

    /** Continues with another member when one is lost. */
    @Override
    public Flux<Change<R>> watch(long fromIndex) {
        if (fromIndex < 1) {
            return UserCodeGuard.around(Flux.error(
                    new IllegalArgumentException("A watch begins at index 1 or later, not at " + fromIndex)));
        }
        return watched((watches, pin) -> watches.from(fromIndex));
    }

    /** Continues with another member when one is lost. */
    @Override
    public Flux<Change<R>> watch(WatchPosition position) {
        return watched((watches, pin) -> watches.after(position));
    }

    @Override
    public Flux<Change<R>> watch(String topic, long fromIndex) {
        return UserCodeGuard.around(RaftClient.super.watch(topic, fromIndex));
    }

    /** Continues with another member when one is lost, after the latest change or bookmark. */
    @Override
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return watched((watches, pin) -> watches.topic(topic, position));
    }

    private Flux<Change<R>> watched(BiFunction<ResumingWatches, ClusterPin, Flux<Change<Bytes>>> watch) {
        Flux<Change<Bytes>> changes = Flux.defer(() -> {
            Attachment<C> now = attachment();
            Flux<Change<Bytes>> remaining = watch.apply(new ResumingWatches(now.gateway(), retries), now.pin());
            return now.pin()
                    .within(ReadAhead.of(remaining, change -> change.value().length()), this::endOfWatch);
        });
        return UserCodeGuard.around(untilClosed(changes)
                .map(change -> new Change<>(change.index(), calls.decode(change.value()), change.position())));
    }

    private Mono<RaftException> endOfWatch(ClusterPin.End end) {
        return new ResumingWatches(gateway(), retries).failureAfter(end, timers);
    }

    @Override
    public <T> Flux<T> failWhenStale(Flux<T> watch) {
        return UserCodeGuard.around(SubscriberHooks.restoredFor(watch));
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return UserCodeGuard.around(untilClosed(leadersOfAllClusters().distinctUntilChanged()));
    }

    /** Fails with {@link RaftException.Rejected} if the client is pinned to an id, and finds only another cluster. */
    @Override
    public Flux<ClusterId> clusterIds() {
        return UserCodeGuard.around(untilClosed(binding.ids().doOnSubscribe(any -> binding.checkUnlessSettled())));
    }

    @Override
    public RaftAdmin admin() {
        return admin;
    }

    private <T> Flux<T> untilClosed(Flux<T> signals) {
        return TakeUntil.other(signals, closed);
    }

    private static RaftException closedError() {
        return new RaftException.Closed("This client is closed: make another one");
    }

    /** For the client of hosts that closes this one. */
    @SuppressWarnings("exports")
    public CloseHooks closeHooks() {
        return closeHooks;
    }

    @Override
    public Disposable delayCloseFor(Supplier<Mono<Void>> lastStep) {
        return closeHooks.add(lastStep);
    }

    /**
     * Requests under way fail with {@link RaftException.Closed}, or {@link RaftException.OutcomeUnknown} for a command
     * that was sent.
     */
    @Override
    public Mono<Void> close() {
        return UserCodeGuard.around(close);
    }

    private Mono<Void> closeAll(Mono<Void> ways) {
        isClosed = true;
        attachment().session().close(closedError());
        retries.close(GatewayClient::closedError);
        closing.emitEmpty(EmitFailureHandler.FAIL_FAST);
        binding.close();
        return ways;
    }
}
