package io.github.reactiveraft.core.storage.internal.inspect;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.InspectedSnapshot;
import io.github.reactiveraft.core.storage.StorageFinding;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.SegmentSequence;
import io.github.reactiveraft.core.storage.internal.snapshot.ContentCheck;
import io.github.reactiveraft.core.storage.internal.snapshot.FoundSnapshots;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotFile;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotFileReader;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotHeader;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads every snapshot completely, while recovery checks only header and last record. The effect of a damaged one is
 * known only when the log has been read.
 */
final class SnapshotInspector {

    private final Disk disk;
    private final InspectionFindings findings;
    private final FoundSnapshots found;
    private final ContentCheck content;
    /** Snapshots that recovery accepts, but that are damaged inside. */
    private final NavigableMap<EntryId, StorageException> damagedWithin = new TreeMap<>();

    private final List<InspectedSnapshot> inspected = new ArrayList<>();

    SnapshotInspector(Disk disk, InspectionFindings findings) {
        this.disk = disk;
        this.findings = findings;
        this.found = new FoundSnapshots(new TreeMap<>(), new TreeMap<>(), new ContentCheck(disk, false));
        this.content = new ContentCheck(disk, true);
    }

    /**
     * Reads all snapshots, and reports those with another owner or format version.
     *
     * @param owner the expected one, or null to accept any
     */
    void read(List<String> names, @Nullable FileOwner owner) throws IOException {
        for (String name : names) {
            Optional<EntryId> id = SnapshotName.id(name);
            if (id.isPresent()) {
                read(name, id.get(), owner);
            }
        }
    }

    /** The last entry of the snapshot that recovery would use, {@link EntryId#NONE} if there is none. */
    EntryId newest() {
        return found.newest();
    }

    /** The membership that the log begins with, see {@link FoundSnapshots#membership}. */
    Membership membership(Membership initialMembers) {
        return found.membership(initialMembers);
    }

    /** Whether a start would find a damaged snapshot. */
    boolean isAnyDamaged() {
        return !found.damaged().isEmpty();
    }

    /** Those of these files that are content of snapshots, but not of the newest one. */
    List<String> contentBesideNewest(List<String> names) {
        SnapshotFile newest = found.sound().get(newest());
        return newest == null || !found.damagedAfterNewest().isEmpty()
                ? List.of()
                : ContentCheck.unlisted(newest, names);
    }

    List<InspectedSnapshot> snapshots() {
        return inspected;
    }

    private void read(String name, EntryId id, @Nullable FileOwner owner) throws IOException {
        SnapshotHeader header = header(name);
        boolean isSound = false;
        long contentBytes = 0;
        try {
            found.inspect(disk, id, owner == null ? anyOwner(header) : owner);
            SnapshotFile file = found.sound().get(id);
            isSound = file != null && isSoundThroughout(file);
            contentBytes = file == null
                    ? 0
                    : file.files().stream().mapToLong(ManifestEntry::byteCount).sum();
        } catch (StorageException refusal) {
            if (refusal.reason() == Reason.IO) {
                throw refusal;
            }
            findings.refuse(name, 0, findings.size(name), refusal);
        }
        SnapshotMeta meta = header != null && header.meta().lastIncluded().equals(id) ? header.meta() : null;
        inspected.add(new InspectedSnapshot(name, id, meta, findings.size(name) + contentBytes, isSound));
    }

    private @Nullable SnapshotHeader header(String name) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            return SnapshotHeader.read(file, disk.locate(name));
        } catch (StorageException unreadable) {
            return null;
        }
    }

    /** The owner that the file names, because the identity file is lost. */
    private static FileOwner anyOwner(@Nullable SnapshotHeader header) {
        return header == null ? new FileOwner("", "", "", 0) : new FileOwner(header.cluster(), header.group(), "", 0);
    }

    private boolean isSoundThroughout(SnapshotFile file) throws IOException {
        String path = disk.locate(file.name());
        SnapshotFileReader reader = new SnapshotFileReader(file, path, disk.open(file.name(), false), closed -> {});
        try {
            int length;
            do {
                length = reader.next().length();
            } while (length > 0);
            content.require(file);
            return true;
        } catch (StorageException damage) {
            if (damage.reason() != Reason.CORRUPT) {
                throw damage;
            }
            damagedWithin.put(file.id(), damage);
            return false;
        } finally {
            reader.close();
        }
    }

    /**
     * Reports damaged snapshots. Refuses those that stop a node, either at its start or when it restores its state.
     *
     * @param log as recovery reads it
     * @param start the log's first segment, or null if there is none
     * @param loss the verdict if neither the log nor another snapshot replaces a damaged one
     * @return the last entry of the newest snapshot that nothing replaces, or {@link EntryId#NONE}
     */
    EntryId judge(LogIndex log, @Nullable SegmentSequence start, StorageVerdict loss) throws IOException {
        EntryId lacking = EntryId.NONE;
        String instead = newest().equals(EntryId.NONE) ? "its first entry" : "snapshot " + newest();
        for (Map.Entry<EntryId, StorageException> each : found.damaged().entrySet()) {
            EntryId id = each.getKey();
            if (!found.damagedAfterNewest().containsKey(id)) {
                add(
                        StorageVerdict.CLEAN,
                        id,
                        each.getValue(),
                        "; a later one is there, and the next start puts it aside");
            } else if (isDispensable(found, id, log, start) || isOutdated(id, log)) {
                String what = "; the log continues from " + instead + ", and the next start puts it aside";
                add(StorageVerdict.CLEAN, id, each.getValue(), what);
            } else {
                findings.lose(finding(loss, id, each.getValue(), ""), each.getValue());
                lacking = id;
            }
        }
        for (Map.Entry<EntryId, StorageException> each : damagedWithin.entrySet()) {
            EntryId id = each.getKey();
            if (!id.equals(newest()) && !damagedWithin.containsKey(newest())) {
                add(StorageVerdict.CLEAN, id, each.getValue(), "; a node starts from a later one");
            } else {
                String what = id.equals(newest()) && isDispensableOnceAway(log, start)
                        ? "; a node that reads it puts it aside and starts without it the next time"
                        : "";
                add(StorageVerdict.CORRUPT, id, each.getValue(), what);
            }
        }
        return lacking;
    }

    /** Whether the older snapshot and the log would replace the newest one if that were removed. */
    private boolean isDispensableOnceAway(LogIndex log, @Nullable SegmentSequence start) {
        FoundSnapshots others =
                new FoundSnapshots(found.sound().headMap(newest(), false), found.damaged(), found.content());
        return findings.refusal() == null
                && isDispensable(others, newest(), log, start)
                && !damagedWithin.containsKey(others.newest());
    }

    /** Whether the log is more up to date than the snapshot (§5.4.1), and so has everything committed in it. */
    private boolean isOutdated(EntryId id, LogIndex log) {
        return MissingTailFile.latestMissing(List.of(id), log.lastEntry(), newest())
                .equals(EntryId.NONE);
    }

    private static boolean isDispensable(
            FoundSnapshots snapshots, EntryId id, LogIndex log, @Nullable SegmentSequence start) {
        return start != null && start.canStartWith(snapshots.newest()) && snapshots.isDispensable(id, log);
    }

    private void add(StorageVerdict verdict, EntryId id, StorageException why, String more) throws IOException {
        StorageFinding finding = finding(verdict, id, why, more);
        if (verdict.isSound()) {
            findings.note(finding);
        } else {
            findings.refuse(finding, why);
        }
    }

    private StorageFinding finding(StorageVerdict verdict, EntryId id, StorageException why, String more)
            throws IOException {
        String name = SnapshotName.of(id);
        String path = disk.locate(name);
        long size = findings.size(name);
        long offset = Math.min(size, StorageErrors.offset(why, path));
        return new StorageFinding(verdict, name, offset, size - offset, StorageErrors.what(why, path) + more, 0, 0);
    }
}
