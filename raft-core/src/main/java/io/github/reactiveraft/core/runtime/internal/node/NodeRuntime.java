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
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.client.LocalWatches;
import io.github.reactiveraft.core.runtime.internal.client.StaleWatchGuard;
import io.github.reactiveraft.core.runtime.internal.group.ApplyBacklog;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MemberParts;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.member.UpgradeCommandSwitch;
import io.github.reactiveraft.core.runtime.internal.monitor.ListenerMetrics;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeHealth;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.LogRepair;
import io.github.reactiveraft.core.runtime.internal.peer.MemberHeaps;
import io.github.reactiveraft.core.runtime.internal.peer.MissingTailProbe;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.RepairEntrySource;
import io.github.reactiveraft.core.runtime.internal.role.RoleFlows;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Builds, starts and stops the parts of one Raft group. Only this class knows all of them. It uses the storage and the
 * transport, but {@link NodeHost} starts and stops those.
 */
public final class NodeRuntime<C, Q, R> {

    private final Logger logger;
    private final GroupContext group;
    private final GroupStorage storage;
    private final Mono<Void> release;
    private final Recovered recovered;
    private final RaftLoop loop;
    private final LogParts log;
    private final StateParts<C, R> state;
    private final StatusPublisher publisher;
    private final ClientFrontend<C, Q, R> frontend;
    private final InboundRpcs rpcs;
    private final RoleFlows roles;
    private final EffectRunner effects;
    private final PeerClients peers;
    private final PeerParts identity;
    private final MemberParts members;
    private final UpgradeCommandSwitch<C> upgrades;
    private final AdminParts admin;
    private final NodeHealth health;
    private final NodeMeters meters;
    private final NodeClientGateway<C, Q, R> clients;
    private final GracefulShutdown shutdown;
    private final GroupControl control;
    private final Sinks.One<Void> terminated = Sinks.one();
    private boolean isStopping;

    /**
     * Builds the parts from what the storage held; nothing runs yet.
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
            ILoggerFactory loggers,
            Mono<Void> release) {
        this.logger = loggers.getLogger(NodeRuntime.class.getName());
        this.group = group;
        this.storage = storage;
        this.recovered = recovered;
        this.release = release;
        LoopParts base = new LoopParts(group, transport, recovered, binding, this::effects, this::heard, this::failed);
        loop = base.loop;
        peers = base.peers;
        health = base.health;
        meters = base.meters;
        publisher = new StatusPublisher(loop.view(), loggers, group.logName());
        shutdown = new GracefulShutdown(group, loop, publisher, () -> stop(new RaftException.Closed(group.self())));

        log = new LogParts(group, storage, transport, recovered, base);
        roles = new RoleFlows(
                group.pausable(),
                peers,
                new ConnectionCheck(group, peers, loop::view, this::isSound),
                loop::view,
                loop.views(),
                loop.milestones(),
                log.cache,
                log.snapshots,
                log.disk);
        frontend = new ClientFrontend<>(
                loop, machine, group, transport, publisher, base.logClock::now, Mono.defer(this::versions), meters);
        state = new StateParts<>(group, storage, machine, base, log, roles.followers(), frontend, publisher);

        identity = new PeerParts(group, storage, transport, recovered, base, log.cache, publisher, loggers);
        members = new MemberParts(
                group, loop, peers, roles.followers(), publisher, state.replica, frontend, identity.memberCheck());
        upgrades =
                new UpgradeCommandSwitch<>(group, loop, peers, machine, frontend.proposals(), state.compaction::isDue);

        admin = new AdminParts(group, storage, transport, base, publisher, identity, members, roles, frontend, state);
        clients = new NodeClientGateway<>(
                machine, frontend, state.watches, publisher, group, meters, admin, health::applyLag);
        rpcs = new InboundRpcs(
                loop,
                publisher,
                roles.candidacy()::preVoted,
                group::isMachineBehind,
                new ApplyBacklog(group)::admits,
                router());
        effects = new EffectRunner(group, loop, log, rpcs, roles, frontend, state);
        control = new GroupControl(
                group,
                storage,
                loop,
                roles,
                log.cache,
                state.watches,
                members.requests(),
                admin.reporter,
                this::isReady);
    }

    private RequestRouter router() {
        return new RequestRouter(
                loop,
                roles.electionTimer(),
                roles.connections(),
                group.heap(),
                admin.reporter,
                members.answers(),
                upgrades,
                admin.operators,
                frontend,
                log.snapshots,
                new RepairEntrySource(group, loop::view, log.cache),
                state.digests,
                meters,
                clients);
    }

    private Mono<CommandVersions> versions() {
        return members.versionInForce();
    }

    private boolean isSound() {
        return publisher.status().storage() == StorageHealth.OK && !group.isMachineBehind();
    }

    private EffectRunner effects() {
        return effects;
    }

    /** Emits the handler for the requests of peers and clients, as soon as they may come. */
    Mono<RequestHandler> handler() {
        return identity.gate(rpcs);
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
        peers.locate(loop.view());
        if (loop.view().membership().isPlain() && !group.settings().isJoining()) {
            // Nobody else will tell the address of an initial member, so this fails if the transport has none.
            peers.requireAddresses();
        }
    }

    private void run() {
        loop.follow(log.writer.durable(), effects::durable);
        loop.follow(loop.views(), publisher::stepped);
        loop.follow(loop.milestones().distinctUntilChanged(RaftView::memberships), this::locate);
        loop.follow(log.disk.changes(), publisher::disk);
        loop.follow(frontend.reads().waiters().checks(loop, publisher), checked -> {});
        SnapshotMeta snapshot = recovered.snapshot();
        if (snapshot != null) {
            frontend.reads().waiters().adopted(snapshot);
        }
        loop.follow(frontend.wakeups().run(members.firstVersion()), never -> {});
        loop.follow(upgrades.run(frontend.reads().caughtUp()), submitted -> {});
        state.run(this::applied);
        loop.follow(log.fetcher.staged(), loop::emit);
        loop.follow(log.fetcher.withoutRoom(), log.disk::full);
        loop.follow(frontend.reads().answers(), answered -> {});
        loop.follow(
                new LogRepair(group, storage, peers::members, loop::view, recovered.stranded()).found(), loop::emit);
        loop.follow(new MissingTailProbe(group, storage, peers::members, loop::view).answers(), loop::emit);
        loop.follow(roles.events(), this::onRoleEvent);
        loop.follow(roles.connections().run(loop.milestones()), checked -> {});
        loop.follow(new MemberHeaps(group, peers).run(loop.milestones()), asked -> {});
        group.failing().monitor(group.heap()::problem);
        loop.follow(members.run(identity::offerId).flux(), never -> {});
        loop.follow(identity.events(), loop::emit);
        loop.follow(admin.diagnosis.reports(), report -> {});
        roles.enter(loop.view());
        logger.info(
                "node={} term={} lastIndex={} started cluster={} id={} members={}",
                group.logName(),
                loop.view().term(),
                recovered.lastIndex(),
                group.settings().cluster(),
                Objects.toString(loop.view().binding().bound(), "none"),
                loop.view().membership());
    }

    private void locate(RaftView view) {
        peers.locate(view);
        clients.located(view);
    }

    private void onRoleEvent(Event event) {
        loop.emit(event instanceof ElectionTimeout timeout ? identity.checked(timeout) : event);
        shutdown.onRoleEvent(event);
    }

    private void applied() {
        upgrades.applied();
        health.applied(state.applier.lastApplied(), loop.view());
        publisher.applied(state.applier.lastApplied());
    }

    /** A peer answered with its status or a refusal, which tells what it knows about this node. */
    private void heard(PeerReply reply) {
        loop.execute(() -> {
            if (!isStopping) {
                identity.heard(reply);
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
        // First, because a client that gets its answer may ask again at once, and must see that the node has ended.
        publisher.close(cause);
        frontend.close(cause);
        loop.close();
        rpcs.close();
        state.watches.close(cause);
        loop.finish(state.prepareNextStart(cause).then(release).doFinally(signal -> end(cause)));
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
            loop.execute(shutdown::begin);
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
        return frontend;
    }

    public LocalWatches<R> watches() {
        return state.localWatches;
    }

    public StaleWatchGuard staleWatches() {
        return clients.staleWatches;
    }

    public StatusPublisher publisher() {
        return publisher;
    }

    public MembershipRequests memberships() {
        return members.requests();
    }

    public Optional<ClusterIdentity> cluster() {
        return Optional.ofNullable(loop.view().binding().bound());
    }

    public RaftAdmin admin() {
        return new NodeAdmin(publisher, admin);
    }

    public Diagnosis diagnosis() {
        return admin.diagnosis.diagnose();
    }

    public Health health() {
        Diagnosis found = diagnosis();
        Health own = upgrades.conclude(
                state.conclude(health.conclude(publisher.status(), loop.view(), found, log.disk.sinceCheck())));
        return group.heap()
                .quotaProblem(group.settings().group())
                .filter(full -> own.isReady() && found.isHealthy())
                .map(full -> new Health(own.readiness(), true, full))
                .orElse(own);
    }

    private boolean isReady() {
        return !upgrades.isRollingBack() && health.isReady(publisher.status(), loop.view(), log.disk.sinceCheck());
    }

    public NodeMeters meters() {
        return meters;
    }

    public NodeMetrics measure(NodeMetrics.Listener listener) {
        return new ListenerMetrics(
                new ListenerMetrics.Sources(meters, health, loop, log.writer, state.applier, state.watches), listener);
    }
}
