package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.LastSyncFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.log.LogPosition;
import java.io.IOException;
import java.util.concurrent.Executor;

/** Keeps the {@link LastSync} of an open log. One call at a time. */
final class SyncRecorder {

    private final LastSyncFile file;
    private final long writer;

    private final BackgroundWork background;

    /** The position that the next task stores, so that tasks which have queued up cost only one sync. */
    private volatile LogPosition latest;

    /**
     * Stores where the recovered log ends. The record counts for the former start too, so it holds whether or not the
     * new one becomes durable.
     *
     * @param isPresent whether the recovery has found the file, and so has made its name durable
     */
    SyncRecorder(Disk disk, Executor executor, boolean isPresent, Incarnation start, LogPosition recovered)
            throws IOException {
        this.file = new LastSyncFile(disk, LastSync.NAME, isPresent);
        this.writer = JournalMark.logOf(start);
        this.background = new BackgroundWork(executor);
        this.latest = recovered;
        file.store(new LastSync(
                writer, JournalMark.logBefore(start), recovered.segment(), recovered.position(), EntryId.NONE));
    }

    /** Stores a position in the background, and throws the failure of an earlier call. */
    void storeSoon(LogPosition synced) throws IOException {
        latest = synced;
        background.run(() -> {
            LogPosition now = latest;
            file.store(LastSync.of(writer, now.segment(), now.position()));
        });
        background.check();
    }

    /** Stores that the log ends here, with this entry. Nothing may be appended afterwards. */
    void storeClosed(LogPosition synced, EntryId last) throws IOException {
        await();
        file.store(new LastSync(writer, writer, synced.segment(), synced.position(), last));
    }

    void await() throws IOException {
        background.await();
    }
}
