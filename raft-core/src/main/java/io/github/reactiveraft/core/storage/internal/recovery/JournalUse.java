package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalWriter;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides when an open log uses its host's journal, and keeps the mark in its directory. One call at a time. */
final class JournalUse {

    /** Joining and leaving cost a few syncs, which do not pay for a group that seldom writes. */
    private static final int WRITES_BEFORE_JOINING = 4;

    /** A larger write gains little from a shared sync, and would be written twice. */
    private static final int MAX_WRITE_BYTES = 64 * 1024;

    private final Disk disk;
    private final OpenLog log;
    private final DeletedFilesCheck deletedFiles;

    private final JournalAccess access;
    private final Runnable checkpoint;

    private JournalWriter.@Nullable Lease lease;
    private boolean isMarked;
    private int missedCount;

    /** @param checkpoint makes the log sync its segment soon, and then call {@link #leave} */
    JournalUse(Disk disk, OpenLog log, DeletedFilesCheck deletedFiles, JournalAccess access, Runnable checkpoint) {
        this.deletedFiles = deletedFiles;
        this.disk = disk;
        this.log = log;
        this.access = access;
        this.checkpoint = checkpoint;
    }

    /** Returns false if the writes need an ordinary sync. Otherwise see {@link JournalWriter.Lease#write}. */
    boolean tryWrite(List<LogWrite> writes, Consumer<OptionalLong> onEnd) {
        JournalWriter.Lease held = lease;
        if (held == null || !isMarked) {
            missedCount = Math.min(missedCount + 1, WRITES_BEFORE_JOINING);
            return false;
        }
        EncodedFrames frames = held.isCheckpointDue() ? null : log.appendInMemory(writes, MAX_WRITE_BYTES);
        if (frames != null) {
            held.write(frames, onEnd);
        }
        return frames != null;
    }

    /** The segments have everything now, so this is the moment to join. */
    void onSynced() throws IOException {
        JournalWriter.Lease held = lease;
        if (held == null) {
            if (missedCount == WRITES_BEFORE_JOINING) {
                lease = access.journal()
                        .lease(JournalMark.logOf(log.incarnation()), checkpoint)
                        .orElse(null);
            }
        } else if (held.isRetired()) {
            leave();
        } else if (isMarked) {
            held.onCheckpoint();
        } else if (held.isListed()) {
            mark(held);
        }
    }

    private void mark(JournalWriter.Lease held) throws IOException {
        try {
            log.identityFile().replace(log.identityFile().file().atLeast(IdentityFile.JOURNAL));
            isMarked = true;
            held.mark().create(disk);
        } catch (DiskFullException noRoom) {
            JournalMark.delete(disk);
            isMarked = false;
            leave();
        }
    }

    /** Notices that somebody has deleted the mark or the journal, and then makes the log independent of them. */
    void checkFiles() {
        if (isMarked) {
            access.journal().retireIfDeleted(disk);
        }
    }

    /** Makes the log independent of the journal, unless its directory was moved and has taken the mark along. */
    void leave() throws IOException {
        missedCount = 0;
        JournalWriter.Lease held = lease;
        if (held == null) {
            return;
        }
        if (isMarked && !tryDeleteMark()) {
            held.retireJournal();
            return;
        }
        isMarked = false;
        held.end(true);
        lease = null;
    }

    private boolean tryDeleteMark() throws IOException {
        log.seal();
        if (!deletedFiles.isInPlace()) {
            return false;
        }
        if (JournalMark.delete(disk)) {
            return true;
        }
        // No mark was found: either somebody has deleted it, or the directory is not where it was.
        List<String> names = disk.list("");
        return names.contains(HardStateFile.NAME) && !names.contains(JournalMark.NAME);
    }

    /** Retires the journal, because the log has failed, and will make no further checkpoint. */
    void onFailure() {
        if (lease != null) {
            lease.retireJournal();
        }
    }

    /** If the log could not leave, the journal keeps its records for its next start. */
    void close() {
        if (lease != null) {
            lease.end(!isMarked);
            lease = null;
        }
    }
}
