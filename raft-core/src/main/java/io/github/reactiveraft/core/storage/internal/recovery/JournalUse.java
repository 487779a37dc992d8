package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalWriter;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.util.List;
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
    private final long number;
    private final JournalAccess access;
    private final Runnable checkpoint;

    private JournalWriter.@Nullable Lease lease;
    private int missedCount;

    /** @param checkpoint makes the log sync its segment soon, and then call {@link #leave} */
    JournalUse(Disk disk, OpenLog log, long number, JournalAccess access, Runnable checkpoint) {
        this.number = number;
        this.disk = disk;
        this.log = log;
        this.access = access;
        this.checkpoint = checkpoint;
    }

    /** Returns false if the writes need an ordinary sync. Otherwise see {@link JournalWriter.Lease#write}. */
    boolean tryWrite(List<LogWrite> writes, Consumer<Boolean> onEnd) {
        JournalWriter.Lease held = lease;
        if (held == null) {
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
        if (lease != null) {
            lease.onCheckpoint();

        } else if (missedCount == WRITES_BEFORE_JOINING) {
            join();
        }
    }

    private void join() throws IOException {
        JournalWriter.Lease granted = access.journal().lease(number, checkpoint).orElse(null);
        if (granted != null) {
            lease = granted;
            try {
                log.identityFile().replace(log.identityFile().file().atLeast(IdentityFile.JOURNAL));
                granted.mark().create(disk);
            } catch (DiskFullException noRoom) {
                leave();
            }
        }
    }

    /** Notices that somebody has deleted the mark or the journal, and then makes the log independent of them. */
    void checkFiles() {
        if (lease != null) {
            access.journal().retireIfDeleted(disk);
        }
    }

    /** Call only when the segments have everything. */
    void leave() throws IOException {
        missedCount = 0;
        JournalWriter.Lease held = lease;
        if (held != null) {
            JournalMark.delete(disk);
            held.onCheckpoint();
            held.end(true);
            lease = null;
        }
    }

    /** If the log could not leave, the journal keeps its records for its next start. */
    void close() {
        if (lease != null) {
            lease.end(false);
            lease = null;
        }
    }
}
