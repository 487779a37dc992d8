package io.github.reactiveraft.core.runtime.node;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.protocol.Binding;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.DiskStalled;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftCore;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.admin.Administration;
import io.github.reactiveraft.core.runtime.client.ChangeRing;
import io.github.reactiveraft.core.runtime.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.client.WatchRegistry;
import io.github.reactiveraft.core.runtime.compat.ChecksWithoutId;
import io.github.reactiveraft.core.runtime.diagnosis.InboundContacts;
import io.github.reactiveraft.core.runtime.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.identity.NodeIdentity;
import io.github.reactiveraft.core.runtime.log.DiskHealth;
import io.github.reactiveraft.core.runtime.log.EntryTimestamps;
import io.github.reactiveraft.core.runtime.log.LogCache;
import io.github.reactiveraft.core.runtime.log.LogWriter;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.member.MemberParts;
import io.github.reactiveraft.core.runtime.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.monitor.Measurement;
import io.github.reactiveraft.core.runtime.monitor.NodeHealth;
import io.github.reactiveraft.core.runtime.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.peer.ClusterSurvey;
import io.github.reactiveraft.core.runtime.peer.Handshaker;
import io.github.reactiveraft.core.runtime.peer.LogRepair;
import io.github.reactiveraft.core.runtime.peer.MissingTailProbe;
import io.github.reactiveraft.core.runtime.peer.PeerClients;
import io.github.reactiveraft.core.runtime.peer.RepairEntrySource;
import io.github.reactiveraft.core.runtime.role.RoleFlows;
import io.github.reactiveraft.core.runtime.state.Applier;
import io.github.reactiveraft.core.runtime.state.DivergenceDetector;
import io.github.reactiveraft.core.runtime.state.SnapshotCatalog;
import io.github.reactiveraft.core.runtime.state.SnapshotFetcher;
import io.github.reactiveraft.core.runtime.state.SnapshotRequests;
import io.github.reactiveraft.core.runtime.state.SnapshotTaker;
import io.github.reactiveraft.core.runtime.state.StateDigests;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Builds, starts and stops the parts of a node. Only this class knows all of them. */
public final class NodeRuntime<C, Q, R> {

    private final Logger logger;
    private final NodeParts parts;
    private final Recovered recovered;
    private final RaftLoop loop;
    private final LogWriter writer;
    private final DiskHealth disk;
    private final Applier<C, R> applier;
    private final StateDigests<R> digests;
    private final StatusPublisher publisher;
    private final ClientFrontend<C, Q, R> frontend;
    private final InboundRpcs rpcs;
    private final RoleFlows roles;
    private final EffectRunner effects;
    private final PeerClients peers;
    private final PeerParts identity;
    private final MemberParts members;
    private final ClusterSurvey survey;
    private final NodeDiagnosis diagnosis;
    private final NodeHealth health;
    private final NodeMeters meters;
    private final NodeClientGateway<C, Q, R> clients;
    private final WatchRegistry<R> watches;
    private final SnapshotCatalog snapshots;
    private final SnapshotTaker taker;
    private final SnapshotFetcher fetcher;
    private final GracefulShutdown shutdown;
    private final Administration administration;
    private final Sinks.One<Void> terminated = Sinks.one();
    private boolean isStopping;

    /** Builds a node from what its storage held; nothing runs yet. */
    public NodeRuntime(
            NodeParts parts,
            Recovered recovered,
            Binding binding,
            StateMachine<C, Q, R> machine,
            ILoggerFactory loggers) {
        this.logger = loggers.getLogger(NodeRuntime.class.getName());
        this.parts = parts;
        this.recovered = recovered;
        RaftSettings settings = parts.settings();
        NodeId self = settings.node();
        EntryTimestamps logClock = new EntryTimestamps(parts, recovered.lastTimestamp());
        Handshaker handshaker = new Handshaker(parts, this::loop, logClock, this::introduced);
        peers = new PeerClients(parts, () -> loop().view(), this::heard, handshaker);
        InboundContacts contacts = new InboundContacts(parts, peers, logClock);
        health = new NodeHealth(parts, contacts);
        meters = new NodeMeters(parts, health);
        loop = new RaftLoop(new RaftCore(self, recovered, binding), parts.loop(), meters);
        disk = new DiskHealth(parts);
        writer = new LogWriter(
                parts.storage(), new IoLane(parts.io()), parts.loop(), cause -> loop.execute(() -> full(cause)));
        LogCache log = new LogCache(parts, settings.limits().tailBytes());
        publisher = new StatusPublisher(loop.view(), loggers);
        shutdown = new GracefulShutdown(parts, loop, publisher, () -> stop(new RaftException.Closed(self)));
        frontend = new ClientFrontend<>(loop, machine, parts, publisher, logClock::now, Mono.defer(this::versions));
        SnapshotMeta snapshot = recovered.snapshot();
        // The changes before this state are not told to anybody.
        ChangeRing<R> changes = new ChangeRing<>(
                machine.resultCodec(), settings.limits().watchBytes(), snapshot == null ? 0 : snapshot.index());
        watches = new WatchRegistry<>(
                self, changes, loop::execute, frontend.reads().caughtUp(), machine::topicOf, parts.loop());
        Replica<C, R> replica = new Replica<>(machine);
        digests = new StateDigests<>(parts, replica, machine.resultCodec());
        snapshots = new SnapshotCatalog(parts, snapshot, log.throttle());
        applier = new Applier<>(parts, log, replica, snapshots, digests, this::publish);
        ChecksWithoutId withoutId = new ChecksWithoutId(parts, loop, log, recovered, publisher, peers);
        identity = new PeerParts(
                parts, loop, handshaker, new NodeIdentity(parts, loop, peers, publisher, loggers), withoutId);
        roles = new RoleFlows(parts, peers, loop::view, loop.views(), loop.milestones(), log, snapshots, disk);
        taker = new SnapshotTaker(
                parts, replica, index -> loop.view().memberships().at(index), roles::lowestOffer, log.throttle());
        fetcher = new SnapshotFetcher(parts);
        members = new MemberParts(parts, loop, peers, roles, publisher, replica, frontend, withoutId.firstRelease());
        survey = new ClusterSurvey(parts, peers::members, loop::view, publisher);
        diagnosis = new NodeDiagnosis(
                parts, peers::members, loop::view, contacts, identity.problems(publisher::status, logClock::problem));
        administration = newAdministration();
        clients = new NodeClientGateway<>(
                machine,
                frontend,
                watches,
                publisher,
                parts,
                meters,
                new NodeClientGateway.Cluster(members.requests().once(), survey, diagnosis, administration));
        rpcs = new InboundRpcs(loop, publisher, roles::preVoted, router(log));
        effects = new EffectRunner(parts, loop, log, writer, disk, rpcs, roles, frontend, applier, taker, fetcher);
    }

    private RequestRouter router(LogCache log) {
        return new RequestRouter(
                loop,
                roles,
                members.answers(),
                administration,
                frontend,
                snapshots,
                new RepairEntrySource(parts, loop::view, log),
                digests,
                meters,
                clients);
    }

    private Administration newAdministration() {
        SnapshotRequests requests = new SnapshotRequests(parts, loop, publisher, applier, taker, snapshots);
        return new Administration(
                parts, loop, publisher, peers, roles::isReady, frontend.reads().caughtUp(), requests);
    }

    private Mono<CommandVersions> versions() {
        return members.versionInForce();
    }

    private RaftLoop loop() {
        return loop;
    }

    private void introduced(Sender from, String address) {
        peers.introduced(from, address);
    }

    /** Starts the transport, then the node. If the transport cannot start, this fails and nothing runs. */
    public Mono<Void> start() {
        RaftSettings settings = parts.settings();
        LocalNode local = new LocalNode(
                settings.cluster(),
                settings.group(),
                new Sender(settings.node(), recovered.incarnation()),
                settings.limits().entryBytes(),
                settings.limits().batchBytes());
        return identity.withoutId()
                .read()
                .thenMany(UserCodeGuard.from(Mono.defer(() -> {
                    loop.connect(effects, this::failed);
                    return parts.transport().start(local, identity.gate(rpcs));
                })))
                .then(Mono.fromRunnable(() -> {
                    peers.locate(loop.view());
                    if (loop.view().membership().isPlain() && !parts.settings().isJoining()) {
                        // Nobody else will tell the address of an initial member.
                        peers.members().forEach(peer -> parts.transport().peer(peer.id()));
                    }
                }))
                .then(terminated()
                        .or(Mono.create(sink -> loop.execute(() -> {
                            run();
                            sink.success();
                        }))));
    }

    private void run() {
        frontend.observe(meters);
        writer.timeWith(meters.stopwatch(NodeMetrics.Listener::synced));
        applier.timeWith(meters.stopwatch(NodeMetrics.Listener::applied));
        loop.follow(writer.durable(), effects::durable);
        loop.follow(loop.views(), publisher::stepped);
        loop.follow(loop.milestones().distinctUntilChanged(RaftView::memberships), this::locate);
        loop.follow(disk.changes(), publisher::disk);
        loop.follow(frontend.reads().waiters().checks(loop, publisher), checked -> {});
        SnapshotMeta snapshot = recovered.snapshot();
        if (snapshot != null) {
            frontend.reads().waiters().adopted(snapshot);
        }
        loop.follow(frontend.wakeups().run(), never -> {});
        loop.follow(applier.applied(), this::applied);
        loop.follow(taker.taken(), loop::emit);
        loop.follow(snapshots.verifier().sound(), sound -> {});
        loop.follow(fetcher.staged(), loop::emit);
        loop.follow(
                new DivergenceDetector(parts, peers::members, loop::view).differences(digests.taken()), warned -> {});
        loop.follow(frontend.reads().answers(), answered -> {});
        loop.follow(new LogRepair(parts, peers::members, loop::view, recovered.stranded()).found(), loop::emit);
        loop.follow(new MissingTailProbe(parts, peers::members, loop::view).answers(), loop::emit);
        loop.follow(roles.events(), this::onRoleEvent);
        loop.follow(members.run(identity::offerId).flux(), never -> {});
        loop.follow(identity.events(), loop::emit);
        loop.follow(diagnosis.reports(), report -> {});
        roles.enter(loop.view());
        logger.info(
                "node={} term={} lastIndex={} started cluster={} id={} members={}",
                parts.self(),
                loop.view().term(),
                recovered.lastIndex(),
                parts.settings().cluster(),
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

    /** Passes on what an applied entry produced: changes for watchers, and a result for its proposer. */
    private void publish(Applied<R> applied, long index) {
        watches.applied(index, applied.changes());
        frontend.proposals().applied(index, applied);
    }

    private void applied(Applier.Slice slice) {
        if (slice.isRestored()) {
            watches.restored(applier.lastApplied(), snapshots.newest());
        }
        taker.applied(slice);
        roles.announceCommit(watches.lastWithTopic());
        frontend.wakeups().applied(slice.last().term());
        frontend.reads().waiters().applied(applier.lastApplied());
        health.applied(applier.lastApplied(), loop.view());
        publisher.applied(applier.lastApplied());
    }

    /** Also makes a leader step down at once. */
    private void full(StorageException cause) {
        disk.full(cause);
        loop.step(new DiskStalled(loop.view().epoch()));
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
            logger.error("node={} term={} stops: {}", parts.self(), loop.view().term(), cause, cause);
            stop(new RaftException.Fatal(
                    parts.self() + " stopped: " + cause.getMessage() + "; restart it once that is mended", cause));
        }
    }

    /** In this order: clients, subscriptions, transport, the writes in progress, storage. On the loop only. */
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
        watches.close(cause);
        Mono<Void> storageClosed = parts.runOnIo(parts.storage()::close);
        loop.finish(parts.transport().stop().then(storageClosed).doFinally(signal -> end(cause)));
    }

    private void end(RaftException cause) {
        logger.info("node={} stopped", parts.self());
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

    public ClientFrontend<C, Q, R> frontend() {
        return frontend;
    }

    public WatchRegistry<R> watches() {
        return watches;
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

    public ClusterSurvey survey() {
        return survey;
    }

    public NodeDiagnosis diagnosis() {
        return diagnosis;
    }

    public Health health() {
        return health.conclude(publisher.status(), loop.view(), diagnosis.diagnose(), disk.sinceCheck());
    }

    public NodeMeters meters() {
        return meters;
    }

    public NodeMetrics measure(NodeMetrics.Listener listener) {
        return new Measurement(new Measurement.Sources(meters, health, loop, writer, applier, watches), listener);
    }

    public Administration administration() {
        return administration;
    }
}
