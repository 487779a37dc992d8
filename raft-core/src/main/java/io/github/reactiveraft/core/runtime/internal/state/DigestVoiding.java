package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.internal.files.FileSnapshotReader;
import io.github.reactiveraft.core.internal.files.RewritableSnapshots;
import io.github.reactiveraft.core.replicated.SnapshotDigest;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A node that runs without digests makes those in its snapshots void, because its next start may calculate them in
 * another way. It changes the snapshots themselves, so that this also holds for the peers that fetch them later. Each
 * chunk is a task of its own on the io thread, between the log's writes.
 */
public final class DigestVoiding {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final GroupContext group;
    private final GroupStorage storage;
    private final FailingTasks.Task voiding;
    private final DrainLoop drain = new DrainLoop();
    private boolean hasFailed;

    DigestVoiding(GroupContext group, GroupStorage storage) {
        this.group = group;
        this.storage = storage;
        this.voiding = group.failing().retriedTask();
    }

    /** Voids the digests before a node starts. If the disk fails, the node tries again when it restores its state. */
    static Mono<Void> atStart(GroupContext group, GroupStorage storage) {
        return isDue(group) ? voidAll(storage).onErrorComplete(StorageFailures::costsOneSnapshot) : Mono.empty();
    }

    private static boolean isDue(GroupContext group) {
        return group.settings().digestEntryCount() == 0;
    }

    /** Voids the digests after a restore, perhaps of a peer's snapshot. If the disk fails, {@link #retries} goes on. */
    Mono<Void> attempt() {
        if (!isDue(group)) {
            return Mono.empty();
        }
        return voidAll(storage)
                .publishOn(group.loop())
                .doOnSuccess(done -> {
                    hasFailed = false;
                    voiding.succeeded();
                })
                .doOnError(StorageFailures::costsOneSnapshot, this::failed)
                .onErrorComplete(StorageFailures::costsOneSnapshot);
    }

    private void failed(Throwable failure) {
        voiding.failed(
                "cannot void the digest in a snapshot (" + failure.getMessage()
                        + "): remove the cause, and keep digest-entries=0 until it has tried again",
                failure);
        hasFailed = true;
        drain.wake();
    }

    /** Repeats a failed attempt after a pause; never ends. It has no timer unless an attempt has failed. */
    public Flux<Void> retries() {
        return drain.rounds(
                () -> hasFailed ? Mono.delay(PAUSE, group.loop()).then(Mono.defer(this::attempt)) : Mono.empty());
    }

    private static Mono<Void> voidAll(GroupStorage storage) {
        return storage.onIo(storage.log()::snapshots)
                .ofType(RewritableSnapshots.class)
                .flatMap(snapshots -> storage.onIo(snapshots::adopted)
                        .flatMapIterable(ids -> ids)
                        .concatMap(id -> voidOne(storage, snapshots, id), 0)
                        .then());
    }

    /** Voids the digest of one snapshot. A damaged snapshot is skipped, because no state is ever restored from it. */
    private static Mono<Void> voidOne(GroupStorage storage, RewritableSnapshots snapshots, EntryId id) {
        return Mono.usingWhen(
                        storage.onIo(() -> snapshots.open(id)).flatMap(Mono::justOrEmpty),
                        reader -> storage.onIo(() -> head(reader))
                                .filter(SnapshotDigest::voidIn)
                                .flatMap(head -> Mono.usingWhen(
                                        storage.onIo(() -> snapshots.rewrite(id)),
                                        writer -> copy(storage, head, reader, writer),
                                        writer -> storage.runOnIo(writer::discard))),
                        reader -> storage.runOnIo(reader::close))
                .onErrorComplete(StorageFailures::isDamage);
    }

    private static ByteBuffer head(SnapshotReader reader) {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        Bytes chunk;
        do {
            chunk = next(reader);
            head.writeBytes(Codec.bytes().decode(chunk.buffer()));
        } while (chunk.length() > 0 && head.size() < SnapshotDigest.HEAD_BYTES);
        return ByteBuffer.wrap(head.toByteArray());
    }

    private static Mono<Void> copy(
            GroupStorage storage, ByteBuffer head, SnapshotReader reader, SnapshotWriter writer) {
        Mono<Integer> chunk = storage.onIo(() -> {
            Bytes next = next(reader);
            writer.write(next.buffer());
            return next.length();
        });
        return storage.runOnIo(() -> writer.write(head))
                .thenMany(chunk.repeat().takeWhile(length -> length > 0))
                .then(storage.runOnIo(writer::finish));
    }

    private static Bytes next(SnapshotReader reader) {
        return reader instanceof FileSnapshotReader files ? files.nextOfSessions() : reader.next();
    }
}
