package io.github.reactiveraft.core.runtime.internal.history;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.replicated.SessionRemover;
import io.github.reactiveraft.core.replicated.SnapshotHeaderCollector;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Writes the first snapshot of a history that begins with the state of another one; see
 * {@code docs/operate/backups.md}. Clients and members of the old history may have seen more than that state, so
 * nothing that they know may be valid in the new one. The snapshot has a new cluster id and no sessions. Its
 * {@link SnapshotMeta} has an index from {@link #indexAt} and the first term of a new era, because released clients
 * order leaders by their eras.
 *
 * <p>Blocks; for one thread at a time.
 */
public final class FirstSnapshotWriter {

    private static final long INDEX_ZERO = Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();

    /** More than any log grows. Indexes stay below 2^53, and so exact in JavaScript, until 2094. */
    private static final long INDEXES_PER_MILLI = 4096;

    /** More entries than a member falls behind. */
    private static final long JUMP = 1L << 32;

    private final ClusterIdentity identity;
    private final SnapshotHeaderCollector start = new SnapshotHeaderCollector();
    private final SessionRemover sessions;
    private final int leastVersion;

    /**
     * The caller finishes or discards the writer.
     *
     * @param isBackup whether the state comes from a backup, for which another digest causes only a warning
     */
    public FirstSnapshotWriter(ClusterIdentity identity, SnapshotWriter writer, boolean isBackup) {
        this(identity, new SessionRemover(writer::write, writer::write, isBackup), 1);
    }

    private FirstSnapshotWriter(ClusterIdentity identity, SessionRemover sessions, int leastVersion) {
        this.identity = identity;
        this.sessions = sessions;
        this.leastVersion = leastVersion;
    }

    /**
     * For the backup of a service that is to start paused. The command version keeps out the members that would run its
     * timers and consumers all the same.
     *
     * @param state gets the state in place of the writer, and marks it as paused
     */
    public static FirstSnapshotWriter ofPausedService(
            ClusterIdentity identity, SnapshotWriter writer, Consumer<ByteBuffer> state) {
        return new FirstSnapshotWriter(
                identity, new SessionRemover(writer::write, state, true), LibraryFeature.PAUSED_RESTORE.version());
    }

    /**
     * An index that no log has reached at this time. A fixed distance from the old index would not do: a second restore
     * of one backup would repeat the indexes of the first.
     */
    public static long indexAt(long wallMillis) {
        return (wallMillis - INDEX_ZERO) * INDEXES_PER_MILLI;
    }

    /** Like {@link #indexAt}, but far beyond the last known index if the clock is behind that. */
    static long indexAfter(long lastIndex, long wallMillis) {
        long index = indexAt(wallMillis);
        return index > lastIndex ? index : lastIndex + JUMP;
    }

    /**
     * Copies the next chunk of a snapshot of the old history.
     *
     * @throws IllegalArgumentException if the chunks are no snapshot
     */
    public void write(ByteBuffer chunk) {
        if (!start.isFull()) {
            start.take(chunk);
            if (!start.isFull()) {
                return;
            }
            sessions.accept(start.with(identity, leastVersion));
        }
        sessions.accept(chunk);
    }

    /**
     * Call after the last chunk.
     *
     * @throws IllegalArgumentException if the chunks are no whole snapshot
     */
    public void finish() {
        if (!start.isFull()) {
            sessions.accept(start.with(identity, leastVersion));
        }
        if (!sessions.finish()) {
            throw new IllegalArgumentException("The snapshot ends within its sessions");
        }
    }
}
