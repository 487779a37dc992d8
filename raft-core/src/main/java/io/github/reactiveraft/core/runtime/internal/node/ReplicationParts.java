package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event.DiskStalled;
import io.github.reactiveraft.core.protocol.RaftCore;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.internal.diagnosis.InboundRequestTracker;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import io.github.reactiveraft.core.runtime.internal.log.EntryTimestamps;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.log.LogWriter;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.loop.Stopwatch;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeHealth;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.peer.Handshaker;
import io.github.reactiveraft.core.runtime.internal.peer.LogRepair;
import io.github.reactiveraft.core.runtime.internal.peer.MissingTailProbe;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.role.RoleFlows;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotFetcher;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.ILoggerFactory;

/**
 * Builds and connects the parts of a {@link NodeRuntime} that keep the log, and replicate it: the loop with the core,
 * the peers, the disk, and the roles. They know nothing of the state machine.
 */
final class ReplicationParts {

    final GroupContext group;
    final GroupStorage storage;
    final RaftTransport transport;
    final Recovered recovered;

    final EntryTimestamps logClock;
    final Handshaker handshaker;
    final PeerClients peers;
    final InboundRequestTracker contacts;
    final NodeHealth health;
    final NodeMeters meters;
    final RaftLoop loop;
    final StatusPublisher publisher;

    final DiskHealth disk;
    final LogWriter writer;
    final LogCache cache;
    final SnapshotCatalog snapshots;
    final SnapshotFetcher fetcher;
    final Succession succession;
    final RoleFlows roles;

    /**
     * Callbacks to parts that are built later. They are used only after the start.
     *
     * @param heard takes the status or refusal of a peer, on any thread
     * @param failed stops the node
     * @param isAdmitted whether the node's identity lets it start an election
     */
    record Callbacks(
            Supplier<Effect.Handler> effects,
            Consumer<PeerReply> heard,
            Consumer<Throwable> failed,
            Predicate<RaftView> isAdmitted) {}

    ReplicationParts(
            GroupContext group,
            GroupStorage storage,
            RaftTransport transport,
            Recovered recovered,
            ClusterBindingState binding,
            LeaderPolicy leaders,
            ILoggerFactory loggers,
            Callbacks later) {
        this.group = group;
        this.storage = storage;
        this.transport = transport;
        this.recovered = recovered;

        logClock = new EntryTimestamps(group, lastEntry(recovered), recovered.lastTimestamp());
        handshaker = new Handshaker(group, transport, this::loop, logClock, this::introduced);
        peers = new PeerClients(group, transport, () -> loop().view(), later.heard(), handshaker);
        contacts = new InboundRequestTracker(group, peers, logClock);
        health = new NodeHealth(group.withContactClock(), contacts);
        meters = new NodeMeters(group, health);
        RaftCore core = new RaftCore(group.self(), recovered, binding);
        loop = new RaftLoop(core, group.loop(), meters, later.effects(), later.failed());
        publisher = new StatusPublisher(loop.view(), loggers, group.logName());

        disk = new DiskHealth(group.pausable());
        Stopwatch syncs = meters.stopwatch(NodeMetrics.Listener::synced);
        writer = new LogWriter(group, storage.log(), new IoLane(storage.io()), syncs, this::diskFull);
        cache = new LogCache(group, storage, group.limits().tailBytes());
        snapshots = new SnapshotCatalog(group, storage, recovered.snapshot(), cache.throttle());
        fetcher = new SnapshotFetcher(group, storage, transport);
        succession = group.host().succession(group.time(), leaders);
        roles = newRoleFlows(later.isAdmitted());
    }

    static EntryId lastEntry(Recovered recovered) {
        List<TermRun> terms = recovered.termRuns();
        return terms.isEmpty()
                ? recovered.base()
                : new EntryId(terms.get(terms.size() - 1).term(), recovered.lastIndex());
    }

    private RoleFlows newRoleFlows(Predicate<RaftView> isAdmitted) {
        return new RoleFlows(
                group.pausable(),
                peers,
                new ConnectionCheck(group, peers, loop::view, this::isSound),
                new RoleFlows.Views(loop::view, loop.views(), loop.milestones()),
                cache,
                snapshots,
                disk,
                succession,
                isAdmitted);
    }

    /** Starts the streams that look for the entries which a damaged log has lost. */
    void runLogRepair() {
        loop.follow(
                new LogRepair(group, storage, peers::members, loop::view, recovered.stranded()).found(), loop::emit);
        loop.follow(new MissingTailProbe(group, storage, peers::members, loop::view).answers(), loop::emit);
    }

    /** How long the latest heartbeats to a majority took; 0 if that is not known. */
    long roundTripNanos() {
        return roles.followers().roundTripNanos(loop.view().membership());
    }

    private boolean isSound() {
        return publisher.status().storage() == StorageHealth.OK && !group.isMachineBehind();
    }

    private RaftLoop loop() {
        return loop;
    }

    private void introduced(Sender from, String address) {
        peers.introduced(from, address);
    }

    /** Records that the disk is full, and makes a leader step down at once; from any thread. */
    private void diskFull(StorageException cause) {
        loop.execute(() -> {
            disk.full(cause);
            loop.step(new DiskStalled(loop.view().epoch()));
        });
    }
}
