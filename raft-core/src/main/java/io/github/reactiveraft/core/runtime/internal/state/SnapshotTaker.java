package io.github.reactiveraft.core.runtime.internal.state;

import static java.time.temporal.ChronoUnit.SECONDS;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.protocol.Event.SnapshotTaken;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.runtime.internal.files.FileStore;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Takes snapshots of this node's state as a stream (§7), one at a time: captured between two commands, when the policy
 * says so, and written on the io thread in slices, between the log's writes. To be called on the loop only.
 */
public final class SnapshotTaker {

    /** The pause after a failed snapshot is this multiple of the time that the attempt took, which limits the load. */
    private static final int RETRY_FACTOR = 60;

    private static final Duration SHORTEST_RETRY_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_RETRY_PAUSE = Duration.ofMinutes(10);

    private final GroupContext group;
    private final int sliceBytes;
    private final GroupStorage storage;
    private final Replica<?, ?> replica;
    private final LongFunction<Membership> memberships;
    private final LongSupplier lowestOffer;
    private final Throttle throttle;
    private final TrailingLog trailing;
    private final FailingTasks.Task taking;
    private final Sinks.Many<Duration> retryPauses = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<Mono<SnapshotMeta>> captures =
            Sinks.many().unicast().onBackpressureBuffer();
    private BooleanSupplier isInQuestion = () -> false;
    private long entryCount;
    private long byteCount;
    private boolean isTaking;
    private boolean isWriting;
    private boolean isWanted;
    private Applier.Slice latest = Applier.Slice.RESTORED;

    /** No snapshot keeps the log up to this index, not even for peers that catch up. */
    private long erasedUpTo;

    private long capturedAt;
    private long failureCount;
    private String lastFailure = "";

    /** @param lowestOffer the index behind which the log must stay for peers that catch up, or a very high one */
    public SnapshotTaker(
            GroupContext group,
            GroupStorage storage,
            Replica<?, ?> replica,
            LongFunction<Membership> memberships,
            LongSupplier lowestOffer,
            Throttle throttle) {
        this.group = group;
        this.sliceBytes = group.tuning().intOf(Limit.SNAPSHOT_SLICE_BYTES);
        this.storage = storage;
        this.replica = replica;
        this.memberships = memberships;
        this.lowestOffer = lowestOffer;
        this.throttle = throttle;
        this.trailing = new TrailingLog(group.settings().snapshots());
        this.taking = group.failing().task();
    }

    /** Puts off snapshots while the state may be wrong, because they would replace a log that is right. */
    public void postponeWhile(BooleanSupplier condition) {
        isInQuestion = condition;
    }

    /** These commands were applied last; none if a snapshot was restored. No other is applied before this returns. */
    public void applied(Applier.Slice slice) {
        latest = slice;
        if (slice.isRestored()) {
            resetCounts();
            taking.succeeded();
            return;
        }
        entryCount += slice.count();
        byteCount += slice.byteCount();
        if (isWriting) {
            group.heap().keepsForSnapshot(byteCount);
        }
        trailing.applied(slice.last().index(), slice.count(), slice.byteCount());
        SnapshotPolicy policy = group.settings().snapshots();
        isWanted |= group.files()
                .store()
                .filter(store -> store.takeWishForCheckpoint(fileStorage().isPresent()))
                .isPresent();
        if (!isTaking && (isWanted || entryCount >= policy.entryCount() || byteCount >= policy.byteCount())) {
            capture(slice);
        }
    }

    /** Takes a snapshot whatever the policy says, if none is under way and this is the index that was applied last. */
    void takeAt(long index) {
        if (!isTaking && latest.last().index() == index) {
            capture(latest);
        }
    }

    /** Takes a snapshot after the next slice whatever the policy says, if none is under way. */
    void takeAfterNextSlice() {
        isWanted = !isTaking;
    }

    /** Lets the next snapshots drop the log up to this index, whatever the policy says. */
    public void dropUpTo(long index) {
        erasedUpTo = index;
    }

    /** How many snapshots were given up. */
    long failureCount() {
        return failureCount;
    }

    /** A snapshot has the whole state, so a failure of an earlier one no longer matters. */
    void onStateCovered() {
        taking.succeeded();
    }

    boolean isFailing() {
        return taking.problem().isPresent();
    }

    /** Emits for each failed snapshot the time until the next attempt is due. */
    Flux<Duration> retryPauses() {
        return retryPauses.asFlux();
    }

    String lastFailure() {
        return lastFailure;
    }

    private void capture(Applier.Slice slice) {
        Membership members = memberships.apply(slice.last().index());
        // The initial members are not in the log, so a node that joins knows no members before the first change.
        if (members.equals(Membership.NONE)) {
            return;
        }
        if (replica.isWithinCommand()) {
            isWanted = true;
            return;
        }
        if (isInQuestion.getAsBoolean()) {
            isWanted = true;
            return;
        }
        capturedAt = group.time().nanos();
        isTaking = true;
        isWriting = true;
        isWanted = false;
        resetCounts();
        SnapshotMeta meta = new SnapshotMeta(slice.last(), slice.timestamp(), members);
        captures.emitNext(staging(meta), FAIL_FAST);
    }

    /** Captures the state before any later change, and returns what stages it. */
    private Mono<SnapshotMeta> staging(SnapshotMeta meta) {
        FileStore store = group.files().store().orElse(null);
        if (store == null) {
            return write(meta, group.threads().capture(replica::snapshot));
        }
        return fileStorage()
                .map(files -> store.stageFiles(replica, manifest -> {
                            trailing.hasFiles(manifest.byteCount());
                            return files.create(meta, manifest);
                        })
                        .thenReturn(meta))
                .orElseGet(() -> store.stageStream(replica, chunks -> write(meta, chunks)))
                .doOnError(group.files()::inspect)
                .onErrorMap(failure -> !isSurvivable(failure), CaptureException::new);
    }

    /** Empty if snapshots are streams. Snapshots of files need feature level 1, at which the cluster has an id. */
    private Optional<FileSnapshotStorage> fileStorage() {
        return group.files().store().isPresent()
                        && replica.cluster() != null
                        && storage.log().snapshots() instanceof FileSnapshotStorage files
                ? Optional.of(files)
                : Optional.empty();
    }

    private void resetCounts() {
        entryCount = 0;
        byteCount = 0;
    }

    /** Emits each staged snapshot, on the loop. If the disk has no room or fails, another snapshot is tried later. */
    public Flux<SnapshotTaken> taken() {
        // concatMap keeps its last subscription, which must not keep the captured state until the next snapshot.
        return captures.asFlux().concatMap(staging -> stage(staging).onTerminateDetach(), 1);
    }

    private Mono<SnapshotTaken> stage(Mono<SnapshotMeta> staging) {
        return group.speed()
                .duringSnapshot(staging)
                .publishOn(group.loop())
                .doOnTerminate(() -> {
                    isWriting = false;
                    group.heap().keepsForSnapshot(0);
                })
                .doOnNext(meta -> taking.succeeded())
                .map(meta -> new SnapshotTaken(meta, keepFrom(meta)))
                .onErrorResume(CaptureException.class, failure -> giveUp("take", failure.getCause()))
                .onErrorResume(StorageFailures::costsOneSnapshot, failure -> giveUp("keep", failure));
    }

    /**
     * Nothing depends on this snapshot yet. Only another attempt can tell whether the cause is gone, so the report says
     * of which time it speaks.
     */
    private Mono<SnapshotTaken> giveUp(String what, @Nullable Throwable cause) {
        long nanos = Math.min((group.time().nanos() - capturedAt) * RETRY_FACTOR, LONGEST_RETRY_PAUSE.toNanos());
        Duration pause = Duration.ofNanos(Math.max(nanos, SHORTEST_RETRY_PAUSE.toNanos()));
        Instant now = Instant.ofEpochMilli(group.time().wallMillis());
        String option = group.host().isShared() ? " --group " + group.settings().group() : "";
        taking.failed(
                "cannot " + what + " a snapshot of its state, as of its last attempt at " + now.truncatedTo(SECONDS)
                        + " (" + cause + "), so its log grows: remove the cause if it is still there. The next attempt"
                        + " is due at " + now.plus(pause).truncatedTo(SECONDS) + ", or at once with 'raft snapshot"
                        + option + " --node " + group.self() + "'",
                cause);
        failureCount++;
        lastFailure = String.valueOf(cause);
        isTaking = false;
        retryPauses.emitNext(pause, FAIL_FAST);
        return Mono.empty();
    }

    private Mono<SnapshotMeta> write(SnapshotMeta meta, Flux<ByteBuffer> chunks) {
        return storage.onIo(() -> storage.log().snapshots().create(meta))
                .flatMap(writer -> write(chunks, writer))
                .thenReturn(meta);
    }

    private Mono<Void> write(Flux<ByteBuffer> chunks, SnapshotWriter writer) {
        // The chunks are requested on the io thread. Not by subscribeOn: a cancellation would interrupt the thread.
        return storage.onIo(() -> true)
                .flux()
                .concatMap(ready -> chunks, 0)
                .onErrorMap(CaptureException::new)
                .concatMap(chunk -> inSlices(chunk.duplicate(), writer), 0)
                .then(storage.runOnIo(writer::finish))
                .onErrorResume(
                        SnapshotTaker::isSurvivable,
                        failure -> storage.runOnIo(writer::discard).then(Mono.error(failure)));
    }

    /** However large a chunk is, a write of the log waits for one slice only. */
    private Flux<Void> inSlices(ByteBuffer chunk, SnapshotWriter writer) {
        return storage.onIo(() -> {
                    int length = Math.min(chunk.remaining(), sliceBytes);
                    writer.write(chunk.slice(chunk.position(), length));
                    chunk.position(chunk.position() + length);
                    return length;
                })
                .filter(length -> !group.heap().waitsForSnapshot())
                .flatMap(throttle::pauseAfter)
                .repeat(chunk::hasRemaining);
    }

    /** Any other failure is a bug, and stops the node. */
    private static boolean isSurvivable(Throwable failure) {
        return failure instanceof CaptureException || StorageFailures.costsOneSnapshot(failure);
    }

    private long keepFrom(SnapshotMeta snapshot) {
        long unwanted = Math.max(
                replica.compactionIndex() <= snapshot.index() ? replica.compactionIndex() : 0,
                Math.min(erasedUpTo, snapshot.index()));
        return Math.max(unwanted, Math.min(trailing.lastDropped(snapshot.index()), lowestOffer.getAsLong())) + 1;
    }

    /** The snapshot was adopted, or never will be: another one may take its place on the disk. */
    public void settled() {
        isTaking = false;
    }

    /** The state machine failed, not the disk. */
    private static final class CaptureException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        CaptureException(Throwable cause) {
            super(cause);
        }
    }
}
