package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.FileManifest;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.internal.files.FileSnapshotWriter;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of an open directory: at most one staged of its own state and one from another member, the newest two
 * adopted ones, and those being read. Content files stay for as long as one of these lists them.
 */
public final class SnapshotFiles implements FileSnapshotStorage {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);
    private static final int KEPT_COUNT = 2;

    private final Disk disk;
    private final ContentFiles contents;
    private final BackgroundWork background;
    private final FileOwner owner;
    private final Runnable onFull;
    private final NavigableMap<EntryId, SnapshotFile> adopted;
    private final List<SnapshotFileReader> readers = new ArrayList<>();
    private @Nullable StagedSnapshotWriter own;
    private @Nullable StagedSnapshotReceiver received;
    private @Nullable StagedSnapshotWriter rewritten;
    private long rewriteCount;
    private boolean acceptsFiles;
    private boolean isClosed;

    /** The latest snapshot of files that another member has sent, whether or not its transfer still goes on. */
    private @Nullable StagedSnapshot receivedFiles;

    /** @param onFull runs if the disk has no room for a snapshot */
    public SnapshotFiles(
            Disk disk,
            BackgroundWork background,
            FileOwner owner,
            NavigableMap<EntryId, SnapshotFile> adopted,
            Runnable onFull) {
        this.disk = disk;
        this.contents = new ContentFiles(disk);
        this.background = background;
        this.owner = owner;
        this.adopted = new TreeMap<>(adopted);
        this.onFull = onFull;
    }

    @Override
    public Optional<Path> directory() {
        return contents.path("");
    }

    @Override
    public void acceptFiles() {
        acceptsFiles = true;
    }

    @Override
    public void checkAtNextStart() {
        if (adopted.values().stream().anyMatch(snapshot -> snapshot.manifest() != null)) {
            contents.checkAtNextStart();
        }
    }

    @Override
    public SnapshotWriter create(SnapshotMeta meta) {
        return begin(meta, false);
    }

    @Override
    public FileSnapshotWriter create(SnapshotMeta meta, FileManifest manifest) {
        StagedSnapshotWriter head = begin(meta, true);
        head.file().list(manifest, this::deleteUnusedContent);
        head.write(manifest.encode());
        return new StagedFilesWriter(head, contents);
    }

    private StagedSnapshotWriter begin(SnapshotMeta meta, boolean hasFiles) {
        if (own != null) {
            own.discard();
        }
        StagedSnapshotWriter writer = new StagedSnapshotWriter(
                staged(SnapshotName.own(meta.lastIncluded()), meta),
                header(meta, hasFiles).encode());
        own = writer;
        writer.start();
        return writer;
    }

    @Override
    public SnapshotReceiver receive(SnapshotMeta meta, long byteCount) {
        if (byteCount < 1) {
            throw new IllegalArgumentException("No image has " + byteCount + " bytes");
        }
        StagedSnapshotReceiver last = received;
        if (last != null && last.isOf(meta, byteCount)) {
            return last;
        }
        if (last != null) {
            last.file().discardButKeepFiles();
        }
        StagedSnapshotReceiver receiver = new StagedSnapshotReceiver(
                staged(SnapshotName.received(meta.lastIncluded()), meta),
                header(meta, false).encode(),
                byteCount);
        receiver.accept(headersOfPeers(meta), manifest -> receiveContent(receiver.file(), manifest));
        received = receiver;
        return receiver;
    }

    private ReceivedContent receiveContent(StagedSnapshot snapshot, FileManifest manifest) throws IOException {
        if (!acceptsFiles) {
            throw FileSnapshotStorage.unreadable(snapshot.meta());
        }
        snapshot.list(manifest, this::deleteUnusedContent);
        receivedFiles = snapshot;
        deleteUnusedContent();
        return new ReceivedContent(contents, manifest);
    }

    @Override
    public Optional<SnapshotReader> open(EntryId lastIncluded) {
        SnapshotFile snapshot = adopted.get(lastIncluded);
        if (snapshot == null) {
            return Optional.empty();
        }
        String path = disk.locate(snapshot.name());
        try {
            DiskFile file = disk.open(snapshot.name(), false);
            SnapshotFileReader reader = new SnapshotFileReader(snapshot, path, file, this::onClosed);
            snapshot.onOpened();
            readers.add(reader);
            FileManifest manifest = snapshot.manifest();
            return Optional.of(manifest == null ? reader : new AdoptedFilesReader(reader, manifest, contents));
        } catch (IOException e) {
            throw StorageErrors.unfinished(path, "Opening", e);
        }
    }

    @Override
    public List<EntryId> adopted() {
        return List.copyOf(adopted.descendingKeySet());
    }

    @Override
    public SnapshotWriter rewrite(EntryId lastIncluded) {
        SnapshotFile original = adopted.get(lastIncluded);
        if (original == null) {
            throw new StorageException(
                    StorageException.Reason.IO, disk.locate(SnapshotName.of(lastIncluded)) + " is gone", null);
        }
        if (rewritten != null) {
            rewritten.discard();
        }
        StagedSnapshotWriter copy = new StagedSnapshotWriter(
                staged(SnapshotName.rewritten(lastIncluded, ++rewriteCount), original.meta()), original.header());
        rewritten = copy;
        copy.start();
        FileManifest manifest = original.manifest();
        if (manifest != null) {
            copy.write(manifest.encode());
        }
        return new SnapshotRewriter(disk, original, copy, () -> adopted.containsKey(lastIncluded));
    }

    @Override
    public void putAside(EntryId lastIncluded) {
        if (adopted.remove(lastIncluded) == null) {
            return;
        }
        String name = SnapshotName.of(lastIncluded);
        try {
            disk.rename(name, SnapshotName.damaged(lastIncluded));
            disk.forceDirectory("");
        } catch (IOException e) {
            throw StorageErrors.io(disk.locate(name), "Renaming", e);
        }
    }

    /** The newest adopted snapshot, or null if there is none. */
    @Nullable
    public SnapshotMeta newest() {
        return adopted.isEmpty() ? null : adopted.lastEntry().getValue().meta();
    }

    /** The names of the newest snapshot and of its content. */
    public List<String> filesOfNewest() {
        SnapshotFile newest = adopted.isEmpty() ? null : adopted.lastEntry().getValue();
        return newest == null
                ? List.of()
                : Stream.concat(
                                Stream.of(newest.name()),
                                newest.files().stream().map(ContentFiles::name))
                        .toList();
    }

    /** The last index of the newest snapshot, 0 if there is none. */
    public long newestIndex() {
        return adopted.isEmpty() ? 0 : adopted.lastKey().index();
    }

    /** The log's base, at most this one, with which the older of two snapshots can replace a damaged newest one. */
    public EntryId baseToKeep(EntryId base) {
        EntryId older = adopted.size() < KEPT_COUNT ? EntryId.NONE : adopted.lowerKey(adopted.lastKey());
        return older.index() < base.index() ? older : base;
    }

    /** Adopts a staged snapshot, durably. */
    public void adopt(SnapshotMeta meta) throws IOException {
        StagedSnapshot file = requireStaged(meta);
        StagedSnapshotReceiver receiver = received;
        SnapshotHeader header = receiver != null && receiver.file().equals(file)
                ? headersOfPeers(meta).stream()
                        .filter(receiver::has)
                        .findFirst()
                        .orElseThrow()
                : header(meta, file.manifest() != null);
        file.adopt();
        disk.forceDirectory("");
        adopted.put(meta.lastIncluded(), new SnapshotFile(header, file.size(), file.manifest()));
        dropStaged();
        if (acceptsFiles) {
            deleteUnusedContent();
        }
    }

    /** Discards complete staged snapshots that an adopted one covers. */
    public void dropStaged() {
        if (receivedFiles != null && receivedFiles.meta().index() <= newestIndex()) {
            receivedFiles.discard();
            receivedFiles = null;
        }
        if (own != null && own.file().isComplete() && own.file().meta().index() <= newestIndex()) {
            own.discard();
            own = null;
        }
        if (received != null
                && received.file().isComplete()
                && received.file().meta().index() <= newestIndex()) {
            received.file().discard();
            received = null;
        }
    }

    /**
     * Deletes adopted snapshots that are neither among the newest two nor being read; in the background, because that
     * takes long for large files.
     */
    public void retire() {
        List<EntryId> ids = new ArrayList<>(adopted.keySet());
        for (EntryId id : ids.subList(0, Math.max(0, ids.size() - KEPT_COUNT))) {
            SnapshotFile snapshot = adopted.get(id);
            if (snapshot != null && !snapshot.isRead()) {
                retire(snapshot);
            }
        }
    }

    /** Gives up a transfer that the newest snapshot has overtaken, and tries again to delete what is not needed. */
    public void discardObsolete() {
        if (received != null && received.file().meta().index() <= newestIndex()) {
            received.file().discard();
            received = null;
        }
        retire();
        deleteUnusedContent();
    }

    /** Those of these files that belong to a snapshot before this index, or are content that no snapshot lists. */
    public List<String> filesBefore(long index, List<String> names) {
        Set<String> unused = new TreeSet<>(ContentFiles.unused(usedContent(), names));
        return names.stream()
                .filter(name -> SnapshotName.isBefore(name, index)
                        || name.startsWith(ContentFiles.DELETED)
                        || unused.contains(name))
                .toList();
    }

    private void retire(SnapshotFile snapshot) {
        if (snapshot.manifest() == null) {
            deleteLater(snapshot.name());
            adopted.remove(snapshot.id());
        } else if (delete(snapshot.name())) {
            adopted.remove(snapshot.id());
            deleteUnusedContent();
        }
    }

    /**
     * A start does not call this by itself, because unused content may be that of a transfer that is about to resume.
     */
    private void deleteUnusedContent() {
        if (isClosed) {
            return;
        }
        try {
            contents.retain(usedContent(), this::deleteLater);
        } catch (IOException e) {
            LOG.warn("Unused files in {} could not be deleted; the next snapshot deletes them", disk.locate(""), e);
        }
    }

    private Set<String> usedContent() {
        Set<String> used = new TreeSet<>();
        adopted.values().forEach(snapshot -> use(snapshot.manifest(), used));
        readers.forEach(reader -> use(reader.snapshot().manifest(), used));
        use(own == null ? null : own.file().manifest(), used);
        use(receivedFiles == null ? null : receivedFiles.manifest(), used);
        return used;
    }

    private static void use(@Nullable FileManifest manifest, Set<String> hashes) {
        if (manifest != null) {
            manifest.files().forEach(file -> hashes.add(file.hash()));
        }
    }

    private void deleteLater(String name) {
        background.run(() -> delete(name));
    }

    private boolean delete(String name) {
        try {
            AtomicFile.deleteIfExists(disk, name);
            return true;
        } catch (IOException e) {
            LOG.warn("{} could not be deleted; the next start deletes it", disk.locate(name), e);
            return false;
        }
    }

    /** Closes all files, without changing them. */
    public void close() {
        // A writer that is discarded later must not delete files, because another node may have the directory by then.
        isClosed = true;
        for (SnapshotFileReader reader : List.copyOf(readers)) {
            readers.remove(reader);
            reader.close();
        }
        if (own != null) {
            own.file().close();
        }
        if (received != null) {
            received.file().close();
        }
        if (rewritten != null) {
            rewritten.file().close();
        }
    }

    private void onClosed(SnapshotFileReader reader) {
        reader.snapshot().onClosed();
        if (readers.remove(reader)) {
            retire();
        }
    }

    private StagedSnapshot requireStaged(SnapshotMeta meta) {
        if (own != null && own.file().isComplete(meta)) {
            return own.file();
        }
        if (received != null && received.file().isComplete(meta)) {
            return received.file();
        }
        throw new IllegalArgumentException("No complete snapshot is staged for " + meta);
    }

    private StagedSnapshot staged(String name, SnapshotMeta meta) {
        try {
            return StagedSnapshot.create(disk, name, meta, onFull);
        } catch (IOException e) {
            if (e instanceof DiskFullException) {
                onFull.run();
            }
            throw StorageErrors.unfinished(disk.locate(name), "Creating", e);
        }
    }

    private List<SnapshotHeader> headersOfPeers(SnapshotMeta meta) {
        return owner.groupNames().stream()
                .flatMap(group -> Stream.of(false, true)
                        .map(hasFiles -> new SnapshotHeader(owner.cluster(), group, meta, hasFiles)))
                .toList();
    }

    private SnapshotHeader header(SnapshotMeta meta, boolean hasFiles) {
        return new SnapshotHeader(owner.cluster(), owner.group(), meta, hasFiles);
    }
}
