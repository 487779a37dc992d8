package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.admin.Erasures;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.execution.ExecutionStage;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.loop.Stopwatch;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeHealth;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.state.Applier;
import io.github.reactiveraft.core.runtime.internal.state.DigestRecorder;
import io.github.reactiveraft.core.runtime.internal.state.DivergenceDetector;
import io.github.reactiveraft.core.runtime.internal.state.LogCompaction;
import io.github.reactiveraft.core.runtime.internal.state.ReplayCheck;
import io.github.reactiveraft.core.runtime.internal.state.ReplayedChanges;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotDigests;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotRequests;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotTaker;
import io.github.reactiveraft.core.runtime.internal.state.StateDigests;
import io.github.reactiveraft.core.runtime.internal.state.WitnessRequests;
import io.github.reactiveraft.core.runtime.internal.watch.ChangeRing;
import io.github.reactiveraft.core.runtime.internal.watch.ChangeTopics;
import io.github.reactiveraft.core.runtime.internal.watch.LocalWatches;
import io.github.reactiveraft.core.runtime.internal.watch.WatchRegistry;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Builds, connects and runs the parts of a {@link NodeRuntime} around the state machine: those that take commands and
 * reads, apply entries, tell watchers, and take snapshots.
 */
final class StateParts<C, Q, R> {

    private static final Logger LOG = LoggerFactory.getLogger(StateParts.class);

    final StateMachine<C, Q, R> machine;
    final ClientFrontend<C, Q, R> frontend;
    final WatchRegistry<R> watches;
    final LocalWatches<R> localWatches;
    final Replica<C, R> replica;
    final ReplayCheck replay;
    final StateDigests<R> digests;
    final DigestRecorder recorder;
    final Applier<C, R> applier;
    final SnapshotTaker taker;
    final SnapshotRequests snapshotRequests;
    final LogCompaction compaction;
    final Erasures erasures;

    private final ReplayedChanges<R> changes;
    private final ExecutionStage<R> executions;
    private final ReplicationParts replication;
    private final GroupContext group;
    private final RaftLoop loop;
    private final SnapshotCatalog snapshots;
    private boolean hasDispute;

    /** @param versions tells the command version in force; it is subscribed to only after the start */
    StateParts(ReplicationParts replication, StateMachine<C, Q, R> machine, Mono<CommandVersions> versions) {
        this.replication = replication;
        this.machine = machine;
        this.group = replication.group;
        this.loop = replication.loop;
        this.snapshots = replication.snapshots;
        StatusPublisher publisher = replication.publisher;
        NodeMeters meters = replication.meters;

        frontend = new ClientFrontend<>(
                loop, machine, group, replication.transport, publisher, replication.logClock::now, versions, meters);
        watches = newWatchRegistry();
        localWatches = new LocalWatches<>(watches, machine::resultCodec, frontend::ownForwardedIndex);
        replica = new Replica<>(
                machine, group.use()::changing, SnapshotDigests.areUsed(group, replication.storage), group.tuning());
        replay = ReplayCheck.of(group, replication.storage, machine, replication.recovered.lastIndex());
        digests = new StateDigests<>(group, replica, machine.resultCodec(), replay);
        recorder = new DigestRecorder(group, replication.storage, replay);
        changes = new ReplayedChanges<>(
                replay,
                machine.resultCodec(),
                group.limits().watchBytes(),
                (emitted, index) -> watches.applied(index, emitted));
        Stopwatch applies = meters.stopwatch(NodeMetrics.Listener::applied);
        applier = new Applier<>(group, replication.cache, replica, snapshots, digests, applies, this::publish);
        taker = newSnapshotTaker();
        taker.postponeWhile(() -> replay.isPending() || replica.foreignData().isPresent());
        frontend.reads().waiters().postponeWhile(() -> replay.isPending() && applier.hasBegun());
        snapshotRequests = new SnapshotRequests(group, loop, publisher, applier, taker, snapshots);
        compaction = new LogCompaction(snapshotRequests, replica);
        erasures = new Erasures(
                replication.storage,
                snapshotRequests,
                machine,
                replica,
                watches,
                frontend.emptyEntry(),
                frontend.reads().caughtUp());
        executions = new ExecutionStage<>(
                group,
                loop,
                replica,
                frontend.proposals(),
                replication.writer::groupBytes,
                replication.writer::isSlow,
                replication::roundTripNanos);
    }

    private WatchRegistry<R> newWatchRegistry() {
        SnapshotMeta snapshot = snapshots.newest();
        // The changes before this state are not told to anybody.
        ChangeRing<R> ring = new ChangeRing<>(
                machine.resultCodec(), group.limits().watchBytes(), snapshot == null ? 0 : snapshot.index());
        return new WatchRegistry<>(
                group.self(),
                ring,
                loop::execute,
                frontend.reads().caughtUp(),
                ChangeTopics.of(machine),
                group.loop(),
                replication.logClock.start());
    }

    private SnapshotTaker newSnapshotTaker() {
        return new SnapshotTaker(
                group,
                replication.storage,
                replica,
                index -> loop.view().memberships().at(index),
                replication.roles.followers()::retainedIndex,
                replication.cache.throttle());
    }

    /**
     * Starts the streams that execute and apply commands, take snapshots, and check the state.
     *
     * @param afterApply runs each time that the state has moved on, before the node's status shows that
     */
    void run(Consumer<Applier.Slice> afterApply) {
        loop.follow(executions.batches(), proposed -> {});
        loop.follow(compaction.run(), adopted -> {});
        loop.follow(erasures.run(), erased -> {});
        loop.follow(applier.applied(), slice -> appliedUnlessDisputed(slice, afterApply));
        loop.follow(applier.silences(), never -> {});
        loop.follow(taker.taken().delayUntil(taken -> recorder.storeMark()), loop::emit);
        loop.follow(snapshots.verifier().sound(), sound -> {});
        loop.follow(snapshots.voiding().retries(), never -> {});
        loop.follow(group.files().damage().publishOn(group.loop()).flux(), never -> {});
        loop.follow(replication.storage.lostFiles(group).flux(), never -> {});
        DivergenceDetector divergence = new DivergenceDetector(
                group, replication.peers::members, loop::view, recorder::onCompared, replay::onAgreed);
        loop.follow(divergence.differences(digests.taken()), warned -> {});
        loop.follow(digests.divergences(), recorder::onCompared);
        loop.follow(recorder.run(), stored -> {});
        loop.follow(digests.taken(), taken -> recorder.wake());
    }

    /** Passes on what an applied entry produced: changes for watchers, and a result for its proposer. */
    private void publish(Applied<R> applied, long index) {
        changes.applied(index, applied.changes());
        frontend.proposals().applied(index, applied);
    }

    /**
     * Passes on an applied slice, unless the replay is in dispute. Then it asks the other members for their digests,
     * and nobody hears of the state, so the node is not ready meanwhile.
     */
    private void appliedUnlessDisputed(Applier.Slice slice, Consumer<Applier.Slice> afterApply) {
        if (replay.needsWitnesses()) {
            hasDispute = true;
            loop.follow(
                    new WitnessRequests(group, replication.peers::members, loop::view)
                            .askAll(slice.last().index())
                            .filter(answers -> replay.needsWitnesses())
                            .doOnNext(answers ->
                                    replay.onWitnesses(new Quorum(loop.view().membership()), answers)),
                    answers -> {
                        appliedUnlessDisputed(slice, afterApply);
                        applier.resume();
                    });
        } else if (!replay.isDisputed()) {
            if (hasDispute) {
                endDispute(slice);
            }
            applied(slice, afterApply);
        }
    }

    private void endDispute(Applier.Slice slice) {
        hasDispute = false;
        LOG.warn(
                "node={} index={} had another state before its restart than its replay gives, and goes on with that of the"
                        + " other members; some of its earlier answers may have been wrong: see docs/operate/divergence.md",
                group.logName(),
                applier.lastApplied());
        if (!slice.isRestored()) {
            changes.confirmed();
            recorder.wake();
        }
    }

    /** Tells those that wait for the state that it has moved on. */
    private void applied(Applier.Slice slice, Consumer<Applier.Slice> afterApply) {
        if (replica.foreignData().isPresent() && hasWholeLog(slice)) {
            replica.requireOwnData();
        }
        if (slice.isRestored()) {
            changes.restored();
            watches.restored(applier.lastApplied(), snapshots.newest());
        }
        taker.applied(slice);
        compaction.applied();
        executions.applied(slice.last().term());
        replication.roles.followers().announceCommit(applier.lastApplied(), watches.lastWithTopic());
        frontend.applied(slice.last().term());
        frontend.reads().waiters().applied(applier.lastApplied());
        afterApply.accept(slice);
        replication.health.applied(applier.lastApplied(), loop.view());
        replication.publisher.applied(applier.lastApplied());
    }

    /** Whether the state has all entries of earlier terms, and those that the leader has lately called committed. */
    private boolean hasWholeLog(Applier.Slice slice) {
        RaftView view = loop.view();
        NodeHealth health = replication.health;
        health.applied(applier.lastApplied(), view);
        return slice.last().term() == view.term()
                && (view.role() == Role.LEADER || health.applyLag() == 0 || health.isRecent(view));
    }
}
