package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.StrandedRun;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.StateDigestFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalReplay;
import io.github.reactiveraft.core.storage.internal.log.AppendChecks;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import io.github.reactiveraft.core.storage.internal.log.LogAppender;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.LogReader;
import io.github.reactiveraft.core.storage.internal.log.SegmentPlan;
import io.github.reactiveraft.core.storage.internal.log.SegmentScan;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The open log: recovers it, and then writes and reads it. */
final class OpenLog {

    private final BackgroundWork background;
    private final OpenDirectoryFiles files;
    private final OpenIdentityFile identityFile;
    private final int entryBytes;
    private final boolean isOneOfMany;
    private final LogIndex index = new LogIndex();
    private final LogAppender appender;
    private final SyncRecorder recorder;
    private final StateDigestFile digest;
    private final LogReader reader;
    private final SnapshotFiles snapshots;
    private final EntryId lastKnown;
    private final List<LogIndex> stranded;

    /** Recovers the log and stores the new opening number. Refuses unusable directories before any change. */
    OpenLog(
            Disk disk,
            OpenDirectoryFiles files,
            StorageIdentity identity,
            SegmentSizes sizes,
            JournalReplay replay,
            Executor records)
            throws IOException {
        this.background = new BackgroundWork(disk);
        this.files = files;
        this.identityFile = new OpenIdentityFile(disk, files.identity());
        this.isOneOfMany = sizes.isGrowing();
        this.entryBytes = identity.entryBytes();
        LogRecovery recovery = new LogRecovery(disk, files, index, entryBytes, replay);
        SegmentScan.End end = recovery.run(sizes.first());
        this.lastKnown = recovery.lastKnown();
        this.stranded = recovery.stranded();
        this.appender = new LogAppender(disk, background, index, files.segments(), end, recovery.endOfEntries(), sizes);
        appender.markSynced();
        if (!replay.frames().isEmpty()) {
            seal();
        }
        if (files.names().contains(JournalMark.NAME)) {
            JournalMark.delete(disk);
        }
        this.reader = new LogReader(files.lastSegment(), entryBytes);
        this.snapshots = new SnapshotFiles(
                disk, background, files.identity().owner(), files.snapshots().sound(), appender::freeRetired);
        snapshots.retire();
        if (index.lastIndex() == 0
                && lastKnown.equals(EntryId.NONE)
                && files.identity().cluster() == null) {
            // Nothing depends on the initial members yet, so an operator can still correct them.
            identityFile.replace(files.identity().withInitialMembers(identity.founders()));
        }
        Incarnation next = incarnation().opened(identity.newIncarnation());
        this.recorder = new SyncRecorder(disk, records, files.names().contains(LastSync.NAME), next, appender.synced());
        this.digest = new StateDigestFile(disk, JournalMark.logOf(next));
        if (files.names().contains(StateDigestFile.NAME)) {
            digest.takeOver(JournalMark.logBefore(next));
        }
        files.state().begin(identity.newIncarnation());
    }

    Incarnation incarnation() {
        return files.state().incarnation();
    }

    OpenIdentityFile identityFile() {
        return identityFile;
    }

    StateDigestFile digest() {
        return digest;
    }

    LogAppender appender() {
        return appender;
    }

    SnapshotFiles snapshots() {
        return snapshots;
    }

    /** The files without which a start would fail, or would find less than this log has. */
    List<String> neededFiles() {
        List<String> names = new ArrayList<>(List.of(IdentityFile.NAME, HardStateFile.NAME));
        files.segments().forEach(segment -> names.add(segment.name()));
        names.addAll(snapshots.filesOfNewest());
        return names;
    }

    Recovered recovered() throws IOException {
        return new Recovered(
                files.state().incarnation(),
                files.state().state(),
                snapshots.newest(),
                index.base(),
                index.termRuns(),
                index.lastIndex(),
                lastTimestamp(),
                identityFile.file().initialMembers(),
                lastKnown,
                stranded.stream()
                        .filter(run -> run.lastIndex() > run.baseIndex() && exists(run))
                        .map(run -> new StrandedRun(run.base(), run.lastEntry()))
                        .toList(),
                index.memberships().tailMap(snapshots.newestIndex(), false));
    }

    private long lastTimestamp() throws IOException {
        long last = index.lastIndex();
        if (last > index.base().index()) {
            return read(last, 1).timestamp(last);
        }
        SnapshotMeta newest = snapshots.newest();
        return newest == null ? 0 : newest.timestamp();
    }

    /**
     * Creates the segments that these writes need, and raises the format version if they need that. Everything else
     * that they write has its space already.
     *
     * @throws DiskFullException if there is no room for them; then nothing has changed
     */
    void prepare(List<LogWrite> writes) throws IOException {
        SegmentPlan plan = appender.plan();
        long last = index.lastIndex();
        long covered = snapshots.newestIndex();
        for (LogWrite write : writes) {
            SnapshotAdoption adoption = write.adoption();
            if (adoption != null && adoption.snapshot().index() > covered) {
                covered = adoption.snapshot().index();
                if (adoption.isReset()) {
                    plan.startNewLog();
                    last = covered;
                }
            }
            if (write.truncateFrom() > 0 && write.truncateFrom() <= last) {
                plan.truncate();
                last = write.truncateFrom() - 1;
            }
            plan.append(write.entries());
            last = write.entries().isEmpty() ? last : write.entries().lastIndex();
        }
        appender.prepare(plan);
        identityFile.prepare(writes);
    }

    /** Marks the last write as synced, and prepares segments, so that later writes need not wait for that. */
    void prepareAhead() throws IOException {
        appender.markSynced();
        appender.prepareAhead();
        background.check();
    }

    /**
     * Makes all frames durable, and the proof of that too. Without a journal, nothing else shows that damage among the
     * many frames of one checkpoint is not a torn write.
     */
    void seal() throws IOException {
        appender.finish();
    }

    void recordLastSync() throws IOException {
        recorder.storeSoon(appender.synced());
    }

    /** Records where the log ends, and that it was closed there. Call it after {@link #finish}. */
    void recordClose() throws IOException {
        recorder.storeClosed(appender.synced(), index.lastEntry());
    }

    void releaseBuffers() {
        appender.releaseBuffer();
        reader.releaseBuffer();
    }

    /** Waits for background work. Afterwards nothing uses the disk. */
    void stopBackground() throws IOException {
        try {
            background.await();
        } finally {
            appender.closeSpares();
        }
    }

    void stopRecording() throws IOException {
        recorder.await();
    }

    /** See {@link LogAppender#appendInMemory}. Also returns null unless the writes only append entries. */
    @Nullable
    EncodedFrames appendInMemory(List<LogWrite> writes, int maxBytes) {
        List<EntryBatch> parts = new ArrayList<>(writes.size());
        long bytes = 0;
        for (LogWrite write : writes) {
            bytes += write.entries().byteCount();
            boolean onlyAppends = write.hardState() == null && write.adoption() == null && write.truncateFrom() == 0;
            if (!onlyAppends || write.entries().isEmpty() || bytes > maxBytes) {
                return null;
            }
            parts.add(write.entries());
        }
        EntryBatch entries = EntryBatch.join(parts);
        AppendChecks.require(entries, index.lastIndex(), index.lastTerm(), entryBytes);
        return appender.appendInMemory(entries, maxBytes);
    }

    void flush() throws IOException {
        appender.flush();
    }

    /** Carries out writes that were prepared, and makes them durable. */
    void write(List<LogWrite> writes) throws IOException {
        for (LogWrite write : writes) {
            HardState state = write.hardState();
            if (state != null) {
                // Entries of the new term must not be durable before the term is; and earlier entries must not be
                // missing when it is.
                appender.force();
                files.state().write(state);
            }
            SnapshotAdoption adoption = write.adoption();
            if (adoption != null) {
                adopt(adoption);
            }
            truncateFrom(write.truncateFrom());
            AppendChecks.require(write.entries(), index.lastIndex(), index.lastTerm(), entryBytes);
            appender.append(write.entries());
        }
        appender.force();
        background.check();
    }

    /**
     * Adopts a snapshot, unless the same or a later one was adopted. Once its file is renamed, the next start completes
     * the other steps if necessary, see {@link LogRecovery}.
     */
    private void adopt(SnapshotAdoption adoption) throws IOException {
        SnapshotMeta snapshot = adoption.snapshot();
        EntryId last = snapshot.lastIncluded();
        if (last.index() <= snapshots.newestIndex()) {
            snapshots.dropStaged();
            return;
        }
        AppendChecks.requireFits(adoption, index.contains(last));
        // Recovery must see the same log, because the log decides which steps remain.
        appender.force();
        snapshots.adopt(snapshot);
        if (adoption.isReset()) {
            appender.startNewLog(last);
            files.release(files.segments().size() - 1).forEach(appender::retire);
        } else {
            compact(snapshots.baseToKeep(adoption.base()));
        }
        snapshots.retire();
    }

    private void compact(EntryId base) throws IOException {
        int count = files.unneededCount(base.index());
        if (count > 0) {
            index.forgetBefore(files.segments().get(count));
            files.release(count).forEach(appender::retire);
        }
    }

    private void truncateFrom(long from) throws IOException {
        if (from > 0 && from <= index.lastIndex()) {
            AppendChecks.requireUncovered(from, snapshots.newestIndex());
            appender.truncateFrom(from);
        }
    }

    EntryBatch read(long fromIndex, int maxBytes) throws IOException {
        if (fromIndex <= index.base().index() || fromIndex > index.lastIndex()) {
            throw new IllegalArgumentException(
                    "No entry " + fromIndex + " in a log from " + index.base() + " to " + index.lastIndex());
        }
        EntryBatch entries = reader.read(index, fromIndex, maxBytes);
        if (isOneOfMany) {
            reader.releaseBuffer();
        }
        return entries;
    }

    /** Reads entries behind damage; none if their segment was deleted. */
    EntryBatch readStranded(StrandedRun wanted, long fromIndex, int maxBytes) throws IOException {
        for (LogIndex run : stranded) {
            boolean isWanted =
                    run.base().equals(wanted.before()) && run.lastEntry().equals(wanted.last());
            if (isWanted && exists(run) && fromIndex > run.baseIndex() && fromIndex <= run.lastIndex()) {
                return reader.read(run, fromIndex, maxBytes);
            }
        }
        return EntryBatch.empty();
    }

    /** Whether the segments still exist: a snapshot may have replaced them. */
    private boolean exists(LogIndex run) {
        return run.extents().stream().allMatch(extent -> files.segments().contains(extent.segment()));
    }

    void supersede() throws IOException {
        files.state().supersede();
    }

    /** Marks the last write as synced, and deletes the spare files. */
    void finish() throws IOException {
        appender.finish();
        background.await();
        appender.discardSpares();
    }
}
