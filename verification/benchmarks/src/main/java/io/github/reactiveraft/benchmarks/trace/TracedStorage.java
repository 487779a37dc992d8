package io.github.reactiveraft.benchmarks.trace;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.benchmarks.trace.Mark.Kind;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.ForwardingDisk;
import io.github.reactiveraft.core.storage.RaftStorage;
import java.util.List;
import java.util.concurrent.Executor;

/** Marks the writes of entries, and the preparation of files. For a new directory, which needs no repair. */
public final class TracedStorage implements LogStorage {

    private final LogStorage storage;
    private final Trace trace;

    /** The usual storage on this disk. */
    public TracedStorage(Disk disk, Trace trace) {
        this.trace = trace;
        Disk traced = new ForwardingDisk(disk) {
            @Override
            public Executor background() {
                return work -> disk.background().execute(() -> {
                    long begunAt = System.nanoTime();
                    work.run();
                    trace.mark(Kind.FILE_PREPARATION, System.nanoTime() - begunAt);
                });
            }
        };
        this.storage = RaftStorage.on(traced).log();
    }

    @Override
    public void write(List<LogWrite> writes) {
        EntryBatch last = writes.get(writes.size() - 1).entries();
        long index = last.isEmpty() ? 0 : last.lastIndex();
        trace.mark(Kind.SYNC_BEGUN, index);
        storage.write(writes);
        trace.mark(Kind.SYNC_ENDED, index);
    }

    @Override
    public Recovered open(StorageIdentity identity) {
        return storage.open(identity);
    }

    @Override
    public void prepareAhead() {
        storage.prepareAhead();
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
        return storage.snapshots();
    }

    @Override
    public void close() {
        storage.close();
    }
}
