package io.github.reactiveraft.test.identity;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.MemoryStorage;
import java.util.List;
import java.util.Optional;

/** A storage that was written for release 0.1, when the members of a snapshot were the names of the voters. */
final class VotersOnly implements LogStorage {
    private final LogStorage storage = new MemoryStorage();
    private final boolean keepsWholeImage;

    /** @param keepsWholeImage whether a snapshot's reader still tells the whole membership */
    VotersOnly(boolean keepsWholeImage) {
        this.keepsWholeImage = keepsWholeImage;
    }

    private static SnapshotMeta reduced(SnapshotMeta meta) {
        return new SnapshotMeta(
                meta.lastIncluded(),
                meta.timestamp(),
                new Membership(meta.membership().voters()));
    }

    @Override
    public Recovered open(StorageIdentity identity) {
        Recovered stored = storage.open(identity);
        SnapshotMeta snapshot = stored.snapshot();
        return new Recovered(
                stored.incarnation(),
                stored.hardState(),
                snapshot == null ? null : reduced(snapshot),
                stored.base(),
                stored.termRuns(),
                stored.lastIndex(),
                stored.lastTimestamp(),
                stored.membership());
    }

    @Override
    public void write(List<LogWrite> writes) {
        storage.write(writes);
    }

    @Override
    public EntryBatch read(long fromIndex, int maxBytes) {
        return storage.read(fromIndex, maxBytes);
    }

    @Override
    public void supersede() {
        storage.supersede();
    }

    @Override
    public SnapshotStorage snapshots() {
        return keepsWholeImage ? storage.snapshots() : new Snapshots(storage.snapshots());
    }

    @Override
    public void close() {
        storage.close();
    }

    private record Snapshots(SnapshotStorage stored) implements SnapshotStorage {
        @Override
        public SnapshotWriter create(SnapshotMeta meta) {
            return stored.create(meta);
        }

        @Override
        public SnapshotReceiver receive(SnapshotMeta meta, long byteCount) {
            return stored.receive(meta, byteCount);
        }

        @Override
        public Optional<SnapshotReader> open(EntryId lastIncluded) {
            return stored.open(lastIncluded).map(Reader::new);
        }

        @Override
        public void putAside(EntryId lastIncluded) {
            stored.putAside(lastIncluded);
        }
    }

    private record Reader(SnapshotReader stored) implements SnapshotReader {
        @Override
        public SnapshotMeta meta() {
            return reduced(stored.meta());
        }

        @Override
        public long byteCount() {
            return stored.byteCount();
        }

        @Override
        public Bytes image(long offset, int maxBytes) {
            return stored.image(offset, maxBytes);
        }

        @Override
        public Bytes next() {
            return stored.next();
        }

        @Override
        public void close() {
            stored.close();
        }
    }
}
