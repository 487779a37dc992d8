package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.SyncedEnd;
import io.github.reactiveraft.core.storage.internal.log.Frame;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.LogPosition;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentDamage;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import io.github.reactiveraft.core.storage.internal.log.SegmentReadBuffer;
import io.github.reactiveraft.core.storage.internal.log.SegmentScan;
import io.github.reactiveraft.core.storage.internal.log.SegmentSequence;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log from its first segment to its last, and continues behind damage; for starts and inspections.
 * {@link LogScanResult} decides which entries are valid.
 */
public final class LogScan {

    private final LogScanResult log;
    private final EntryId snapshot;
    private final SegmentScan frames;
    private final Report report;
    private boolean isDamaged;
    private boolean isLossUnknown;
    private SegmentScan.End end;
    private SyncedEnd synced = SyncedEnd.NONE;
    private LastSync lastSync = LastSync.NONE;
    private boolean restsOnLastSync;
    private LogPosition endOfEntries = new LogPosition(0, 0);
    private boolean isSuspect;

    /** The damage at which the valid entries end, while the log is not connected. */
    private @Nullable StorageException firstLoss;

    /** Receives everything unusual. */
    public interface Report {
        /**
         * The log ends with what looks like a torn write: nothing shows that it was synced.
         *
         * @param from the first byte of it
         */
        void torn(Segment segment, long from, long upTo, long lastIndex);

        void damaged(Segment segment, long offset, long byteCount, StorageException why);

        /**
         * The entries lost by all damage that was reported since the last call. None if {@code firstIndex} is 0; all
         * later ones if {@code lastIndex} is 0.
         */
        void lost(long firstIndex, long lastIndex);

        /** A segment was read; behind {@code usedBytes} it has only zeros. */
        void read(Segment segment, long usedBytes);
    }

    /**
     * @param snapshot the last entry of the newest undamaged snapshot, {@link EntryId#NONE} if there is none
     * @param any one of the segments to read
     * @param entryBytes the maximum length of a payload
     */
    public LogScan(LogIndex index, EntryId snapshot, Segment any, int entryBytes, Report report) {
        this.log = new LogScanResult(index, snapshot);
        this.snapshot = snapshot;
        this.frames = new SegmentScan(new SegmentReadBuffer(any, LogRecovery.SCAN_BYTES), entryBytes);
        this.report = report;
        this.end = new SegmentScan.End(any.dataStart(), any.dataStart(), false);
    }

    public LogScanResult log() {
        return log;
    }

    /** The end of the last segment; if damaged, the end of its file, so that nothing is written behind damage. */
    SegmentScan.End end() {
        return end;
    }

    /** Where the valid entries end, even if damage or an empty segment follows; position 0 if there are none. */
    LogPosition endOfEntries() {
        return endOfEntries;
    }

    /** Whether valid entries end at damage that only the record of the last sync shows. */
    boolean restsOnLastSync() {
        return restsOnLastSync;
    }

    /** Whether the valid entries end at damage to the journal. */
    public boolean endsAtJournalDamage() {
        return !log.isConnected() && synced.isCause(firstLoss);
    }

    /** Call if other files on the disk are damaged: then an apparent torn write may be damage, too. */
    public void suspect() {
        isSuspect = true;
    }

    /** Reads the segments, given what a journal and the record of the last sync prove about the last one. */
    public void read(List<Segment> segments, SyncedEnd journaled, LastSync recorded) throws IOException {
        synced = journaled;
        lastSync = recorded;
        SegmentSequence before = SegmentSequence.of(segments.get(0).header());
        start(segments.get(0), before.missing(segments.get(0).path(), snapshot));
        read(segments.get(0), segments.size() == 1);
        for (int at = 1; at < segments.size(); at++) {
            SegmentSequence next = SegmentSequence.of(segments.get(at).header());
            if (!next.continues(before)) {
                disconnect(segments.get(at), 0, 0, next.missing(segments.get(at).path()));
            }
            read(segments.get(at), at == segments.size() - 1);
            before = next;
        }
    }

    /** @param missing why the log cannot start with this segment, or null if it can */
    private void start(Segment first, @Nullable StorageException missing) {
        SegmentHeader header = first.header();
        boolean isBaseKnown = missing == null && (!first.isHeaderLost() || header.firstIndex() == 1);
        EntryId base = isBaseKnown ? header.before() : snapshot;
        log.startBehind(base);
        if (missing != null) {
            disconnect(first, 0, 0, missing);
        } else if (!isBaseKnown) {
            log.disconnect();
        }
    }

    private void read(Segment segment, boolean last) throws IOException {
        frames.switchTo(segment);
        SegmentDamage damage = segment.damage();
        if (damage == null || !damage.isHeaderLost()) {
            checkHeader(segment);
        } else {
            reportDamage(segment, damage.offset(), damage.byteCount(), damage.why());
        }
        long position = readFrames(segment, last);
        if (damage != null && !damage.isHeaderLost()) {
            disconnect(segment, damage.offset(), damage.byteCount(), damage.why());
        } else if (damage != null && position == segment.dataStart()) {
            log.disconnect();
        }
        report.read(segment, Math.min(position, segment.size()));
        if (last) {
            finish(segment);
        }
    }

    private void finish(Segment segment) throws IOException {
        StorageException beyond = synced.beyond();
        if (beyond != null) {
            disconnect(segment, end.position(), 0, beyond);
        }
        if (lastSync.segment() > segment.header().number()) {
            String what = "the log ends without a file number " + lastSync.segment();
            disconnect(segment, end.position(), 0, provenByLastSync(segment, end.position(), what));
            endedWithIfKnown(closedWith());
        } else if (log.isConnected() && provenEnd(segment) > segment.size()) {
            // The file was cut off, which it does not show by itself if its header is lost.
            disconnect(segment, end.position(), 0, whyNotSynced(segment, end.position(), end.position()));
            endedWithIfKnown(closedWith());
        }
        if (isLossUnknown) {
            report.lost(log.isConnected() ? 0 : log.expectedIndex(), 0);
        }
        if (!log.isConnected() || segment.damage() != null) {
            end = SegmentScan.End.ofFull(segment);
        }
    }

    /** Compares a segment's header with the log before it. */
    private void checkHeader(Segment segment) {
        SegmentHeader header = segment.header();
        EntryId before = header.before();
        EntryId last = log.lastEntry();
        boolean isNext =
                last == null ? isLossUnknown || log.expectedIndex() == header.firstIndex() : last.equals(before);
        if (!isNext && !log.isConnected() && log.index().lastEntry().equals(before)) {
            // An earlier start has continued the log from before the damage, so that says nothing about later writes.
            isDamaged = false;
        } else if (!isNext) {
            log.strandAfter(before);
            String what = "it continues after index " + before.index() + " of term " + before.term()
                    + ", but the files before it end with index " + (log.expectedIndex() - 1)
                    + (last == null ? "" : " of term " + last.term());
            disconnect(segment, 0, 0, StorageErrors.corrupt(segment.path(), 0, what));
        }
        log.reconnect(before);
        endedWith(before);
    }

    private long readFrames(Segment segment, boolean last) throws IOException {
        long position = segment.dataStart();
        end = new SegmentScan.End(position, position, false);
        long garbageEnd = -1;
        long syncedEnd = last ? Math.min(provenEnd(segment), segment.size()) : 0;
        while (true) {
            if (last && position == synced.position()) {
                endedWithIfKnown(synced.last());
            }
            if (last && position == recordedEnd(segment)) {
                endedWithIfKnown(closedWith());
            }
            Frame frame = frames.frameAt(position);
            if (frame != null && end.isFollowedBy(frame)) {
                take(segment, frame);
                position = frame.end();
                garbageEnd = position < garbageEnd ? garbageEnd : -1;
                end = new SegmentScan.End(position, frame.groupStart(), frame.kind() == Frame.SYNCED);
                if (log.isConnected()) {
                    endOfEntries = LogPosition.endOfEntries(segment, position, end.isMarkedSynced());
                }
                continue;
            }
            garbageEnd = garbageEnd < 0 ? frames.endOfWritten(position) : garbageEnd;
            if (position < syncedEnd) {
                position = skip(segment, position, syncedEnd, whyNotSynced(segment, position, garbageEnd));
                // Behind the synced part, the end of the invalid bytes is searched anew.
                garbageEnd = position < syncedEnd ? garbageEnd : -1;
                continue;
            }
            if (garbageEnd <= position) {
                return position;
            }
            StorageException why = frames.provenDamage(position, garbageEnd, last);
            if (why == null && (isDamaged || isSuspect)) {
                // On a damaged disk, this may be damage as well.
                why = StorageErrors.corrupt(segment.path(), position, "no valid frame, behind other damage");
            }
            if (why == null) {
                long blankEnd = Math.max(garbageEnd, segment.header().blankEnd(position));
                report.torn(segment, position, blankEnd, log.index().lastIndex());
                return blankEnd;
            }
            position = skip(segment, position, garbageEnd, why);
        }
    }

    /** How far other files prove that the last segment was durable. */
    private long provenEnd(Segment segment) {
        return Math.max(synced.position(), recordedEnd(segment));
    }

    /** How far the record of the last sync proves that this segment was durable. */
    private long recordedEnd(Segment segment) {
        return lastSync.segment() == segment.header().number() ? lastSync.position() : 0;
    }

    /**
     * The last entry according to the record of the last sync, if only that record shows the damage. Otherwise it is
     * left out, so that damage which the segments show by themselves is judged the same at each start.
     */
    private EntryId closedWith() {
        return restsOnLastSync ? lastSync.closedWith() : EntryId.NONE;
    }

    /** The error for an invalid frame that another file proves to have been durable. It names the damaged file. */
    private StorageException whyNotSynced(Segment segment, long position, long garbageEnd) throws IOException {
        StorageException own = frames.provenDamage(position, garbageEnd, true);
        if (own != null) {
            return own;
        }
        if (position < recordedEnd(segment)) {
            return provenByLastSync(segment, position, "no valid frame");
        }
        StorageException hole = synced.hole();
        return hole != null
                ? hole
                : StorageErrors.corrupt(
                        segment.path(), position, "no valid frame, though the host's journal says that one was synced");
    }

    private StorageException provenByLastSync(Segment segment, long position, String what) {
        restsOnLastSync |= log.isConnected();
        return StorageErrors.corrupt(
                segment.path(), position, what + ", though the file " + LastSync.NAME + " says that one was synced");
    }

    /** Skips a damaged place, up to the next frame or the end of the written bytes. */
    private long skip(Segment segment, long position, long garbageEnd, StorageException why) throws IOException {
        Frame frameHeader = frames.headerAt(position);
        if (frameHeader != null) {
            // Only the entries are lost, and the header still says which ones.
            endedWith(frameHeader.before());
            disconnect(segment, position, frameHeader.end() - position, why);
            report.lost(frameHeader.index(), frameHeader.lastIndex());
            isLossUnknown = false;
            log.skip(frameHeader.lastIndex());
            return frameHeader.end();
        }
        Frame behind = frames.nextHeader(position + 1, garbageEnd);
        long next = behind == null ? garbageEnd : behind.position();
        disconnect(segment, position, next - position, why);
        return next;
    }

    private void take(Segment segment, Frame frame) throws IOException {
        EntryBatch entries;
        try {
            entries = frames.decode(frame);
        } catch (StorageException refusal) {
            if (refusal.reason() != Reason.CORRUPT) {
                throw refusal;
            }
            disconnect(segment, frame.position(), frame.end() - frame.position(), refusal);
            return;
        }
        StorageException mismatch = log.isConnected() ? frames.mismatch(frame, entries, log.index()) : null;
        if (mismatch != null) {
            disconnect(segment, frame.position(), 0, mismatch);
        }
        log.reconnect(frame.before());
        log.reconnectWithin(entries);
        endedWith(frame.before());
        log.take(segment, frame, entries);
    }

    private void disconnect(Segment segment, long offset, long byteCount, StorageException why) {
        firstLoss = log.isConnected() ? why : firstLoss;
        log.disconnect();
        reportDamage(segment, offset, byteCount, why);
    }

    private void reportDamage(Segment segment, long offset, long byteCount, StorageException why) {
        report.damaged(segment, offset, byteCount, why);
        isDamaged = true;
        isLossUnknown = true;
    }

    /** Takes the last entry from another file, if damage hides it and that file names one. */
    private void endedWithIfKnown(EntryId last) {
        if (log.lastEntry() == null && !last.equals(EntryId.NONE)) {
            endedWith(last);
        }
    }

    /** The log ended with this entry here. So it is now known which entries the damage before it has removed. */
    private void endedWith(EntryId before) {
        if (isLossUnknown) {
            boolean isLoss = log.expectedIndex() <= before.index();
            report.lost(isLoss ? log.expectedIndex() : 0, isLoss ? before.index() : 0);
            isLossUnknown = false;
        }
        log.endedWith(before);
    }
}
