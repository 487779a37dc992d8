package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.ClusterIdentity;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the sessions from the start of a snapshot, however it is cut into chunks. Snapshots of early releases have no
 * sessions and begin with the state.
 *
 * @param <R> results
 */
final class SessionSnapshotReader<R> {

    private final SessionSnapshotFormat<R> format;
    private final SessionTable<R> table = new SessionTable<>();
    private byte[] part = new byte[Long.BYTES];
    private int partLength;
    private int wanted = Long.BYTES;
    private Stage stage = Stage.MAGIC;
    private boolean hasTimeout;
    private int commandVersion = 1;
    private @Nullable ClusterIdentity cluster;

    private enum Stage {
        MAGIC,
        LENGTH,
        TIMEOUT,
        SESSION,
        DONE
    }

    SessionSnapshotReader(SessionSnapshotFormat<R> format) {
        this.format = format;
    }

    /** Reads a chunk, and returns what belongs to the application's state; empty while the sessions go on. */
    ByteBuffer read(ByteBuffer chunk) {
        while (stage != Stage.DONE && chunk.hasRemaining()) {
            take(chunk);
            if (partLength == wanted) {
                ByteBuffer whole = ByteBuffer.wrap(part, 0, partLength).order(ByteOrder.LITTLE_ENDIAN);
                if (stage == Stage.MAGIC && whole.getLong(0) != SessionSnapshotFormat.MAGIC) {
                    return unread(chunk);
                }
                advance(whole);
            }
        }
        return chunk;
    }

    /** Allocates memory only for bytes that have arrived, because a damaged length may claim too much. */
    private void take(ByteBuffer chunk) {
        int length = Math.min(wanted - partLength, chunk.remaining());
        if (part.length < partLength + length) {
            part = Arrays.copyOf(part, Math.min(wanted, Math.max(partLength + length, 2 * part.length)));
        }
        chunk.get(part, partLength, length);
        partLength += length;
    }

    /** Returns the bytes read so far, because they belong to the state: the snapshot has no sessions. */
    private ByteBuffer unread(ByteBuffer chunk) {
        stage = Stage.DONE;
        ByteBuffer state = ByteBuffer.allocate(partLength + chunk.remaining());
        return state.put(part, 0, partLength).put(chunk).flip();
    }

    /** Call after the last chunk. Returns a state without sessions that is shorter than their magic number. */
    ByteBuffer rest() {
        return stage == Stage.MAGIC ? unread(ByteBuffer.allocate(0)) : ByteBuffer.allocate(0);
    }

    /** Whether everything that follows is the application's state. */
    boolean isDone() {
        return stage == Stage.DONE;
    }

    private void advance(ByteBuffer whole) {
        partLength = 0;
        switch (stage) {
            case MAGIC -> expect(Stage.LENGTH, Integer.BYTES);
            case LENGTH -> begin(whole.getInt());
            case TIMEOUT -> {
                table.restoreTimeout(SessionSnapshotFormat.timeout(whole));
                commandVersion = whole.hasRemaining() ? whole.getInt() : 1;
                cluster = whole.hasRemaining() ? ClusterIdentity.readFrom(whole) : null;
                hasTimeout = true;
                expect(Stage.LENGTH, Integer.BYTES);
            }
            case SESSION -> {
                table.restore(format.session(whole));
                expect(Stage.LENGTH, Integer.BYTES);
            }
            case DONE -> throw new IllegalStateException("The sessions have already ended");
        }
    }

    private void begin(int length) {
        if (length < 0) {
            throw new IllegalStateException("A session in a snapshot has the invalid length " + length);
        }
        if (length == 0) {
            stage = Stage.DONE;
        } else {
            expect(hasTimeout ? Stage.SESSION : Stage.TIMEOUT, length);
        }
    }

    private void expect(Stage next, int length) {
        stage = next;
        wanted = length;
    }

    /** @throws IllegalStateException if the snapshot ended too early */
    SessionTable<R> table() {
        if (!isDone()) {
            throw new IllegalStateException("The snapshot ends within the sessions");
        }
        return table;
    }

    /** The version in force; known before any of the application's state. */
    int commandVersion() {
        return commandVersion;
    }

    /** The identity of the cluster; null if it had none. */
    @Nullable
    ClusterIdentity cluster() {
        return cluster;
    }
}
