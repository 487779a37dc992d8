package io.github.reactiveraft.core.runtime.internal.state;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.protocol.Event.SnapshotTaken;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.runtime.internal.files.FileStore;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Takes snapshots of this node's state as a stream (§7), one at a time: captured between two commands, when the policy
 * says so, and written on the io thread in slices, between the log's writes. To be called on the loop only.
 */
public final class SnapshotTaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);
    private static final int SLICE_BYTES = 256 * 1024;

    /**
     * The log that is kept before a snapshot of files, as a share of their size, and at most: a start reads all of it.
     */
    private static final int TRAILING_SHARE = 10;

    private static final long MAX_TRAILING_BYTES = 256 << 20;

    private final GroupContext group;
    private final GroupStorage storage;
    private final Replica<?, ?> replica;
    private final LongFunction<Membership> memberships;
    private final LongSupplier lowestOffer;
    private final Throttle throttle;
    private final Sinks.Many<Capture> captures = Sinks.many().unicast().onBackpressureBuffer();
    private long entryCount;
    private long byteCount;
    private boolean isTaking;
    private boolean isWanted;
    private Applier.Slice latest = Applier.Slice.RESTORED;

    /** The size of the latest snapshot of files. */
    private volatile long fileBytes;

    // All entries since the start, for their average size.
    private long totalCount;
    private long totalBytes;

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
        this.storage = storage;
        this.replica = replica;
        this.memberships = memberships;
        this.lowestOffer = lowestOffer;
        this.throttle = throttle;
    }

    /** These commands were applied last; none if a snapshot was restored. No other is applied before this returns. */
    public void applied(Applier.Slice slice) {
        latest = slice;
        if (slice.isRestored()) {
            resetCounts();
            isWanted |= fileStorage().isPresent()
                    && group.files().store().orElseThrow().isConverted();
            return;
        }
        entryCount += slice.count();
        byteCount += slice.byteCount();
        totalCount += slice.count();
        totalBytes += slice.byteCount();
        SnapshotPolicy policy = group.settings().snapshots();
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

    /** How many snapshots were given up. */
    long failureCount() {
        return failureCount;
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
        isTaking = true;
        isWanted = false;
        resetCounts();
        SnapshotMeta meta = new SnapshotMeta(slice.last(), slice.timestamp(), members);
        captures.emitNext(new Capture(meta, staging(meta)), FAIL_FAST);
    }

    /** Captures the state before any later change, and returns what stages it. */
    private Mono<SnapshotMeta> staging(SnapshotMeta meta) {
        FileStore store = group.files().store().orElse(null);
        if (store == null) {
            return write(meta, group.threads().capture(replica::snapshot));
        }
        return fileStorage()
                .map(files -> store.stageFiles(replica, manifest -> {
                            fileBytes = manifest.byteCount();
                            return files.create(meta, manifest);
                        })
                        .thenReturn(meta))
                .orElseGet(() -> store.stageStream(replica, chunks -> write(meta, chunks)))
                .doOnError(group.files()::inspect)
                .onErrorMap(failure -> !isSurvivable(failure), CaptureException::new);
    }

    /**
     * Empty if snapshots are streams. A cluster without an id may have members of release 0.2, which know no others.
     */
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
        return captures.asFlux().concatMap(this::stage, 1);
    }

    private Mono<SnapshotTaken> stage(Capture capture) {
        return capture.staging()
                .publishOn(group.loop())
                .map(meta -> new SnapshotTaken(meta, keepFrom(meta)))
                .onErrorResume(CaptureException.class, failure -> giveUp(capture, "capture", failure.getCause()))
                .onErrorResume(StorageFailures::costsOneSnapshot, failure -> giveUp(capture, "keep", failure));
    }

    /** Nothing depends on this snapshot yet; the next one is due when the policy says so again. */
    private Mono<SnapshotTaken> giveUp(Capture capture, String what, @Nullable Throwable cause) {
        LOG.warn(
                "node={} could not {} its state at {}; it tries again later, and the log grows until then",
                group.logName(),
                what,
                capture.meta().lastIncluded(),
                cause);
        failureCount++;
        lastFailure = String.valueOf(cause);
        isTaking = false;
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
                    int length = Math.min(chunk.remaining(), SLICE_BYTES);
                    writer.write(chunk.slice(chunk.position(), length));
                    chunk.position(chunk.position() + length);
                    return length;
                })
                .flatMap(throttle::pauseAfter)
                .repeat(chunk::hasRemaining);
    }

    /** Any other failure is a bug, and stops the node. */
    private static boolean isSurvivable(Throwable failure) {
        return failure instanceof CaptureException || StorageFailures.costsOneSnapshot(failure);
    }

    /** A large state keeps more log, or a member would need all of its files after being away for seconds. */
    private long keepFrom(SnapshotMeta snapshot) {
        long forFiles = Math.min(MAX_TRAILING_BYTES, fileBytes / TRAILING_SHARE) / Math.max(1, totalBytes / totalCount);
        long trailing = snapshot.index()
                - Math.max(forFiles, group.settings().snapshots().trailingCount());
        long unwanted = replica.compactionIndex() <= snapshot.index() ? replica.compactionIndex() : 0;
        return Math.max(unwanted, Math.min(trailing, lowestOffer.getAsLong())) + 1;
    }

    /** The snapshot was adopted, or never will be: another one may take its place on the disk. */
    public void settled() {
        isTaking = false;
    }

    private record Capture(SnapshotMeta meta, Mono<SnapshotMeta> staging) {}

    /** The state machine failed, not the disk. */
    private static final class CaptureException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        CaptureException(Throwable cause) {
            super(cause);
        }
    }
}
