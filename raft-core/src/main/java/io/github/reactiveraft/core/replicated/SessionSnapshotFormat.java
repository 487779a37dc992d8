package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.model.Ticket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The format of the sessions in a snapshot, before the application's state; little-endian:
 *
 * <pre>
 * magic i64   then blocks: length u32, contents   and at last a length of 0
 * first block: timeout i64   command version i32, unless it is 1 and nothing follows   cluster identity, if any
 * one block for each session, the least recently used first:
 *     id i64   last heard i64   unanswered i64   then for each reply, ascending:
 *     sequence i64   length i32, -1 for none   result
 * </pre>
 *
 * @param <R> results
 */
final class SessionSnapshotFormat<R> {

    /** "RaftSess", as bytes. */
    static final long MAGIC = 0x7373_6553_7466_6152L;

    /** The length of a first block that has all its parts. */
    static final int FULL_START_BYTES = Long.BYTES + Integer.BYTES + ClusterIdentity.BYTES;

    private static final int SESSION_BYTES = 3 * Long.BYTES;
    private static final int REPLY_BYTES = Long.BYTES + Integer.BYTES;
    private static final int NO_RESULT = -1;
    /** Blocks are joined until a chunk has at least this size. */
    private static final int CHUNK_BYTES = 64 * 1024;

    private final Codec<R> codec;

    SessionSnapshotFormat(Codec<R> codec) {
        this.codec = codec;
    }

    /** Captures the sessions now, and encodes them chunk by chunk on request, on any thread. */
    Flux<ByteBuffer> chunks(SessionTable<R> sessions, int commandVersion, @Nullable ClusterIdentity cluster) {
        int length = cluster != null ? FULL_START_BYTES : Long.BYTES + (commandVersion == 1 ? 0 : Integer.BYTES);
        ByteBuffer start = buffer(Long.BYTES + Integer.BYTES + length)
                .putLong(MAGIC)
                .putInt(length)
                .putLong(sessions.timeout());
        if (start.hasRemaining()) {
            start.putInt(commandVersion);
        }
        if (cluster != null) {
            cluster.writeTo(start);
        }
        start.flip();
        List<SessionCopy<R>> captured =
                sessions.oldestFirst().stream().map(SessionCopy::of).toList();
        ByteBuffer end = buffer(Integer.BYTES).putInt(0).flip();
        return Flux.concat(Mono.just(start), Flux.fromIterable(captured).map(this::block), Mono.just(end))
                .as(SessionSnapshotFormat::joinSmall);
    }

    private static Flux<ByteBuffer> joinSmall(Flux<ByteBuffer> blocks) {
        return Flux.defer(() -> {
            long[] byteCount = new long[1];
            return blocks.bufferUntil(block -> {
                        byteCount[0] += block.remaining();
                        boolean isFull = byteCount[0] >= CHUNK_BYTES;
                        byteCount[0] = isFull ? 0 : byteCount[0];
                        return isFull;
                    })
                    .map(SessionSnapshotFormat::join);
        });
    }

    private static ByteBuffer join(List<ByteBuffer> blocks) {
        if (blocks.size() == 1) {
            return blocks.get(0);
        }
        ByteBuffer chunk =
                buffer(blocks.stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact));
        blocks.forEach(chunk::put);
        return chunk.flip();
    }

    private static ByteBuffer buffer(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** An immutable copy of a session. */
    record SessionCopy<R>(long id, long lastHeard, long unanswered, List<NumberedReply<R>> replies) {

        static <R> SessionCopy<R> of(Session<R> session) {
            List<NumberedReply<R>> replies = new ArrayList<>(session.replies().count());
            session.replies().forEach((sequence, reply) -> replies.add(new NumberedReply<>(sequence, reply)));
            return new SessionCopy<>(
                    session.id(), session.lastHeard(), session.replies().unanswered(), replies);
        }
    }

    record NumberedReply<R>(long sequence, CachedReply<R> reply) {}

    ByteBuffer block(SessionCopy<R> session) {
        List<byte @Nullable []> results = new ArrayList<>(session.replies().size());
        int length = SESSION_BYTES;
        for (NumberedReply<R> numbered : session.replies()) {
            byte[] result = encode(numbered.reply().result());
            results.add(result);
            length = Math.addExact(length, REPLY_BYTES + (result == null ? 0 : result.length));
        }
        ByteBuffer block = buffer(Integer.BYTES + length)
                .putInt(length)
                .putLong(session.id())
                .putLong(session.lastHeard())
                .putLong(session.unanswered());
        for (int i = 0; i < results.size(); i++) {
            byte[] result = results.get(i);
            block.putLong(session.replies().get(i).sequence());
            block.putInt(result == null ? NO_RESULT : result.length);
            if (result != null) {
                block.put(result);
            }
        }
        return block.flip();
    }

    /** Null if there is no encoding. Nobody could get that result, so only the fact of the execution matters. */
    private byte @Nullable [] encode(@Nullable R result) {
        try {
            return result == null ? null : codec.encode(result);
        } catch (Throwable unencodable) {
            return null;
        }
    }

    /** Decodes the start of the first block. */
    static long timeout(ByteBuffer contents) {
        if (contents.remaining() != Long.BYTES
                && contents.remaining() != Long.BYTES + Integer.BYTES
                && contents.remaining() != FULL_START_BYTES) {
            throw new IllegalStateException(
                    "The session timeout in a snapshot takes " + contents.remaining() + " bytes");
        }
        return contents.order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    /** Decodes a session's block. */
    Session<R> session(ByteBuffer contents) {
        contents.order(ByteOrder.LITTLE_ENDIAN);
        require(contents, SESSION_BYTES);
        Session<R> session = new Session<>(contents.getLong(), contents.getLong());
        session.replies().forgetBefore(contents.getLong());
        long last = session.replies().unanswered() - 1;
        while (contents.hasRemaining()) {
            require(contents, REPLY_BYTES);
            long sequence = contents.getLong();
            if (sequence <= last || sequence - session.replies().unanswered() > Ticket.MAX_LAG) {
                throw new IllegalStateException("Session " + session.id()
                        + " in a snapshot has an invalid reply number " + sequence + " after " + last
                        + ", first unanswered " + session.replies().unanswered());
            }
            session.replies().put(sequence, reply(contents));
            last = sequence;
        }
        return session;
    }

    private CachedReply<R> reply(ByteBuffer contents) {
        int length = contents.getInt();
        if (length == NO_RESULT) {
            return new CachedReply<>(null, 0);
        }
        require(contents, length);
        ByteBuffer result = contents.slice(contents.position(), length).asReadOnlyBuffer();
        contents.position(contents.position() + length);
        try {
            return new CachedReply<>(codec.decode(result), length);
        } catch (Throwable ofAnotherRelease) {
            // Only the fact that the command was executed matters; nobody but its client needs the result.
            return new CachedReply<>(null, 0);
        }
    }

    private static void require(ByteBuffer contents, int length) {
        if (length < 0 || contents.remaining() < length) {
            throw new IllegalStateException("A session in a snapshot claims " + length + " bytes, but only "
                    + contents.remaining() + " are left");
        }
    }
}
