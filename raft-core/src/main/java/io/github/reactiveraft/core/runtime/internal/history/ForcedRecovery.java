package io.github.reactiveraft.core.runtime.internal.history;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.api.spi.ClusterIdentityStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.identity.ClusterOptions;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import io.github.reactiveraft.core.runtime.internal.state.ReplayCheck;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotDigests;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Completes a forced recovery before the node runs. The storage has appended an entry that makes this node the only
 * voter, in the first term of a new era. Only the state machine can turn that log into a state, so the node replays it
 * here, and replaces it with the first snapshot of a {@link FirstSnapshotWriter}.
 *
 * <p>Adopting the snapshot is the last step. After a crash before it, the log is as it was, and the next start begins
 * again with another id: nobody has seen the first one.
 */
public final class ForcedRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(ForcedRecovery.class);
    private static final int PART_BYTES = 1024 * 1024;

    private final GroupContext group;
    private final GroupStorage storage;
    private final Recovered old;
    private final ClusterIdentityStorage identities;
    private final Replica<?, ?> replica;
    private final ReplayCheck check;
    private final SnapshotMeta first;
    private long lastApplied;

    private ForcedRecovery(
            GroupContext group,
            GroupStorage storage,
            Recovered old,
            ClusterIdentityStorage identities,
            StateMachine<?, ?, ?> machine) {
        this.group = group;
        this.storage = storage;
        this.old = old;
        this.identities = identities;
        this.replica = new Replica<>(machine, () -> {}, SnapshotDigests.areUsed(group, storage), group.tuning());
        this.check = ReplayCheck.of(group, storage, machine, 0);
        this.lastApplied = old.snapshot() == null ? 0 : old.snapshot().index();
        check.onRestoring(lastApplied);
        long now = Math.max(group.time().wallMillis(), old.lastTimestamp());
        this.first = new SnapshotMeta(
                new EntryId(lastRun(old).term(), FirstSnapshotWriter.indexAfter(old.lastIndex(), now)),
                old.lastTimestamp(),
                Objects.requireNonNull(memberships(old).get(old.lastIndex())));
    }

    /**
     * Completes the recovery, if one is due. A cluster that is held at feature level 0, or whose storage keeps no id,
     * goes on with its log instead.
     *
     * @param found what the open storage holds, with its memberships
     * @return what the storage holds afterwards
     */
    public static Mono<Recovered> complete(
            GroupContext group,
            GroupStorage storage,
            Recovered found,
            StateMachine<?, ?, ?> machine,
            ClusterOptions options) {
        if (!isDue(group.self(), found)) {
            return Mono.just(found);
        }
        group.host().onForcedRecovery();
        return storage.onIo(() -> storage.log()
                        .clusterIdentity()
                        .filter(ids ->
                                options.maxFeatureLevel() > 0 || ids.read().isPresent()))
                .flatMap(Mono::justOrEmpty)
                .publishOn(group.loop())
                .flatMap(ids -> new ForcedRecovery(group, storage, found, ids, machine)
                        .run()
                        // After a success, every start begins by restoring the new snapshot.
                        .doOnError(failure -> group.use().changing())
                        .doOnCancel(group.use()::changing))
                .switchIfEmpty(storage.onIo(() -> found));
    }

    /** A member that was added later may have received the log up to the same entry, but is not its only voter. */
    public static boolean isDue(NodeId self, Recovered found) {
        Membership last = memberships(found).get(found.lastIndex());
        if (last == null || found.isDoubtful()) {
            return false;
        }
        long term = lastRun(found).term();
        return Era.of(term).number() > 0
                && term == Era.of(term).firstTerm()
                && List.copyOf(last.voters()).equals(List.of(self))
                && last.dataOf(self) == found.incarnation().drawn();
    }

    private static SortedMap<Long, Membership> memberships(Recovered found) {
        return Objects.requireNonNull(found.memberships(), "memberships");
    }

    private static TermRun lastRun(Recovered found) {
        return found.termRuns().get(found.termRuns().size() - 1);
    }

    private Mono<Recovered> run() {
        return restoreSnapshot()
                .thenMany(storage.onIo(() -> storage.log().read(lastApplied + 1, PART_BYTES))
                        .publishOn(group.loop())
                        .flatMap(entries -> group.threads().change(() -> apply(entries)))
                        .repeat(() -> lastApplied < old.lastIndex()))
                .then(Mono.fromRunnable(replica::requireOwnData))
                .then(group.host().completeRecoveredState(group.loop()))
                .then(Mono.defer(this::startHistory));
    }

    private Mono<Void> restoreSnapshot() {
        SnapshotMeta snapshot = old.snapshot();
        return snapshot == null
                ? Mono.empty()
                : new SnapshotCatalog(group, storage, snapshot, new Throttle(group, storage, () -> 0))
                        .restore(snapshot, replica)
                        .then(group.threads().change(() -> SnapshotDigests.check(group, snapshot, replica)))
                        .then();
    }

    private long apply(EntryBatch entries) {
        while (lastApplied < entries.lastIndex()) {
            replica.apply(entries, ++lastApplied);
            check.onApplied(entries.term(lastApplied), lastApplied, false);
            if (check.isDue()) {
                replica.endBatch();
                check.verify(replica);
                if (check.isDisputed()) {
                    throw check.refusal();
                }
            }
            if (lastApplied % group.tuning().intOf(Limit.BLOCKING_BATCH_ENTRIES) == 0) {
                replica.endBatch();
            }
        }
        replica.endBatch();
        return lastApplied;
    }

    /** The parent is taken from the log, because an interrupted attempt may have bound the directory to its id. */
    private Mono<Recovered> startHistory() {
        ClusterIdentity parent = replica.cluster();
        ClusterIdentity identity =
                ClusterIdentity.restored(ClusterId.random(group.random()), parent == null ? null : parent.id());
        return group.files()
                .store()
                .map(store -> store.stageStream(replica, state -> startHistory(identity, state)))
                .orElseGet(() -> startHistory(identity, group.threads().capture(replica::snapshot)));
    }

    private Mono<Recovered> startHistory(ClusterIdentity identity, Flux<ByteBuffer> state) {
        return storage.onIo(() -> storage.log().snapshots().create(first))
                .flatMap(writer -> stage(state, new FirstSnapshotWriter(identity, writer, false), writer))
                .then(storage.onIo(() -> adopt(identity)));
    }

    /** If this fails, the node does not start, and its next start deletes the staged file. */
    private Mono<Void> stage(Flux<ByteBuffer> state, FirstSnapshotWriter history, SnapshotWriter writer) {
        return state.concatMap(chunk -> storage.runOnIo(() -> history.write(chunk.duplicate())), 0)
                .then(storage.runOnIo(() -> {
                    history.finish();
                    writer.finish();
                }));
    }

    private Recovered adopt(ClusterIdentity identity) {
        EntryId last = first.lastIncluded();
        // The directories that the old members had mean nothing in the new cluster.
        HardState state = new HardState(old.hardState().term(), old.hardState().votedFor(), new TreeMap<>());
        identities.write(identity);
        storage.log()
                .write(List.of(new LogWrite(state, new SnapshotAdoption(first, last, true), 0, EntryBatch.empty())));
        LOG.warn(
                "node={} has completed a forced recovery: cluster {} begins at index={} with the state of index={}",
                group.logName(),
                identity,
                last.index(),
                old.lastIndex());
        return new Recovered(
                        old.incarnation(),
                        state,
                        first,
                        last,
                        List.of(),
                        last.index(),
                        first.timestamp(),
                        old.membership())
                .withMemberships(new TreeMap<>());
    }
}
