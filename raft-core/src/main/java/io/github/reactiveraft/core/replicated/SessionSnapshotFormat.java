package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The format of the sessions in a snapshot, before the application's state; little-endian:
 *
 * <pre>
 * magic i64   then blocks: length u32, contents   and at last a length of 0
 * first block: timeout i64   command version i32, unless it is 1 and nothing follows   cluster identity, if any
 * a block with a {@link SnapshotDigest}, if there is one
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

    static final int SESSION_BYTES = 3 * Long.BYTES;
    static final int REPLY_BYTES = Long.BYTES + Integer.BYTES;
    static final int NO_RESULT = -1;
    /** Blocks are joined until a chunk has at least this size. */
    private static final int CHUNK_BYTES = 64 * 1024;

    private static final int KEPT_BYTES = 4 << 20;

    private final Codec<R> codec;

    SessionSnapshotFormat(Codec<R> codec) {
        this.codec = codec;
    }

    /** Captures the sessions now, and encodes them chunk by chunk on request, on any thread. */
    Flux<ByteBuffer> chunks(SessionTable<R> sessions, int commandVersion, @Nullable ClusterIdentity cluster) {
        return chunks(sessions, commandVersion, cluster, 0);
    }

    /** Encodes the sessions, and with them the digest of the state unless that is 0. */
    Flux<ByteBuffer> chunks(
            SessionTable<R> sessions, int commandVersion, @Nullable ClusterIdentity cluster, long digest) {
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
        Flux<ByteBuffer> head = digest == 0
                ? Flux.just(start)
                : Flux.just(start, new SnapshotDigest(digest, SnapshotDigest.Check.REQUIRED).block());
        return Flux.concat(head, Flux.fromIterable(captured).concatMap(this::block, 0), Mono.just(end))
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

    /**
     * A session may keep 64 MiB of results. So those beyond the first few are only measured, and encoded again in turn.
     */
    private Flux<ByteBuffer> block(SessionCopy<R> session) {
        List<Supplier<ByteBuffer>> replies = new ArrayList<>(session.replies().size());
        int length = SESSION_BYTES;
        for (NumberedReply<R> numbered : session.replies()) {
            ByteBuffer encoded = encode(numbered);
            int size = encoded.remaining();
            replies.add(length < KEPT_BYTES ? () -> encoded : () -> encodeAgain(numbered, size));
            length = Math.addExact(length, size);
        }
        ByteBuffer header = buffer(Integer.BYTES + SESSION_BYTES)
                .putInt(length)
                .putLong(session.id())
                .putLong(session.lastHeard())
                .putLong(session.unanswered());
        return Flux.fromIterable(replies).map(Supplier::get).startWith(header.flip());
    }

    private ByteBuffer encode(NumberedReply<R> numbered) {
        byte[] result = encodeResult(numbered.reply().result());
        ByteBuffer reply =
                buffer(REPLY_BYTES + (result == null ? 0 : result.length)).putLong(numbered.sequence());
        return (result == null
                        ? reply.putInt(NO_RESULT)
                        : reply.putInt(result.length).put(result))
                .flip();
    }

    private ByteBuffer encodeAgain(NumberedReply<R> numbered, int size) {
        ByteBuffer encoded = encode(numbered);
        if (encoded.remaining() != size) {
            throw new IllegalStateException("The codec gives one result encodings of different lengths");
        }
        return encoded;
    }

    /** Null if there is no encoding. Nobody could get that result, so only the fact of the execution matters. */
    private byte @Nullable [] encodeResult(@Nullable R result) {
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

    /** @param parts the bytes of a result, in at least one array */
    CachedReply<R> reply(List<byte[]> parts, int length) {
        try {
            return new CachedReply<>(codec.decodeParts(parts), length);
        } catch (Throwable ofAnotherRelease) {
            // Only the fact that the command was executed matters; nobody but its client needs the result.
            return new CachedReply<>(null, 0);
        }
    }
}
