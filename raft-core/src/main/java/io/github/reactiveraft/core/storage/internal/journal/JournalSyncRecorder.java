package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.LastSyncFile;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Keeps the {@link LastSync} of a journal: once a second while it is written, and once when the writes have stopped.
 * For any thread.
 */
final class JournalSyncRecorder {

    private static final String PREFIX = LastSync.NAME + "-of-";

    private final long id;
    private final Executor inASecond;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private volatile long syncedUpTo;

    // Both guarded by this.
    private final LastSyncFile file;
    private boolean isClosed;

    JournalSyncRecorder(Disk disk, long id, Executor inASecond) {
        this.id = id;
        this.inASecond = inASecond;
        this.file = new LastSyncFile(disk, nameFor(JournalFile.nameOf(id)), false);
    }

    static String nameFor(String journal) {
        return PREFIX + journal;
    }

    /** Deletes the records of journals that are gone, including those that a release without records has deleted. */
    static void deleteOrphans(Disk disk) throws IOException {
        List<String> names = disk.list("");
        for (String name : names) {
            if (name.startsWith(PREFIX) && !names.contains(name.substring(PREFIX.length()))) {
                disk.delete(name);
            }
        }
    }

    /**
     * Notes that the journal is synced up to this offset, and stores that within a second. Never blocks.
     *
     * @param attempt runs the write of the record, and handles its failure
     */
    void onSynced(long offset, Consumer<BackgroundWork.Work> attempt) {
        syncedUpTo = offset;
        if (!isDue.getAndSet(true)) {
            inASecond.execute(() -> attempt.accept(this::store));
        }
    }

    private synchronized void store() throws IOException {
        isDue.set(false);
        if (!isClosed) {
            file.store(LastSync.of(id, 0, syncedUpTo));
        }
    }

    /** Stores the last sync if the journal is still needed, and never changes the record afterwards. Blocks. */
    synchronized void close(boolean isJournalNeeded) throws IOException {
        try {
            if (isJournalNeeded) {
                store();
            }
        } finally {
            isClosed = true;
        }
    }
}
