package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.StrandedRun;
import io.github.reactiveraft.api.spi.ClusterIdentityStorage;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.SnapshotStorage;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.internal.files.DigestStorage;
import io.github.reactiveraft.core.internal.files.ErasableLog;
import io.github.reactiveraft.core.internal.files.FileManifest;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.internal.files.FileSnapshotWriter;
import io.github.reactiveraft.core.internal.files.JournaledLog;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.internal.files.WatchedDirectory;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.DivergedFile;
import io.github.reactiveraft.core.storage.internal.file.FileSystems;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalReader;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The storage of one node in a directory. After a failed write it refuses all further use: the content of the disk is
 * unknown, and a later successful sync would prove nothing. Only a full disk is harmless, because space is allocated
 * before anything else is changed.
 */
public final class FileLogStorage implements LogStorage, WatchedDirectory, JournaledLog, ErasableLog, DigestStorage {

    public static final String LOCK = "lock";

    private static final Logger LOG = LoggerFactory.getLogger(FileLogStorage.class);

    private final Disk disk;
    private final SegmentSizes sizes;
    private final DeletedFilesCheck deletedFiles;
    private final @Nullable JournalAccess access;
    private final Executor records;
    private @Nullable Closeable lock;
    private @Nullable OpenDirectoryFiles files;
    private @Nullable OpenLog log;
    private @Nullable JournalUse journal;
    private @Nullable StorageException checkpointFailure;
    private final SnapshotStorage openSnapshots = new OpenSnapshots();
    private boolean failed;

    public FileLogStorage(Disk disk, SegmentSizes sizes) {
        this(disk, sizes, null);
    }

    /** @param access null for a log that always syncs by itself */
    public FileLogStorage(Disk disk, SegmentSizes sizes, @Nullable JournalAccess access) {
        this(disk, sizes, access, disk.background());
    }

    /** @param records stores the record of the last sync, for which no write may have to wait */
    public FileLogStorage(Disk disk, SegmentSizes sizes, @Nullable JournalAccess access, Executor records) {
        this.records = records;
        this.access = access;
        this.disk = disk;
        this.sizes = sizes;
        this.deletedFiles = new DeletedFilesCheck(disk);
    }

    @Override
    public Recovered open(StorageIdentity identity) {
        requireSound();
        if (lock != null) {
            throw StorageErrors.inUse(directory());
        }
        boolean opened = false;
        try {
            disk.createDirectories("");
            lock = disk.lock(LOCK).orElseThrow(() -> StorageErrors.inUse(directory()));
            deletedFiles.locked();
            if (isWatched() && !sizes.isGrowing()) {
                FileSystems.warnIfUnsafe(Path.of(directory()));
            }
            Recovered recovered = recover(identity);
            opened = true;
            return recovered;
        } catch (IOException e) {
            throw StorageErrors.unfinished(directory(), "Opening", e);
        } finally {
            if (!opened) {
                release();
            }
        }
    }

    private Recovered recover(StorageIdentity identity) throws IOException {
        List<String> names = disk.list("");
        RestoredDirectory.requireFinished(disk, names);
        if (names.contains(DivergedFile.NAME)) {
            throw DivergedFile.refusal(disk);
        }
        if (!names.contains(IdentityFile.NAME)) {
            new DirectoryInitializer(disk, identity, sizes.first()).run(names);
            names = disk.list("");
        }
        OpenDirectoryFiles found = OpenDirectoryFiles.open(disk, names, identity);
        files = found;
        ForcedRecoveryWriter era = ForcedRecoveryWriter.read(disk, found);
        JournalReader journals =
                access == null ? JournalReader.beside(disk) : access.journal().reader();
        OpenLog recovering = new OpenLog(
                disk,
                found,
                identity,
                sizes,
                journals.replayFor(disk, names, found.identity(), found.state().incarnation()),
                records);
        log = recovering;
        JournalAccess given = access;
        if (given != null) {
            journal = new JournalUse(
                    disk, recovering, deletedFiles, given, () -> given.io().execute(this::checkpoint));
        }
        return era.begin(recovering);
    }

    @Override
    public void write(List<LogWrite> writes) {
        OpenLog open = requireOpen();
        // If anything interrupts the write, even an Error, memory and disk differ.
        failed = true;
        try {
            prepare(open, writes);
            open.write(writes);
        } catch (IOException e) {
            throw failedWrite(e);
        }
        failed = false;
    }

    @Override
    public Optional<Mono<Void>> tryWrite(List<LogWrite> writes, LongConsumer onSync) {
        JournalAccess given = access;
        if (given == null || !given.isWanted().getAsBoolean()) {
            return Optional.empty();
        }
        Sinks.Empty<Void> durable = Sinks.unsafe().empty();
        Consumer<OptionalLong> onEnd = took -> {
            if (took.isPresent()) {
                onSync.accept(took.getAsLong());
                durable.tryEmitEmpty();
            } else {
                given.io().execute(() -> syncInstead(durable, given.journal().time(), onSync));
            }
        };
        AtomicBoolean isTaken = new AtomicBoolean();
        boolean hasRun = given.runIfIdle().test(() -> {
            if (journal != null && !failed) {
                failed = true;
                isTaken.set(journal.tryWrite(writes, onEnd));
                failed = false;
            }
        });
        return hasRun && isTaken.get() ? Optional.of(durable.asMono()) : Optional.empty();
    }

    private void syncInstead(Sinks.Empty<Void> durable, NodeTime time, LongConsumer onSync) {
        try {
            long begunAt = time.nanos();
            write(List.of());
            onSync.accept(time.nanos() - begunAt);
            prepareAhead();
            durable.tryEmitEmpty();
        } catch (RuntimeException | Error failure) {
            durable.tryEmitError(failure);
        }
    }

    /**
     * Makes the log independent of the journal, because it has become quiet or the journal is retired. Nobody waits for
     * this, so the next call reports a failure.
     */
    private void checkpoint() {
        JournalUse use = journal;
        if (use != null && !failed) {
            try {
                change(() -> {
                    Objects.requireNonNull(log).prepareAhead();
                    use.leave();
                    record(Objects.requireNonNull(log));
                });
            } catch (StorageException failure) {
                LOG.error("{} cannot be synced, so its replica stops when it is next used", directory(), failure);
                checkpointFailure = failure;
                use.onFailure();
            }
        }
    }

    /** A full disk is the only harmless failure, because nothing was written yet. */
    private void prepare(OpenLog open, List<LogWrite> writes) throws IOException {
        try {
            open.prepare(writes);
        } catch (DiskFullException e) {
            failed = false;
            throw StorageErrors.full(directory(), e);
        } catch (IOException e) {
            // The open segment is still sound. It is sealed, as its directory may have been moved from its journal.
            quietly(open::seal);
            throw e;
        }
    }

    @Override
    public void prepareAhead() {
        OpenLog open = requireOpen();
        change(() -> {
            open.prepareAhead();
            if (journal != null) {
                journal.onSynced();
            }
        });
    }

    @Override
    public void recordLastSync() {
        OpenLog open = log;
        if (open != null && !failed) {
            change(() -> record(open));
        }
    }

    /** Records the last sync, unless another directory has taken this one's place: the file is opened by its name. */
    private void record(OpenLog open) throws IOException {
        if (deletedFiles.isInPlace()) {
            open.recordLastSync();
        }
    }

    @Override
    public void releaseBuffers() {
        if (log != null) {
            checkpoint();
            log.releaseBuffers();
        }
    }

    @Override
    public EntryBatch read(long fromIndex, int maxBytes) {
        OpenLog open = requireOpen();
        change(open::flush);
        try {
            return open.read(fromIndex, maxBytes);
        } catch (IOException e) {
            throw StorageErrors.io(directory(), "Reading from", e);
        }
    }

    @Override
    public EntryBatch readStranded(StrandedRun run, long fromIndex, int maxBytes) {
        try {
            return requireOpen().readStranded(run, fromIndex, maxBytes);
        } catch (IOException e) {
            throw StorageErrors.io(directory(), "Reading from", e);
        }
    }

    @Override
    public void supersede() {
        change(requireOpen()::supersede);
    }

    @Override
    public void settled() {
        OpenLog open = requireOpen();
        change(() -> {
            // The entries that replace the lost ones may still be on their way to the journal.
            open.write(List.of());
            MissingTailFile.delete(disk);
        });
    }

    /** Does file work after whose failure memory and disk may differ. */
    private void change(BackgroundWork.Work work) {
        failed = true;
        try {
            work.run();
        } catch (IOException e) {
            throw failedWrite(e);
        }
        failed = false;
    }

    @Override
    public Optional<Steps> erasure() {
        return Optional.of(new DirectoryErasure(
                disk,
                this::requireOpen,
                this::change,
                access == null ? null : access.journal().erasure()));
    }

    @Override
    public boolean keepsDigests() {
        return true;
    }

    @Override
    public Optional<StoredDigest> storedDigest() {
        return Objects.requireNonNull(log).digest().stored();
    }

    @Override
    public void storeDigest(StoredDigest digest) {
        OpenLog open = requireOpen();
        change(() -> {
            if (deletedFiles.isInPlace()) {
                open.digest().store(digest);
            }
        });
    }

    @Override
    public void voidDigest() {
        try {
            requireOpen().digest().delete();
        } catch (IOException e) {
            throw failedWrite(e);
        }
    }

    @Override
    public void markDiverged() {
        requireOpen();
        try {
            DivergedFile.create(disk);
        } catch (IOException e) {
            throw failedWrite(e);
        }
        // The stored digest is voided, because the repair will give the node another state.
        voidDigest();
    }

    @Override
    public boolean isWatched() {
        return deletedFiles.isWatched();
    }

    @Override
    public void requireFiles() {
        OpenLog open = log;
        if (open != null && !failed) {
            deletedFiles.requireFiles(open);
            if (journal != null) {
                journal.checkFiles();
            }
        }
    }

    @Override
    public SnapshotStorage snapshots() {
        return openSnapshots;
    }

    @Override
    public Optional<ClusterIdentityStorage> clusterIdentity() {
        return Optional.of(new OpenClusterIdentity());
    }

    @Override
    public void close() {
        OpenLog open = log;
        if (open != null && !failed) {
            quietly(() -> {
                open.finish();
                if (journal != null) {
                    journal.leave();
                }
                if (deletedFiles.isInPlace()) {
                    open.recordClose();
                }
            });
        }
        release();
    }

    private void release() {
        if (journal != null) {
            journal.close();
            journal = null;
        }
        if (log != null) {
            quietly(log::stopBackground);
            quietly(log::stopRecording);
            log.snapshots().close();
            log = null;
        }
        if (files != null) {
            quietly(files);
            files = null;
        }
        // Last, because another node may open the files as soon as the lock is free.
        if (lock != null) {
            quietly(lock);
            lock = null;
        }
    }

    /** Only logs failures: nobody handles them, and everything acknowledged is durable already. */
    private void quietly(Closeable action) {
        try {
            action.close();
        } catch (IOException | RuntimeException | Error e) {
            // The lock must be released in any case.
            LOG.warn("Closing {} was not complete; nothing is lost", directory(), e);
        }
    }

    /** A write may meet a moved directory before the periodic check does. A restart would be the wrong advice then. */
    private StorageException failedWrite(IOException cause) {
        if (cause instanceof NoSuchFileException && log != null && isWatched()) {
            deletedFiles.requireFiles(log);
        }
        return StorageErrors.io(directory(), "Writing to", cause);
    }

    private OpenLog requireOpen() {
        requireSound();
        OpenLog open = log;
        if (open == null) {
            throw new StorageException(Reason.IO, directory() + " is not open", null);
        }
        return open;
    }

    private void requireSound() {
        if (checkpointFailure != null) {
            throw checkpointFailure;
        }
        if (failed) {
            throw new StorageException(
                    Reason.IO,
                    directory()
                            + " was closed after a failed write, whose effect on the disk is unknown. Start the node"
                            + " again: it then reads the directory again",
                    null);
        }
    }

    @Override
    public String directory() {
        return disk.locate("");
    }

    /** Gives access to the snapshots while the log is open. */
    private final class OpenSnapshots implements FileSnapshotStorage {

        @Override
        public SnapshotWriter create(SnapshotMeta meta) {
            return requireOpen().snapshots().create(meta);
        }

        @Override
        public FileSnapshotWriter create(SnapshotMeta meta, FileManifest manifest) {
            return requireOpen().snapshots().create(meta, manifest);
        }

        @Override
        public Optional<Path> directory() {
            return requireOpen().snapshots().directory();
        }

        @Override
        public void acceptFiles() {
            requireOpen().snapshots().acceptFiles();
        }

        @Override
        public void checkAtNextStart() {
            if (log != null && !failed) {
                log.snapshots().checkAtNextStart();
            }
        }

        @Override
        public SnapshotReceiver receive(SnapshotMeta meta, long byteCount) {
            return requireOpen().snapshots().receive(meta, byteCount);
        }

        @Override
        public Optional<SnapshotReader> open(EntryId lastIncluded) {
            return requireOpen().snapshots().open(lastIncluded);
        }

        @Override
        public List<EntryId> adopted() {
            return requireOpen().snapshots().adopted();
        }

        @Override
        public SnapshotWriter rewrite(EntryId lastIncluded) {
            return requireOpen().snapshots().rewrite(lastIncluded);
        }

        @Override
        public void putAside(EntryId lastIncluded) {
            requireOpen().snapshots().putAside(lastIncluded);
        }
    }

    /** Gives access to the cluster id while the log is open. */
    private final class OpenClusterIdentity implements ClusterIdentityStorage {

        @Override
        public Optional<ClusterIdentity> read() {
            return Optional.ofNullable(requireOpen().identityFile().file().cluster());
        }

        @Override
        public void write(ClusterIdentity identity) {
            OpenIdentityFile open = requireOpen().identityFile();
            failed = true;
            try {
                open.replace(open.file().boundTo(identity));
            } catch (DiskFullException e) {
                failed = false;
                throw StorageErrors.full(directory(), e);
            } catch (IOException e) {
                throw failedWrite(e);
            }
            failed = false;
        }
    }
}
