package io.github.reactiveraft.core.runtime.internal.admin;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.backup.BackupEncoder;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import io.github.reactiveraft.core.internal.files.FileSnapshotReader;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One snapshot as the bytes of a backup file. Each part is a task of its own on the io thread, between the log's
 * writes, and is read when the one before was taken. The snapshot's file stays until the stream ends.
 */
final class BackupStream {

    private static final Logger LOG = LoggerFactory.getLogger(BackupStream.class);

    private final GroupContext group;
    private final GroupStorage storage;
    private final SnapshotMeta snapshot;
    private final boolean isLocal;

    private final BackupEncoder encoder = new BackupEncoder();

    // On the io thread only.
    private @Nullable SnapshotReader reader;
    private boolean hasEnded;

    private BackupStream(GroupContext group, GroupStorage storage, SnapshotMeta snapshot, boolean isLocal) {
        this.group = group;
        this.storage = storage;
        this.snapshot = snapshot;
        this.isLocal = isLocal;
    }

    /** @param isLocal whether no leader has confirmed that the snapshot is recent */
    static Flux<Bytes> of(GroupContext group, GroupStorage storage, SnapshotMeta snapshot, boolean isLocal) {
        return Flux.usingWhen(
                storage.onIo(() -> new BackupStream(group, storage, snapshot, isLocal)),
                BackupStream::chunks,
                // If the scheduler has ended, the storage has closed its readers.
                stream -> storage.runOnIo(stream::close).onErrorComplete(RejectedExecutionException.class));
    }

    private Flux<Bytes> chunks() {
        return storage.onIo(this::open)
                .flatMapMany(opened -> Flux.concat(
                        Mono.fromSupplier(() -> encoder.header(header(opened))),
                        payload(opened).map(encoder::chunk),
                        Mono.fromSupplier(encoder::end)))
                .onErrorMap(StorageException.class, this::unreadable);
    }

    private SnapshotReader open() {
        Optional<SnapshotReader> found =
                hasEnded ? Optional.empty() : storage.log().snapshots().open(snapshot.lastIncluded());
        reader = found.orElseThrow(
                () -> new RaftException.Unavailable(group.self() + " has just replaced its snapshot: try again"));
        return reader;
    }

    private BackupHeader header(SnapshotReader opened) {
        return new BackupHeader(
                opened.byteCount(),
                snapshot.lastIncluded(),
                snapshot.timestamp(),
                group.settings().cluster(),
                group.settings().group(),
                isLocal);
    }

    /** Files become a stream, so that a backup can be restored for any store. */
    private Flux<Bytes> payload(SnapshotReader opened) {
        if (!(opened instanceof FileSnapshotReader files)) {
            return untilEmpty(opened::next);
        }
        Flux<Bytes> state = group.files()
                .toStream(files)
                .map(ByteBuffer::duplicate)
                .concatMap(rest -> untilEmpty(() -> cut(rest)))
                .onErrorMap(
                        failure -> !(failure instanceof StorageException),
                        failure -> new RaftException.Rejected(
                                group.self() + " cannot convert its snapshot for a backup: " + failure, failure));
        return untilEmpty(files::nextOfSessions).concatWith(state);
    }

    private static Bytes cut(ByteBuffer rest) {
        byte[] part = new byte[Math.min(rest.remaining(), BackupEncoder.MAX_CHUNK_BYTES)];
        rest.get(part);
        return Bytes.of(part);
    }

    private Flux<Bytes> untilEmpty(Supplier<Bytes> next) {
        return storage.onIo(() -> hasEnded ? Bytes.empty() : next.get())
                .repeat()
                .takeWhile(part -> part.length() > 0);
    }

    /** The node goes on: its next snapshot replaces a damaged stream, and its next start repairs damaged files. */
    private RaftException unreadable(StorageException cause) {
        LOG.warn("node={} cannot read its snapshot for a backup, and goes on", group.logName(), cause);
        return new RaftException.Rejected(
                group.self() + " cannot read its snapshot " + snapshot.lastIncluded() + " (" + cause.reason()
                        + "): check its disk, and take the backup from another member",
                cause);
    }

    private void close() {
        hasEnded = true;
        if (reader != null) {
            reader.close();
        }
    }
}
