package io.github.reactiveraft.core.storage.internal.memory;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.internal.files.FileManifest;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.internal.files.FileSnapshotWriter;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.log.AppendChecks;
import io.github.reactiveraft.core.storage.internal.snapshot.FoundSnapshots;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The snapshots of a {@link MemoryLog}: ordinary snapshot files on a {@link MemoryDisk}. */
public final class MemorySnapshots implements FileSnapshotStorage {

    private final MemoryDisk disk = new MemoryDisk();
    private @Nullable SnapshotFiles snapshots;

    /** Opens the snapshots that were adopted before. */
    public void open(FileOwner owner) {
        try {
            for (String name : disk.list("")) {
                if (name.endsWith(AtomicFile.TEMPORARY)) {
                    disk.delete(name);
                }
            }
            SnapshotFiles found = new SnapshotFiles(
                    disk,
                    new BackgroundWork(disk),
                    owner,
                    FoundSnapshots.in(disk, disk.list(""), owner).sound(),
                    () -> {});
            found.retire();
            snapshots = found;
        } catch (IOException e) {
            throw StorageErrors.io(disk.locate(""), "Opening", e);
        }
    }

    public void close() {
        if (snapshots != null) {
            snapshots.close();
            snapshots = null;
        }
    }

    @Nullable
    public SnapshotMeta newest() {
        return requireOpen().newest();
    }

    public long newestIndex() {
        return requireOpen().newestIndex();
    }

    /** Adopts a staged snapshot, and removes the part of the log that it replaces. */
    public void adopt(SnapshotAdoption adoption, MemoryLog log) {
        SnapshotFiles found = requireOpen();
        EntryId last = adoption.snapshot().lastIncluded();
        if (last.index() <= found.newestIndex()) {
            found.dropStaged();
            return;
        }
        AppendChecks.requireFits(adoption, log.contains(last));
        try {
            found.adopt(adoption.snapshot());
            if (adoption.isReset()) {
                log.startBehind(last);
            } else {
                log.forgetUpTo(found.baseToKeep(adoption.base()));
            }
            found.retire();
        } catch (IOException e) {
            throw StorageErrors.io(disk.locate(""), "Writing to", e);
        }
    }

    @Override
    public SnapshotWriter create(SnapshotMeta meta) {
        return requireOpen().create(meta);
    }

    @Override
    public FileSnapshotWriter create(SnapshotMeta meta, FileManifest manifest) {
        return requireOpen().create(meta, manifest);
    }

    @Override
    public Optional<Path> directory() {
        return requireOpen().directory();
    }

    @Override
    public void acceptFiles() {
        requireOpen().acceptFiles();
    }

    @Override
    public void checkAtNextStart() {
        // Memory is never damaged.
    }

    @Override
    public SnapshotReceiver receive(SnapshotMeta meta, long byteCount) {
        return requireOpen().receive(meta, byteCount);
    }

    @Override
    public Optional<SnapshotReader> open(EntryId lastIncluded) {
        return requireOpen().open(lastIncluded);
    }

    @Override
    public List<EntryId> adopted() {
        return requireOpen().adopted();
    }

    @Override
    public SnapshotWriter rewrite(EntryId lastIncluded) {
        return requireOpen().rewrite(lastIncluded);
    }

    /** Memory is never damaged. If a snapshot were removed, a memory log could not notice at its next start. */
    @Override
    public void putAside(EntryId lastIncluded) {
        throw new IllegalStateException("Snapshot " + lastIncluded + " is in memory, and cannot have been damaged");
    }

    private SnapshotFiles requireOpen() {
        if (snapshots == null) {
            throw new StorageException(Reason.IO, "This memory storage is not open", null);
        }
        return snapshots;
    }
}
