package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalReplay;
import io.github.reactiveraft.core.storage.internal.journal.ReplayedFile;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.LogPosition;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import io.github.reactiveraft.core.storage.internal.log.SegmentReadBuffer;
import io.github.reactiveraft.core.storage.internal.log.SegmentScan;
import io.github.reactiveraft.core.storage.internal.log.SegmentSequence;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Recovers one consistent log and its snapshot from the files of a directory, after any power cut and any damage. If
 * damage may have removed acknowledged entries, the log ends before the damage, and {@link #lastKnown} is the entry
 * that it had reached. That is made durable before anything else is changed.
 *
 * <p>Adopting a snapshot takes several steps. The first one, renaming its file, decides; recovery completes the others.
 * Deletions come last, and each may be missing after a power cut. {@link SegmentSequence} finds out which segments are
 * still valid.
 */
final class LogRecovery {

    static final int SCAN_BYTES = 1024 * 1024;
    private static final int NO_READ_AHEAD = 0;

    private final Disk disk;
    private final OpenDirectoryFiles files;
    private final LogIndex index;
    private final int entryBytes;
    private final EntryId snapshot;
    private final JournalReplay replay;
    private final RecoveryReport report;
    private EntryId lastKnown = EntryId.NONE;
    private List<LogIndex> stranded = List.of();
    private LogPosition endOfEntries = new LogPosition(0, 0);

    /** @param index empty; receives the recovered log */
    LogRecovery(Disk disk, OpenDirectoryFiles files, LogIndex index, int entryBytes, JournalReplay replay) {
        this.replay = replay;
        this.report = new RecoveryReport(replay.synced());
        this.disk = disk;
        this.files = files;
        this.index = index;
        this.entryBytes = entryBytes;
        this.snapshot = files.snapshots().newest();
    }

    /**
     * Recovers the log and makes it durable. Afterwards there is no gap between the newest snapshot and the log.
     *
     * @param segmentBytes the length of a new segment, if one is needed
     */
    SegmentScan.End run(int segmentBytes) throws IOException {
        ReplayedFile replayed = files.reopenLast(disk, replay);
        List<SegmentSequence> sequences = files.segments().stream()
                .map(segment -> SegmentSequence.of(segment.header()))
                .toList();
        int leftOverCount = SegmentSequence.firstOf(sequences, snapshot);
        LogScan scan = new LogScan(index, snapshot, files.segments().get(leftOverCount), entryBytes, report);
        boolean isSuspect = !files.snapshots().damaged().isEmpty();
        if (isSuspect) {
            scan.suspect();
        }
        scan.read(files.segments().subList(leftOverCount, files.segments().size()), replay.synced(), lastSync());
        SegmentScan.End end = scan.end();
        endOfEntries = scan.endOfEntries();
        findLastKnown(scan);
        // Comes first, because later steps may need the space.
        deleteTemporary();
        replayed.persist();
        report.dropTornTail();
        if (replay.isTorn()) {
            report.tornJournal(disk.locate(""));
        }
        makeDurable(end);
        SegmentScan.End full = SegmentScan.End.ofFull(files.lastSegment());
        if (replayed.hasBadSectors()) {
            report.badSectors(files.lastSegment());
            end = full;
        }
        // The last segment has no room for a frame that proves what only the journal or the last-sync record proves.
        boolean restsOnOtherFile = end.equals(full) && (replay.synced().position() > 0 || scan.restsOnLastSync());
        if ((isSuspect && isDamagedAtItsEnd(end)) || (restsOnOtherFile && index.contains(snapshot))) {
            end = continueInNewSegment(segmentBytes);
        }
        files.snapshots().putAside(disk);
        if (!index.contains(snapshot)) {
            end = replaceLog(segmentBytes);
            leftOverCount = files.segments().size() - 1;
        }
        for (Segment leftOver : files.release(leftOverCount)) {
            disk.delete(leftOver.name());
        }
        if (lastKnown.equals(EntryId.NONE)) {
            // Only now, because the entries that make it obsolete are durable only now.
            MissingTailFile.delete(disk);
        }
        return end;
    }

    private LastSync lastSync() throws IOException {
        return LastSync.read(
                disk, LastSync.NAME, JournalMark.logOf(files.state().incarnation()));
    }

    /** See {@link LogScan#endOfEntries}; durable after {@link #run}. */
    LogPosition endOfEntries() {
        return endOfEntries;
    }

    /** The last entry that the log had, or a later one, if damage removed any; else {@link EntryId#NONE}. */
    EntryId lastKnown() {
        return lastKnown;
    }

    /** Readable entries behind damage, if the log lacks some. */
    List<LogIndex> stranded() {
        return stranded;
    }

    /**
     * Determines whether the log may lack entries that no forced recovery has given up, and makes that durable.
     *
     * @throws StorageException the first damage found, if no other member can replace the entries
     */
    private void findLastKnown(LogScan scan) throws IOException {
        long term = files.state().state().term();
        List<EntryId> candidates = new ArrayList<>();
        candidates.add(MissingTailFile.read(disk, files.names(), term));
        EntryId last = index.lastEntryWith(snapshot);
        if (ForcedRecoveryFile.givesUpAfter(disk, files.identity().owner(), term, last)) {
            return;
        }
        if (isLossAccepted(scan)) {
            report.givenUp(disk.locate(""), index.lastEntry());
        } else {
            candidates.add(scan.log().lastKnown(term));
        }
        for (Map.Entry<EntryId, StorageException> each :
                files.snapshots().damagedAfterNewest().entrySet()) {
            if (!files.snapshots().isDispensable(each.getKey(), index)) {
                report.damaged(disk.locate(SnapshotName.of(each.getKey())), each.getValue());
                candidates.add(each.getKey());
            }
        }
        EntryId missing = MissingTailFile.latestMissing(candidates, index.lastEntry(), snapshot);
        if (!missing.equals(EntryId.NONE)) {
            requireOthers(scan.log());
            MissingTailFile.write(disk, missing);
            lastKnown = missing;
            stranded = scan.log().stranded();
            report.recovering(disk.locate(""), index.lastEntry(), missing);
        }
    }

    /**
     * Whether an operator has given up what a damaged journal has lost, by deleting the mark. That counts only for the
     * only voter of a group: any other one can get its entries back, and must not vote without them.
     */
    private boolean isLossAccepted(LogScan scan) {
        return scan.endsAtJournalDamage() && !files.names().contains(JournalMark.NAME) && isAlone(scan.log());
    }

    private void requireOthers(LogScanResult log) {
        StorageException damage = report.firstDamage();
        if (damage != null && isAlone(log)) {
            throw StorageErrors.ofOnlyVoter(damage);
        }
    }

    private boolean isAlone(LogScanResult log) {
        Membership before = files.snapshots().membership(files.identity().initialMembers());
        return log.isAlone(files.identity().owner().node(), before);
    }

    /**
     * Makes the recovered log durable before anything depends on it. After a crash without a power cut, it may be in
     * the page cache only. After a failed sync, the cache may even consider such pages clean, and another sync would
     * skip them. So the last group, the only one that can be affected, is written again. File names are synced first:
     * state and log must not be durable while the identity can still disappear.
     */
    private void makeDurable(SegmentScan.End end) throws IOException {
        disk.forceDirectory("");
        Segment last = files.lastSegment();
        SegmentReadBuffer buffer = new SegmentReadBuffer(last, NO_READ_AHEAD);
        long upTo = last.header().blankEnd(end.position());
        for (long position = end.groupStart(); position < upTo; ) {
            int length = (int) Math.min(SCAN_BYTES, upTo - position);
            int at = buffer.at(position, length);
            if (last.file().firstUnreadable(position, position + length).isPresent()) {
                throw new IOException(last.path() + " has become unreadable during the start");
            }
            last.file().write(position, ByteBuffer.wrap(buffer.bytes(), at, length));
            position += length;
        }
        last.file().force();
        files.state().renew();
    }

    /** Whether the last segment has valid entries, but no room behind them, because its end is damaged. */
    private boolean isDamagedAtItsEnd(SegmentScan.End end) {
        Segment last = files.lastSegment();
        return end.position() == last.size()
                && index.contains(snapshot)
                && index.extents().stream().anyMatch(extent -> extent.segment().equals(last));
    }

    /**
     * Continues in a new segment. The last one ends in damage that would look like a torn write, if there were no
     * damaged snapshot, journal or record of the last sync. That other file is about to go or change; from then on, the
     * following segment proves the damage.
     */
    private SegmentScan.End continueInNewSegment(int segmentBytes) throws IOException {
        SegmentHeader before = files.lastSegment().header();
        return create(new SegmentHeader(
                before.number() + 1, index.lastIndex() + 1, index.lastTerm(), segmentBytes, false, before.owner()));
    }

    /** Starts a new log behind the snapshot, because the old one lacks the snapshot's last entry. */
    private SegmentScan.End replaceLog(int segmentBytes) throws IOException {
        SegmentScan.End end = create(files.lastSegment().header().newLogBehind(snapshot, segmentBytes));
        index.startBehind(snapshot.index(), snapshot.term());
        return end;
    }

    private SegmentScan.End create(SegmentHeader header) throws IOException {
        Segment created = Segment.create(disk, header);
        files.segments().add(created);
        disk.forceDirectory("");
        return new SegmentScan.End(created.dataStart(), created.dataStart(), false);
    }

    private void deleteTemporary() throws IOException {
        for (String name : files.names()) {
            if (name.endsWith(AtomicFile.TEMPORARY)) {
                AtomicFile.deleteIfExists(disk, name);
            }
        }
    }
}
