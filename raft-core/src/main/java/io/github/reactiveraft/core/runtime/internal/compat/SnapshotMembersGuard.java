package io.github.reactiveraft.core.runtime.internal.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.StrandedRun;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices if a storage that was written for release 0.1 forgets members. Such a storage keeps only the names of the
 * voters with a snapshot. So the hard state, under this node's own name, notes since which snapshot there is more.
 */
public final class SnapshotMembersGuard implements LogStorage {

    private final LogStorage storage;
    private final NodeId self;

    /** The latest one, without the note; null if the storage shows that it knows changes of the members. */
    private @Nullable HardState state;

    /** The first snapshot with changed members; 0 if the latest one has none. */
    private long changedSince;

    private SnapshotMembersGuard(LogStorage storage, NodeId self) {
        this.storage = storage;
        this.self = self;
    }

    /** Guards a storage, unless it keeps a cluster id and so is of this release. */
    public static LogStorage around(LogStorage storage, NodeId self) {
        return storage.clusterIdentity().isPresent() ? storage : new SnapshotMembersGuard(storage, self);
    }

    @Override
    public Recovered open(StorageIdentity identity) {
        Recovered found = storage.open(identity);
        if (found.memberships() != null) {
            return found;
        }
        SortedMap<NodeId, Incarnation> met = new TreeMap<>(found.hardState().incarnations());
        Incarnation note = met.remove(self);
        changedSince = note == null ? 0 : note.drawn();
        state = new HardState(found.hardState().term(), found.hardState().votedFor(), met);
        SnapshotMeta snapshot = found.snapshot();
        if (snapshot != null
                && changedSince > 0
                && snapshot.index() >= changedSince
                && snapshot.membership().isPlain()) {
            snapshot = fromImage(snapshot);
        }
        return new Recovered(
                found.incarnation(),
                state,
                snapshot,
                found.base(),
                found.termRuns(),
                found.lastIndex(),
                found.lastTimestamp(),
                found.membership(),
                found.lastKnown(),
                found.stranded());
    }

    private SnapshotMeta fromImage(SnapshotMeta reported) {
        Optional<SnapshotReader> reader = storage.snapshots().open(reported.lastIncluded());
        Optional<SnapshotMeta> stored = reader.map(SnapshotReader::meta);
        reader.ifPresent(SnapshotReader::close);
        return stored.filter(meta -> !meta.membership().isPlain())
                .orElseThrow(() -> new StorageException(
                        StorageException.Reason.VERSION,
                        "The storage has kept only the names of the voters with snapshot " + reported.lastIncluded()
                                + ", as in release 0.1, but the members had been changed. Let it keep the whole membership, see"
                                + " MembershipCodec; then add this node again, empty, or restore a backup",
                        null));
    }

    @Override
    public void write(List<LogWrite> writes) {
        HardState latest = state;
        if (latest == null) {
            storage.write(writes);
            return;
        }
        long since = changedSince;
        List<LogWrite> noted = new ArrayList<>();
        for (LogWrite write : writes) {
            long before = since;
            SnapshotAdoption adoption = write.adoption();
            if (adoption != null) {
                since = adoption.snapshot().membership().isPlain()
                        ? 0
                        : since > 0 ? since : adoption.snapshot().index();
            }
            latest = Objects.requireNonNullElse(write.hardState(), latest);
            HardState withNote = since == 0 ? latest : latest.knowing(self, Incarnation.of(since));
            noted.add(
                    write.hardState() == null && since == before
                            ? write
                            : new LogWrite(withNote, adoption, write.truncateFrom(), write.entries()));
        }
        storage.write(noted);
        state = latest;
        changedSince = since;
    }

    @Override
    public void prepareAhead() {
        storage.prepareAhead();
    }

    @Override
    public void recordLastSync() {
        storage.recordLastSync();
    }

    @Override
    public EntryBatch read(long fromIndex, int maxBytes) {
        return storage.read(fromIndex, maxBytes);
    }

    @Override
    public EntryBatch readStranded(StrandedRun run, long fromIndex, int maxBytes) {
        return storage.readStranded(run, fromIndex, maxBytes);
    }

    @Override
    public void markDiverged() {
        storage.markDiverged();
    }

    @Override
    public void supersede() {
        storage.supersede();
    }

    @Override
    public void settled() {
        storage.settled();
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
