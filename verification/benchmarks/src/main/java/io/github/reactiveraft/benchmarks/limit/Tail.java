package io.github.reactiveraft.benchmarks.limit;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;

/** The newest part of the log, which followers still need. Used by one thread. */
final class Tail {

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private long end;

    private record Chunk(long start, ByteBuf bytes) {

        long end() {
            return start + bytes.readableBytes();
        }
    }

    /** Adds bytes and returns the new end. */
    long add(ByteBuf bytes) {
        Chunk chunk = new Chunk(end, bytes);
        chunks.add(chunk);
        end = chunk.end();
        return end;
    }

    long end() {
        return end;
    }

    /**
     * Appends the log from an offset on to a header, and stops at the first chunk beyond {@code most} bytes. The offset
     * must be the start of an added chunk.
     */
    ByteBuf copy(ByteBuf head, long from, int most) {
        for (Chunk chunk : chunks) {
            if (chunk.start() >= from && head.readableBytes() < most) {
                head.writeBytes(
                        chunk.bytes(),
                        chunk.bytes().readerIndex(),
                        chunk.bytes().readableBytes());
            }
        }
        return head;
    }

    /** Releases the part before an offset. */
    void forget(long before) {
        for (Chunk first = chunks.peek(); first != null && first.end() <= before; first = chunks.peek()) {
            chunks.remove();
            first.bytes().release();
        }
    }

    static ByteBuf head(byte kind) {
        return ByteBufAllocator.DEFAULT.directBuffer().writeByte(kind);
    }
}
