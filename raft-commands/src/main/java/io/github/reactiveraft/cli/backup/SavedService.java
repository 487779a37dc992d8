package io.github.reactiveraft.cli.backup;

import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupFiles;
import io.github.reactiveraft.core.replicated.SessionRemover;
import io.github.reactiveraft.tables.internal.machine.SnapshotFrames;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Reads the state of a service from the chunks of a backup, without starting it, and without its classes. */
public final class SavedService implements Consumer<ByteBuffer> {

    private final SnapshotFrames frames;
    private final SessionRemover sessions;

    /** The backup is that of another state machine. */
    public static final class NoServiceException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        NoServiceException(IllegalStateException cause) {
            super("The backup is not that of a service, but of the recipes or another state machine", cause);
        }
    }

    public SavedService(SnapshotFrames.Listener listener) {
        this.frames = new SnapshotFrames(listener);
        this.sessions = new SessionRemover(beforeState -> {}, frames::read, false);
    }

    /** Reads a file that has been verified, and blocks. */
    public static void read(Backup backup, SnapshotFrames.Listener listener, BackupProgress progress) {
        SavedService state = new SavedService(listener);
        BackupFiles.read(backup.file(), state, progress);
        state.finish();
    }

    @Override
    public void accept(ByteBuffer chunk) {
        explained(() -> sessions.accept(chunk));
    }

    /** After the last chunk. */
    public void finish() {
        explained(() -> {
            sessions.finish();
            frames.finish();
        });
    }

    private void explained(Runnable reading) {
        try {
            reading.run();
        } catch (IllegalStateException malformed) {
            throw frames.isOfService()
                    ? new IllegalArgumentException(malformed.getMessage() + ": use another backup", malformed)
                    : new NoServiceException(malformed);
        }
    }
}
