package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotFiles;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Creates a directory whose log begins behind a snapshot. The file {@code restoring} is durable before all others, and
 * goes when they are: while it is there, no node starts, and another restore may delete the rest.
 */
public final class RestoredDirectory {

    private static final String MARKER = "restoring";

    /** The node makes the next log file, as long as its settings say. */
    private static final int SEGMENT_BYTES = 64 * 1024;

    private RestoredDirectory() {}

    /** What the snapshot holds. */
    public interface Content {
        void writeTo(SnapshotWriter writer) throws IOException;
    }

    public static void create(Disk disk, FileOwner owner, ClusterIdentity cluster, SnapshotMeta meta, Content content)
            throws IOException {
        disk.createDirectories("");
        // Also before the lock, whose file would stay in a directory that was named by mistake.
        leftovers(disk);
        Closeable lock = disk.lock(FileLogStorage.LOCK).orElseThrow(() -> StorageErrors.inUse(disk.locate("")));
        try (lock) {
            for (String name : leftovers(disk)) {
                disk.delete(name);
            }
            disk.open(MARKER, true).close();
            disk.forceDirectory("");
            writeSnapshot(disk, owner, meta, content);
            writeLog(disk, owner, meta.lastIncluded());
            new IdentityFile(owner, new Membership(meta.membership().end().voters()))
                    .boundTo(cluster)
                    .create(disk);
            disk.forceDirectory("");
            disk.delete(MARKER);
            disk.forceDirectory("");
        }
    }

    /** The files of an interrupted restore; fails if there are any others. */
    private static List<String> leftovers(Disk disk) throws IOException {
        List<String> names = new ArrayList<>(disk.list(""));
        names.remove(FileLogStorage.LOCK);
        boolean isInterrupted = names.remove(MARKER);
        for (String name : names) {
            if (!isInterrupted || !isOwn(name)) {
                throw new StorageException(
                        StorageException.Reason.IN_USE,
                        disk.locate(name) + " exists, and a restore replaces nothing: name an empty directory",
                        null);
            }
        }
        return names;
    }

    private static boolean isOwn(String name) {
        return name.equals(IdentityFile.NAME)
                || name.equals(HardStateFile.NAME)
                || name.endsWith(AtomicFile.TEMPORARY)
                || Segment.number(name) >= 0
                || SnapshotName.id(name).isPresent();
    }

    private static void writeSnapshot(Disk disk, FileOwner owner, SnapshotMeta meta, Content content)
            throws IOException {
        SnapshotFiles snapshots = new SnapshotFiles(disk, new BackgroundWork(disk), owner, new TreeMap<>(), () -> {});
        SnapshotWriter writer = snapshots.create(meta);
        try {
            content.writeTo(writer);
            writer.finish();
            snapshots.adopt(meta);
        } finally {
            writer.discard();
        }
    }

    private static void writeLog(Disk disk, FileOwner owner, EntryId last) throws IOException {
        HardStateFile.create(disk, owner.incarnation());
        try (HardStateFile state = HardStateFile.open(disk, owner)) {
            state.write(HardState.INITIAL.inTerm(last.term(), null));
        }
        Segment.create(disk, new SegmentHeader(1, last.index() + 1, last.term(), SEGMENT_BYTES, true, owner))
                .close();
    }

    /** Fails if these are the files of an interrupted restore. */
    public static void requireFinished(Disk disk, List<String> names) {
        if (names.contains(MARKER)) {
            throw new StorageException(
                    StorageException.Reason.CORRUPT,
                    "The restore into " + disk.locate("") + " was not finished: run it again",
                    null);
        }
    }
}
