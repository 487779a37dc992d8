package io.github.reactiveraft.core.runtime.internal.node;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.monitor.ListenerMetrics;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.peer.MemberHeaps;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.state.DivergenceDetector;
import io.github.reactiveraft.core.runtime.internal.watch.LocalWatches;
import io.github.reactiveraft.core.runtime.internal.watch.StaleWatchGuard;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Starts and stops one Raft group. Its parts are built in three layers, each on those before it:
 * {@link ReplicationParts}, {@link StateParts} and {@link RequestParts}. It uses the storage and the transport, but
 * {@link NodeHost} starts and stops those.
 */
public final class NodeRuntime<C, Q, R> {

    private final Logger logger;
    private final GroupContext group;
    private final GroupStorage storage;
    private final Mono<Void> release;

    private final ReplicationParts replication;
    private final StateParts<C, Q, R> state;
    private final RequestParts<C, Q, R> requests;

    private final FirstProposals firstProposals;
    private final RaftLoop loop;
    private final StatusPublisher publisher;
    private final GracefulShutdown shutdown;
    private final EffectRunner effects;
    private final GroupControl control;

    private final Sinks.One<Void> terminated = Sinks.one();
    private boolean isStopping;
    private volatile boolean isClosedInOrder;

    /**
     * Builds the parts from what the storage held; nothing runs yet. The order matters: the {@code new…} methods read
     * the fields that were set before them. A part reaches a later one through a callback, and only after the start.
     *
     * @param release subscribed to once the parts have stopped; the group has ended when it completes
     */
    NodeRuntime(
            GroupContext group,
            GroupStorage storage,
            RaftTransport transport,
            Recovered recovered,
            ClusterBindingState binding,
            StateMachine<C, Q, R> machine,
            LeaderPolicy leaders,
            ILoggerFactory loggers,
            Mono<Void> release) {
        this.logger = loggers.getLogger(NodeRuntime.class.getName());
        this.group = group;
        this.storage = storage;
        this.release = release;

        var later = new ReplicationParts.Callbacks(this::effects, this::heard, this::failed, this::mayStartElection);
        replication = new ReplicationParts(group, storage, transport, recovered, binding, leaders, loggers, later);
        loop = replication.loop;
        publisher = replication.publisher;
        shutdown = new GracefulShutdown(group, loop, publisher, () -> stop(new RaftException.Closed(group.self())));
        state = new StateParts<>(replication, machine, Mono.defer(this::versions));
        requests = new RequestParts<>(replication, state, loggers);
        firstProposals = new FirstProposals(replication, state, requests);
        effects = newEffectRunner();
        control = newControl();
    }

    private EffectRunner newEffectRunner() {
        return new EffectRunner(
                group,
                loop,
                replication.cache,
                replication.writer,
                replication.disk,
                requests.rpcs,
                replication.roles,
                state.frontend,
                state.applier,
                state.taker,
                replication.fetcher);
    }

    private GroupControl newControl() {
        return new GroupControl(
                group,
                storage,
                loop,
                replication.roles,
                replication.succession,
                replication.cache,
                state.watches,
                requests.members.requests(),
                requests.reporter,
                requests.diagnosis);
    }

    private Mono<CommandVersions> versions() {
        return requests.members.versionInForce();
    }

    private boolean mayStartElection(RaftView view) {
        return requests.identity.mayStartElection(view);
    }

    private EffectRunner effects() {
        return effects;
    }

    /** Emits the handler for the requests of peers and clients, as soon as they may come. */
    Mono<RequestHandler> handler() {
        return requests.identity.gate(requests.rpcs);
    }

    /** Starts the timers and streams; the transport must be running. */
    Mono<Void> start() {
        return Mono.fromRunnable(this::locateInitialMembers)
                .then(terminated()
                        .or(Mono.create(sink -> loop.execute(() -> {
                            run();
                            sink.success();
                        }))));
    }

    private void locateInitialMembers() {
        replication.peers.locate(loop.view());
        if (loop.view().membership().isPlain() && !group.settings().isJoining()) {
            // Nobody else will tell the address of an initial member, so this fails if the transport has none.
            replication.peers.requireAddresses();
        }
    }

    private void run() {
        loop.follow(replication.writer.durable(), effects::durable);
        loop.follow(replication.writer.syncRecords(), never -> {});
        loop.follow(loop.views(), publisher::stepped);
        loop.follow(loop.milestones().distinctUntilChanged(RaftView::memberships), this::locate);
        loop.follow(replication.disk.changes(), publisher::disk);
        loop.follow(state.frontend.reads().waiters().checks(loop, publisher), checked -> {});
        SnapshotMeta snapshot = replication.recovered.snapshot();
        if (snapshot != null) {
            state.frontend.reads().waiters().adopted(snapshot);
        }
        loop.follow(state.frontend.wakeups().run(requests.members.firstVersion()), never -> {});
        loop.follow(requests.upgrades.run(state.frontend.reads().caughtUp()), submitted -> {});
        state.run(slice -> {
            requests.upgrades.applied();
            firstProposals.applied(slice.last().term(), state.applier.lastApplied());
        });
        loop.follow(replication.fetcher.staged(), loop::emit);
        loop.follow(replication.fetcher.withoutRoom(), replication.disk::full);
        loop.follow(state.frontend.reads().answers(), answered -> {});
        replication.runLogRepair();
        loop.follow(replication.roles.events(), this::onRoleEvent);
        loop.follow(replication.roles.connections().run(loop.milestones()), checked -> {});
        loop.follow(requests.speeds.run(logger), measured -> {});
        loop.follow(new MemberHeaps(group, replication.peers).run(loop.milestones()), asked -> {});
        group.failing().monitor(ProblemCode.HEAP_FULL, group.heap()::problem, false);
        loop.follow(requests.members.run(requests.identity::offerId).flux(), never -> {});
        loop.follow(requests.identity.events(), loop::emit);
        loop.follow(requests.diagnosis.reports(), report -> {});
        replication.roles.enter(loop.view());
        logger.info(
                "node={} term={} lastIndex={} started cluster={} id={} members={}",
                group.logName(),
                loop.view().term(),
                replication.recovered.lastIndex(),
                group.settings().cluster(),
                Objects.toString(loop.view().binding().bound(), "none"),
                loop.view().membership());
    }

    private void locate(RaftView view) {
        replication.peers.locate(view);
        requests.clients.located(view);
    }

    private void onRoleEvent(Event event) {
        if (event instanceof ElectionTimeout timeout
                && timeout.mayStartElection()
                && loop.view().log().lastIndex() == 0) {
            // This node may bootstrap the cluster, and needs an id for it.
            requests.identity.offerId();
        }
        loop.emit(event);
        shutdown.onRoleEvent(event);
    }

    /** A peer answered with its status or a refusal, which tells what it knows about this node. */
    private void heard(PeerReply reply) {
        loop.execute(() -> {
            if (!isStopping) {
                requests.identity.heard(reply);
            }
        });
    }

    private void failed(Throwable cause) {
        if (!isStopping) {
            logger.error(
                    "node={} term={} stops: {}", group.logName(), loop.view().term(), cause, cause);
            stop(new RaftException.Fatal(
                    group.self() + " stopped: " + cause.getMessage() + "; restart it once that is fixed", cause));
        }
    }

    /** Clients first, then the subscriptions, and last what the host holds. On the loop only. */
    private void stop(RaftException cause) {
        if (isStopping) {
            return;
        }
        isStopping = true;
        isClosedInOrder = cause instanceof RaftException.Closed;
        // First, because a client that gets its answer may ask again at once, and must see that the node has ended.
        publisher.close(cause);
        state.frontend.close(cause);
        loop.close();
        requests.rpcs.close();
        state.watches.close(cause);
        loop.finish(prepareNextStart(cause).then(release).doFinally(signal -> end(cause)));
    }

    /** The node stops. Keeps its next start from serving a state that is damaged or wrong. */
    private Mono<Void> prepareNextStart(RaftException cause) {
        if (cause.getCause() instanceof DivergenceDetector.DivergedException) {
            return storage.runOnIo(storage.log()::markDiverged)
                    .doOnError(failure -> logger.error(
                            "node={} could not mark its data as wrong, so keep it stopped", group.logName(), failure))
                    .onErrorComplete()
                    .and(tellDivergence());
        }
        return cause instanceof RaftException.Fatal ? replication.snapshots.checkAtNextStart() : Mono.empty();
    }

    /**
     * Tells the peers that this node has diverged. The repair may change their states too, so they must not expect
     * their present digests after a restart.
     */
    private Mono<Void> tellDivergence() {
        return Flux.fromIterable(replication.peers.members())
                .flatMap(
                        peer -> peer.ask(
                                MessageType.DIVERGED.message(), group.timing().heartbeat()),
                        Membership.MAX_MEMBERS)
                .onErrorComplete()
                .then();
    }

    /**
     * Takes a digest for the next start, after the stop and while the state machine is still open. A node that has
     * failed takes none, because its state proves nothing.
     */
    Mono<Void> takeLastDigest() {
        return isClosedInOrder ? state.digests.takeLast() : Mono.empty();
    }

    /**
     * Stores the digest after {@link #takeLastDigest}, before the storage is closed. A node that has refused its replay
     * keeps its former digest.
     */
    Mono<Void> storeLastDigest() {
        return isClosedInOrder || state.replay.isDisputed()
                ? state.recorder.storeLast(replication.loop.view().log().lastIndex())
                : Mono.empty();
    }

    private void end(RaftException cause) {
        logger.info("node={} stopped", group.logName());
        if (cause instanceof RaftException.Closed) {
            terminated.emitEmpty(FAIL_FAST);
        } else {
            terminated.emitError(cause, FAIL_FAST);
        }
    }

    /** Hands over first if this node leads; completes when it has ended. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            loop.execute(() -> {
                if (!isStopping) {
                    shutdown.begin(
                            replication.roles.followers().successorAtOnce(),
                            replication.roles.handovers().announcement());
                }
            });
            return terminated().onErrorComplete(RaftException.Fatal.class);
        });
    }

    /** Completes when the node was closed; fails with the cause if it ended otherwise. */
    public Mono<Void> terminated() {
        return terminated.asMono();
    }

    public GroupControl control() {
        return control;
    }

    public ClientFrontend<C, Q, R> frontend() {
        return state.frontend;
    }

    public LocalWatches<R> watches() {
        return state.localWatches;
    }

    public StaleWatchGuard staleWatches() {
        return requests.clients.staleWatches();
    }

    public StatusPublisher publisher() {
        return publisher;
    }

    public MembershipRequests memberships() {
        return requests.members.requests();
    }

    public Optional<ClusterIdentity> cluster() {
        return Optional.ofNullable(loop.view().binding().bound());
    }

    public RaftAdmin admin() {
        return requests.admin();
    }

    public Diagnosis diagnosis() {
        return requests.diagnosis.diagnose();
    }

    public Health health() {
        return requests.diagnosis.problems().health();
    }

    public NodeMeters meters() {
        return replication.meters;
    }

    public NodeMetrics measure(NodeMetrics.Listener listener) {
        ListenerMetrics.Sources sources = new ListenerMetrics.Sources(
                replication.meters, replication.health, loop, replication.writer, state.applier, state.watches);
        return new ListenerMetrics(sources, listener);
    }
}
