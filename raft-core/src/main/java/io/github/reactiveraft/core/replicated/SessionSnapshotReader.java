package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Ticket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the sessions from the start of a snapshot, however it is cut into chunks. Snapshots of early releases have no
 * sessions and begin with the state.
 *
 * @param <R> results
 */
final class SessionSnapshotReader<R> {

    private static final int RESULT_PART_BYTES = 60 << 10;

    private final SessionSnapshotFormat<R> format;
    private final SessionTable<R> table;
    private byte[] part = new byte[Long.BYTES];
    private int partLength;
    private int wanted = Long.BYTES;
    private Stage stage = Stage.MAGIC;
    private boolean hasTimeout;
    private int commandVersion = 1;
    private @Nullable ClusterIdentity cluster;
    private @Nullable SnapshotDigest digest;

    // Of the session that is being read.
    private Session<R> session = new Session<>(0, 0);
    private int sessionBytesLeft;
    private long sequence;
    private List<byte[]> result = new ArrayList<>();
    private int resultLength;

    private enum Stage {
        MAGIC,
        LENGTH,
        TIMEOUT,
        SESSION,
        REPLY,
        RESULT,
        DONE
    }

    SessionSnapshotReader(SessionSnapshotFormat<R> format) {
        this(format, Tuning.PRODUCTION);
    }

    SessionSnapshotReader(SessionSnapshotFormat<R> format, Tuning tuning) {
        this.table = new SessionTable<>(tuning);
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
            case SESSION -> beginSession(whole);
            case REPLY -> beginReply(whole.getLong(), whole.getInt());
            case RESULT -> addToResult(Arrays.copyOf(part, wanted));
            case DONE -> throw new IllegalStateException("The sessions have already ended");
        }
    }

    private void begin(int length) {
        if (length < 0) {
            throw new IllegalStateException("A session in a snapshot has the invalid length " + length);
        }
        if (length == 0) {
            stage = Stage.DONE;
        } else if (hasTimeout) {
            sessionBytesLeft = length;
            expect(Stage.SESSION, claim(SessionSnapshotFormat.SESSION_BYTES));
        } else {
            expect(Stage.TIMEOUT, length);
        }
    }

    private void beginSession(ByteBuffer header) {
        SnapshotDigest found = sessionBytesLeft == 0 ? SnapshotDigest.read(header) : null;
        if (found != null) {
            digest = found;
            expect(Stage.LENGTH, Integer.BYTES);
            return;
        }
        session = new Session<>(header.getLong(), header.getLong());
        session.replies().forgetBefore(header.getLong());
        sequence = session.replies().unanswered() - 1;
        expectReply();
    }

    private void expectReply() {
        if (sessionBytesLeft > 0) {
            expect(Stage.REPLY, claim(SessionSnapshotFormat.REPLY_BYTES));
        } else {
            table.restore(session);
            expect(Stage.LENGTH, Integer.BYTES);
        }
    }

    private void beginReply(long number, int length) {
        if (number <= sequence || number - session.replies().unanswered() > Ticket.MAX_LAG) {
            throw new IllegalStateException("Session " + session.id() + " in a snapshot has an invalid reply number "
                    + number + " after " + sequence + ", first unanswered "
                    + session.replies().unanswered());
        }
        sequence = number;
        resultLength = length;
        if (length == SessionSnapshotFormat.NO_RESULT) {
            endReply(new CachedReply<>(null, 0));
        } else if (length == 0) {
            addToResult(new byte[0]);
        } else {
            expect(Stage.RESULT, Math.min(claim(length), RESULT_PART_BYTES));
        }
    }

    private void addToResult(byte[] bytes) {
        result.add(bytes);
        int left = resultLength - result.size() * RESULT_PART_BYTES;
        if (left > 0) {
            expect(Stage.RESULT, Math.min(left, RESULT_PART_BYTES));
        } else {
            endReply(format.reply(result, resultLength));
        }
    }

    private void endReply(CachedReply<R> reply) {
        session.replies().put(sequence, reply);
        result = new ArrayList<>(1);
        expectReply();
    }

    private int claim(int length) {
        if (length < 0 || sessionBytesLeft < length) {
            throw new IllegalStateException(
                    "A session in a snapshot claims " + length + " bytes, but only " + sessionBytesLeft + " are left");
        }
        sessionBytesLeft -= length;
        return length;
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

    /** The digest in the snapshot; null if it has none. */
    @Nullable
    SnapshotDigest digest() {
        return digest;
    }

    /** The identity of the cluster; null if it had none. */
    @Nullable
    ClusterIdentity cluster() {
        return cluster;
    }
}
