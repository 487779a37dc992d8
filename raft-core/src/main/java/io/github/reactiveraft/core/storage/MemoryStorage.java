package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.ClusterIdentityStorage;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.log.AppendChecks;
import io.github.reactiveraft.core.storage.internal.memory.MemoryLog;
import io.github.reactiveraft.core.storage.internal.memory.MemorySnapshots;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps everything in memory, for tests and demonstrations. The data survives closing and opening again, but not the
 * process. A node that restarts with an empty storage has lost its disk.
 */
public final class MemoryStorage implements LogStorage {

    private final MemoryLog log = new MemoryLog();
    private final MemorySnapshots snapshots = new MemorySnapshots();

    private @Nullable StorageIdentity identity;
    private HardState hardState = HardState.INITIAL;
    private @Nullable Incarnation incarnation;
    private @Nullable ClusterIdentity cluster;
    private boolean superseded;
    private boolean open;

    public MemoryStorage() {}

    @Override
    public Recovered open(StorageIdentity asked) {
        if (open) {
            throw StorageErrors.inUse("This memory storage");
        }
        StorageIdentity stored = identity == null ? asked : identity;
        FileOwner owner = FileOwner.of(stored, stored.newIncarnation());
        new IdentityFile(owner, stored.founders()).requireSame(asked, "This memory storage");
        if (superseded) {
            throw StorageErrors.superseded("This memory storage");
        }
        if (log.lastIndex() == 0 && cluster == null) {
            // Nothing depends on the initial members yet, so they can still be corrected.
            stored = new StorageIdentity(
                    stored.cluster(),
                    stored.group(),
                    stored.node(),
                    asked.founders(),
                    stored.newIncarnation(),
                    stored.entryBytes());
        }
        identity = stored;
        Incarnation before = incarnation == null ? Incarnation.of(stored.newIncarnation()) : incarnation;
        Incarnation now = before.opened(asked.newIncarnation());
        incarnation = now;
        snapshots.open(owner);
        open = true;
        SnapshotMeta newest = snapshots.newest();
        return new Recovered(
                        now,
                        hardState,
                        newest,
                        log.base(),
                        log.termRuns(),
                        log.lastIndex(),
                        log.lastTimestamp(newest == null ? 0 : newest.timestamp()),
                        stored.founders())
                .withMemberships(log.memberships(snapshots.newestIndex()));
    }

    @Override
    public void write(List<LogWrite> writes) {
        StorageIdentity stored = requireOpen();
        for (LogWrite write : writes) {
            HardState state = write.hardState();
            hardState = state == null ? hardState : state;
            if (write.adoption() != null) {
                snapshots.adopt(write.adoption(), log);
            }
            if (write.truncateFrom() > 0 && write.truncateFrom() <= log.lastIndex()) {
                AppendChecks.requireUncovered(write.truncateFrom(), snapshots.newestIndex());
                log.truncateFrom(write.truncateFrom());
            }
            EntryId last = log.lastId();
            AppendChecks.require(write.entries(), last.index(), last.term(), stored.entryBytes());
            log.append(write.entries());
        }
    }

    @Override
    public EntryBatch read(long fromIndex, int maxBytes) {
        requireOpen();
        return log.read(fromIndex, maxBytes);
    }

    @Override
    public void supersede() {
        requireOpen();
        superseded = true;
    }

    @Override
    public SnapshotStorage snapshots() {
        return snapshots;
    }

    @Override
    public Optional<ClusterIdentityStorage> clusterIdentity() {
        return Optional.of(new ClusterIdentityStorage() {
            @Override
            public Optional<ClusterIdentity> read() {
                requireOpen();
                return Optional.ofNullable(cluster);
            }

            @Override
            public void write(ClusterIdentity bound) {
                requireOpen();
                cluster = bound;
            }
        });
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            snapshots.close();
        }
    }

    private StorageIdentity requireOpen() {
        if (!open || identity == null) {
            throw new StorageException(Reason.IO, "This memory storage is not open", null);
        }
        return identity;
    }
}
