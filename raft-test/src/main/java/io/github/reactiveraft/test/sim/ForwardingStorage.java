package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.StrandedRun;
import io.github.reactiveraft.api.spi.ClusterIdentityStorage;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.internal.files.DigestStorage;
import io.github.reactiveraft.core.internal.files.ErasableLog;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.runtime.internal.log.RecordsOnLoop;
import java.util.List;
import java.util.Optional;

/** Does what another storage does; subclasses do some of it otherwise. */
abstract class ForwardingStorage implements LogStorage, ErasableLog, DigestStorage, RecordsOnLoop {

    private final LogStorage storage;

    ForwardingStorage(LogStorage storage) {
        this.storage = storage;
    }

    @Override
    public Recovered open(StorageIdentity identity) {
        return storage.open(identity);
    }

    @Override
    public void write(List<LogWrite> writes) {
        storage.write(writes);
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
    public Optional<ClusterIdentityStorage> clusterIdentity() {
        return storage.clusterIdentity();
    }

    @Override
    public Optional<Steps> erasure() {
        return storage instanceof ErasableLog log ? log.erasure() : Optional.empty();
    }

    @Override
    public boolean keepsDigests() {
        return DigestStorage.of(storage).keepsDigests();
    }

    @Override
    public Optional<StoredDigest> storedDigest() {
        return DigestStorage.of(storage).storedDigest();
    }

    @Override
    public void storeDigest(StoredDigest digest) {
        DigestStorage.of(storage).storeDigest(digest);
    }

    @Override
    public void voidDigest() {
        DigestStorage.of(storage).voidDigest();
    }

    @Override
    public void releaseBuffers() {
        storage.releaseBuffers();
    }

    @Override
    public void close() {
        storage.close();
    }
}
