package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.BlockingThreads;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import io.github.reactiveraft.core.runtime.internal.loop.Stopwatch;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Applies committed entries in order, as a stream on the loop, in slices. After so many entries or so much time, other
 * tasks of the loop run first, so that a heartbeat never waits for a long catch-up. For a state machine that blocks,
 * each slice is a {@link BlockingBatch}.
 */
public final class Applier<C, R> {

    private static final int CLOCK_EVERY = 16;
    private static final Duration MEMORY_PAUSE = Duration.ofMillis(2);

    private final GroupContext group;
    private final int sliceCount;
    private final long sliceNanos;
    private final LogCache log;
    private final Replica<C, R> replica;
    private final SnapshotCatalog snapshots;
    private final StateDigests<R> digests;
    private final Stopwatch stopwatch;
    private final ObjLongConsumer<Applied<R>> output;
    private final DrainLoop drain = new DrainLoop();
    private final DrainLoop silences = new DrainLoop();
    private EntryBatch loaded = EntryBatch.empty();
    private long commitIndex;
    private long lastApplied;
    private boolean isInBlockingBatch;
    private boolean hasBegun;
    private long appliedAt;
    private boolean isSilent;

    private volatile int sessionCount;
    /** The last index of a snapshot that replaces the log: entries before it are not looked for. */
    private long resetIndex;

    /**
     * @param stopwatch times each slice
     * @param output receives the outcome of every entry, in order; on the loop
     */
    public Applier(
            GroupContext group,
            LogCache log,
            Replica<C, R> replica,
            SnapshotCatalog snapshots,
            StateDigests<R> digests,
            Stopwatch stopwatch,
            ObjLongConsumer<Applied<R>> output) {
        this.group = group;
        this.sliceCount = group.tuning().intOf(Limit.APPLY_SLICE_ENTRIES);
        this.sliceNanos = group.tuning().valueOf(Limit.APPLY_SLICE_TIME);
        this.log = log;
        this.replica = replica;
        this.snapshots = snapshots;
        this.digests = digests;
        this.stopwatch = stopwatch;
        this.output = output;
    }

    /**
     * Entries that were applied in one go.
     *
     * @param last the last of them, {@link EntryId#NONE} if a snapshot was restored instead
     * @param timestamp of that entry, in milliseconds since the epoch
     */
    public record Slice(EntryId last, long timestamp, int count, long byteCount) {

        static final Slice RESTORED = new Slice(EntryId.NONE, 0, 0, 0);

        public boolean isRestored() {
            return count == 0;
        }
    }

    /** The sessions in the state after the latest slice; from any thread. */
    public int sessionCount() {
        return sessionCount;
    }

    public long lastApplied() {
        return lastApplied;
    }

    /** Whether the state machine's own thread is taking the state beyond {@link #lastApplied}. */
    boolean isInBlockingBatch() {
        return isInBlockingBatch;
    }

    /** Whether any entry has begun to be applied, so that the state may be neither the initial one nor a snapshot's. */
    public boolean hasBegun() {
        return hasBegun;
    }

    /** Everything up to this index is committed, and on disk here; on the loop only. */
    public void commit(long index) {
        commitIndex = index;
        group.threads().committed(index);
        drain.wake();
    }

    /** The check of the replay no longer holds the entries back; on the loop only. */
    public void resume() {
        drain.wake();
    }

    /** This snapshot replaces the log: nothing is applied until it is adopted and restored; on the loop only. */
    public void suspend(SnapshotMeta snapshot) {
        resetIndex = snapshot.index();
        endJoinIfOver();
    }

    /** The snapshot replaces the state if it is later; on the loop only. */
    public void adopted(SnapshotMeta snapshot) {
        snapshots.adopted(snapshot);
        drain.wake();
    }

    /** Applies entries, and emits each slice. Fails if the log cannot be read or the state machine throws. */
    public Flux<Slice> applied() {
        // A close may overtake the failure, and must not take the digest of a state that is half changed.
        return drain.rounds(this::slice, this::hasMore)
                .doOnError(failure -> digests.forget())
                .doOnNext(slice -> {
                    endJoinIfOver();
                    beginPeriod();
                    sessionCount = replica.sessionCount();
                    group.heap().keepsReplies(replica.replyBytes());
                    loaded = loaded.lastIndex() > lastApplied ? loaded : EntryBatch.empty();
                });
    }

    private void beginPeriod() {
        appliedAt = group.time().nanos();
        isSilent = false;
        silences.wake();
    }

    /** Never ends. It has a digest taken when no entry has come for a period, and has no timer once that succeeds. */
    public Flux<Void> silences() {
        return silences.rounds(this::awaitSilence);
    }

    private Mono<Void> awaitSilence() {
        LongSupplier left =
                () -> appliedAt + StateDigests.PERIOD.toNanos() - group.time().nanos();
        if (lastApplied == 0 || isSilent) {
            return Mono.empty();
        }
        return Mono.defer(() -> Mono.delay(Duration.ofNanos(Math.max(0, left.getAsLong())), group.loop()))
                .repeat(() -> left.getAsLong() > 0)
                .then(Mono.fromRunnable(() -> {
                    isSilent = true;
                    drain.wake();
                }));
    }

    private boolean hasMore() {
        return resetIndex <= lastApplied && lastApplied < commitIndex && !digests.isHeld();
    }

    private Mono<Slice> slice() {
        endJoinIfOver();
        SnapshotMeta snapshot = snapshots.newest();
        if (snapshot != null && snapshot.index() > lastApplied) {
            digests.onRestoring(snapshot.index());
            group.heap().endJoin();
            return snapshots
                    .restore(snapshot, replica)
                    .then(group.threads().change(() -> SnapshotDigests.check(group, snapshot, replica)))
                    // The observer is told even so, because a test kit can say better what is wrong with the state.
                    .doOnError(
                            SnapshotDigests.WrongStateException.class,
                            wrong -> group.observer().onRestored(snapshot))
                    .map(index -> restored(snapshot));
        }
        if (!hasMore()) {
            return isSilent ? digestOfSilence() : Mono.empty();
        }
        if (group.heap().waitsForSnapshot()
                || (replica.isWithinCommand()
                        && !group.heap().tryJoin(group.time().nanos()))) {
            return Mono.delay(MEMORY_PAUSE, group.loop()).then(Mono.empty());
        }
        hasBegun = true;
        return group.threads() instanceof BlockingThreads
                ? available().flatMap(this::applyBlocking)
                : available().map(entries -> stopwatch.time(() -> apply(entries)));
    }

    private void endJoinIfOver() {
        if (!replica.isWithinCommand() || !hasMore()) {
            group.heap().endJoin();
        }
    }

    private Mono<Slice> digestOfSilence() {
        return group.threads()
                .look(() -> Optional.ofNullable(digests.take()))
                .publishOn(group.loop())
                .doOnNext(taken -> {
                    digests.keep(taken.orElse(null));
                    if (digests.needsRetry()) {
                        beginPeriod();
                    }
                })
                .then(Mono.empty());
    }

    private Mono<Slice> applyBlocking(EntryBatch available) {
        int count = (int) Math.min(group.tuning().intOf(Limit.BLOCKING_BATCH_ENTRIES), commitIndex - lastApplied);
        int bytes = group.limits().batchBytes();
        EntryBatch entries = log.hasInMemory(lastApplied + 1)
                ? log.fromMemory(lastApplied + 1, count, bytes)
                : available.limit(count, bytes);
        BlockingBatch<R> batch = new BlockingBatch<>(entries, replica, digests, group.time());
        isInBlockingBatch = true;
        return group.threads().change(() -> stopwatch.time(batch::apply)).map(last -> {
            EntryBatch applied = batch.publish(output);
            lastApplied = last;
            isInBlockingBatch = false;
            group.observer().onApplied(applied);
            log.applied(applied.count(), applied.byteCount());
            return new Slice(applied.lastId(), applied.timestamp(last), applied.count(), applied.byteCount());
        });
    }

    private Slice restored(SnapshotMeta snapshot) {
        lastApplied = snapshot.index();
        digests.onRestored(snapshot.lastIncluded());
        group.observer().onRestored(snapshot);
        return Slice.RESTORED;
    }

    /** The next entries; empty if they have just left memory, and the next try reads them from disk. */
    private Mono<EntryBatch> available() {
        long next = lastApplied + 1;
        if (log.hasInMemory(next)) {
            loaded = EntryBatch.empty();
            return Mono.<EntryBatch>fromSupplier(() -> log.hasInMemory(next) ? log.partFromMemory(next) : null)
                    .subscribeOn(group.loop());
        }
        if (next >= loaded.firstIndex() && next <= loaded.lastIndex()) {
            return Mono.fromSupplier(() -> loaded.from(next)).subscribeOn(group.loop());
        }
        // Later entries may be replaced before the batch arrives here, because they are not committed yet.
        long committed = commitIndex;
        // The parts of a command are committed a few at a time.
        return log.fromDisk(
                        next, replica.isWithinCommand() ? group.limits().batchBytes() : log.windowBytes(group.limits()))
                .map(batch -> batch.upTo(committed))
                .doOnNext(batch -> loaded = batch);
    }

    /** Begins with these entries, and goes on with those in memory while the slice has room. */
    private Slice apply(EntryBatch available) {
        long deadline = group.time().nanos() + sliceNanos;
        int count = 0;
        long byteCount = 0;
        EntryBatch applied;
        do {
            EntryBatch next = count == 0 ? available : log.partFromMemory(lastApplied + 1);
            applied = applyUntil(deadline, next.upTo(commitIndex).limit(sliceCount - count, Integer.MAX_VALUE));
            count += applied.count();
            byteCount += applied.byteCount();
        } while (count < sliceCount
                && hasMore()
                && log.hasInMemory(lastApplied + 1)
                && group.time().nanos() < deadline);
        log.applied(count, byteCount);
        return new Slice(applied.lastId(), applied.timestamp(lastApplied), count, byteCount);
    }

    private EntryBatch applyUntil(long deadline, EntryBatch batch) {
        long index = batch.firstIndex();
        do {
            apply(batch, index);
            lastApplied = index++;
        } while (index <= batch.lastIndex()
                && !digests.isHeld()
                && (index % CLOCK_EVERY != 0 || group.time().nanos() < deadline));
        EntryBatch applied = batch.upTo(lastApplied);
        group.observer().onApplied(applied);
        return applied;
    }

    private void apply(EntryBatch batch, long index) {
        Applied<R> applied = replica.apply(batch, index);
        if (digests.isDueAfter(batch, index, applied)) {
            digests.keep(digests.take());
        }
        output.accept(applied, index);
    }
}
