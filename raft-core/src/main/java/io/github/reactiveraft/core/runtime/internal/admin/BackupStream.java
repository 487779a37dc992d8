package io.github.reactiveraft.core.runtime.internal.admin;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.backup.internal.format.BackupEncoder;
import io.github.reactiveraft.core.backup.internal.format.BackupHeader;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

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

    // On the io thread only.
    private final BackupEncoder encoder = new BackupEncoder();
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
        return storage.onIo(this::next)
                .repeat()
                .takeWhile(part -> part.length() > 0)
                .onErrorMap(StorageException.class, this::unreadable);
    }

    private Bytes next() {
        if (hasEnded) {
            return Bytes.empty();
        }
        if (reader == null) {
            reader = storage.log()
                    .snapshots()
                    .open(snapshot.lastIncluded())
                    .orElseThrow(() ->
                            new RaftException.Unavailable(group.self() + " has just replaced its snapshot: try again"));
            return encoder.header(new BackupHeader(
                    reader.byteCount(),
                    snapshot.lastIncluded(),
                    snapshot.timestamp(),
                    group.settings().cluster(),
                    group.settings().group(),
                    isLocal));
        }
        Bytes chunk = reader.next();
        hasEnded = chunk.length() == 0;
        return hasEnded ? encoder.end() : encoder.chunk(chunk);
    }

    /** The node goes on: its state is sound, and its next snapshot replaces this one. */
    private RaftException unreadable(StorageException cause) {
        LOG.warn("node={} cannot read its snapshot for a backup, and goes on", group.self(), cause);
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
