package io.github.reactiveraft.core.storage.internal.inspect;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.InspectedLog;
import io.github.reactiveraft.core.storage.InspectedSegment;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalReplay;
import io.github.reactiveraft.core.storage.internal.log.FrameRun;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentSequence;
import io.github.reactiveraft.core.storage.internal.recovery.LogScan;
import io.github.reactiveraft.core.storage.internal.recovery.LogScanResult;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the log with the same code as a start, and reports damage and lost entries. */
final class LogInspector implements Closeable, LogScan.Report {

    private final Disk disk;
    private final InspectionFindings findings;
    private final List<Segment> opened = new ArrayList<>();
    private final List<Inspected> inspected = new ArrayList<>();
    private final LogIndex index = new LogIndex();
    private final SortedMap<Integer, StorageException> damages = new TreeMap<>();
    private @Nullable LogScan scan;
    private @Nullable SegmentSequence start;

    private record Inspected(Segment segment, long usedBytes) {}

    LogInspector(Disk disk, InspectionFindings findings) {
        this.disk = disk;
        this.findings = findings;
    }

    /** The log as a start would recover it: it ends before damage that has removed entries. */
    LogIndex index() {
        return index;
    }

    /** The first segment of the log, or null if there is none. */
    @Nullable
    SegmentSequence start() {
        return start;
    }

    /** See {@code LogScanResult#lastKnown}. */
    EntryId lastKnown(long term) {
        return scan == null ? EntryId.NONE : scan.log().lastKnown(term);
    }

    /** See {@link LogScan#endsAtJournalDamage}. */
    boolean endsAtJournalDamage() {
        return scan != null && scan.endsAtJournalDamage();
    }

    /** Whether an entry later than this one can be read behind damage. */
    boolean hasStrandedAfter(EntryId last) {
        return scan != null
                && scan.log().stranded().stream()
                        .anyMatch(run -> run.lastIndex() > run.baseIndex()
                                && run.lastEntry().compareTo(last) > 0);
    }

    /** See {@link LogScanResult#isAlone}. */
    boolean isAlone(String owner, Membership before) {
        return scan == null
                ? LogScanResult.isOnlyVoter(owner, before)
                : scan.log().isAlone(owner, before);
    }

    /** The positions of all readable entries, in order. Behind damage, these may have been in the log. */
    List<FrameRun> extents() {
        List<FrameRun> extents = new ArrayList<>(index.extents());
        if (scan != null) {
            scan.log().runs().forEach(run -> extents.addAll(run.extents()));
        }
        return extents;
    }

    /**
     * Reads all segments.
     *
     * @param owner the expected owner, or null to use that of the first readable segment
     * @param snapshots already read
     */
    void inspect(
            List<String> names,
            @Nullable FileOwner owner,
            SnapshotInspector snapshots,
            JournalReplay replay,
            LastSync lastSync)
            throws IOException {
        EntryId snapshot = snapshots.newest();
        List<String> found = Segment.inOrder(names);
        if (found.isEmpty()) {
            findings.refuse("", 0, 0, StorageErrors.corrupt(disk.locate(""), 0, "the log is missing"));
            return;
        }
        FileOwner whose = owner == null ? anyOwner(found) : owner;
        for (String name : found) {
            open(replay, name, whose);
        }
        if (opened.isEmpty()) {
            return;
        }
        List<SegmentSequence> sequences = opened.stream()
                .map(segment -> SegmentSequence.of(segment.header()))
                .toList();
        int first = SegmentSequence.firstOf(sequences, snapshot);
        for (Segment leftOver : opened.subList(0, first)) {
            String what = "obsolete, because a snapshot replaces it; the next start deletes it";
            findings.note(StorageVerdict.CLEAN, leftOver.name(), 0, leftOver.size(), what);
        }
        start = sequences.get(first);
        LogScan reading = new LogScan(index, snapshot, opened.get(first), Integer.MAX_VALUE, this);
        scan = reading;
        if (snapshots.isAnyDamaged()) {
            reading.suspect();
        }
        // A file that cannot be opened is reported as such, and not also as missing.
        LastSync recorded = opened.size() == found.size() ? lastSync : LastSync.NONE;
        reading.read(opened.subList(first, opened.size()), replay.synced(), recorded);
    }

    /** Opens a segment, or reports why a node could not. */
    private void open(JournalReplay replay, String name, FileOwner owner) throws IOException {
        try {
            Segment segment = Segment.open(disk, name, owner, replay.open(disk, name));
            opened.add(segment);
            Segment before = opened.size() < 2 ? null : opened.get(opened.size() - 2);
            if (before != null && before.header().number() == segment.header().number()) {
                findings.refuse(name, 0, 0, StorageErrors.duplicateSegment(segment.path()));
            }
        } catch (StorageException refusal) {
            findings.refuse(name, 0, findings.size(name), refusal);
        }
    }

    /** The owner of the first readable segment, because the identity file is lost. */
    private FileOwner anyOwner(List<String> names) throws IOException {
        for (String name : names) {
            try {
                return Segment.ownerOf(disk, name);
            } catch (StorageException unreadable) {
                // This is reported when the file is opened.
            }
        }
        return new FileOwner("", "", "", 0);
    }

    /** Replaces the log by the snapshot if the next start would. Call only if a start is possible. */
    void startBehindSnapshot(EntryId snapshot) {
        if (!index.contains(snapshot)) {
            findings.note(
                    StorageVerdict.CLEAN,
                    SnapshotName.of(snapshot),
                    0,
                    0,
                    "it replaces the log, which does not have its last entry; the next start completes that");
            index.startBehind(snapshot.index(), snapshot.term());
            scan = null;
        }
    }

    @Override
    public void torn(Segment segment, long from, long upTo, long lastIndex) {
        String what = "a torn write: nothing shows that it was synced";
        findings.note(StorageVerdict.TORN_TAIL, segment.name(), from, upTo - from, what);
    }

    @Override
    public void damaged(Segment segment, long offset, long byteCount, StorageException why) {
        damages.put(findings.noteDamage(segment.name(), offset, byteCount, why), why);
    }

    /** Ignores entries behind damage, because the log is complete without them. */
    void dropStranded() {
        scan = null;
    }

    /** An operator has accepted the loss, so the damage does not prevent a forced recovery. */
    void giveUp() {
        damages.keySet().forEach(findings::giveUp);
    }

    /** Sets the verdict of all damage found. */
    void judge(StorageVerdict verdict) {
        damages.forEach((number, why) -> findings.judge(number, verdict, why));
    }

    @Override
    public void lost(long firstIndex, long lastIndex) {
        findings.setLoss(firstIndex, lastIndex);
    }

    @Override
    public void read(Segment segment, long usedBytes) {
        inspected.add(new Inspected(segment, usedBytes));
    }

    /** @param lastKnown the last entry that the log had if it lacks some now, or {@link EntryId#NONE} */
    InspectedLog log(EntryId lastKnown) {
        List<InspectedSegment> segments = new ArrayList<>();
        long entryCount = 0;
        long firstIndex = 0;
        long lastIndex = index.baseIndex();
        List<FrameRun> extents = extents();
        for (Inspected file : inspected) {
            long first = 0;
            long last = 0;
            for (FrameRun extent : extents) {
                long from = Math.max(extent.firstIndex(), lastIndex + 1);
                if (extent.segment() == file.segment() && from <= extent.lastIndex()) {
                    first = first == 0 ? from : first;
                    last = extent.lastIndex();
                    lastIndex = last;
                    entryCount += last - from + 1;
                }
            }
            firstIndex = firstIndex == 0 ? first : firstIndex;
            Segment segment = file.segment();
            segments.add(new InspectedSegment(
                    segment.name(), segment.header().number(), first, last, file.usedBytes(), segment.size()));
        }
        return new InspectedLog(
                index.baseIndex(),
                index.baseTerm(),
                firstIndex,
                lastIndex,
                entryCount,
                termRuns(),
                segments,
                lastKnown);
    }

    private List<TermRun> termRuns() {
        List<TermRun> termRuns = new ArrayList<>(index.termRuns());
        if (scan != null) {
            for (LogIndex run : scan.log().runs()) {
                for (TermRun each : run.termRuns()) {
                    TermRun last = termRuns.isEmpty() ? null : termRuns.get(termRuns.size() - 1);
                    if (last == null || (each.firstIndex() > last.firstIndex() && each.term() > last.term())) {
                        termRuns.add(each);
                    }
                }
            }
        }
        return termRuns;
    }

    @Override
    public void close() throws IOException {
        for (Segment segment : opened) {
            segment.close();
        }
    }
}
