package io.github.reactiveraft.core.replicated;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The first bytes of every snapshot of a cluster that was restored from a backup: a magic number, and the index at
 * which its history began (i64 each, little-endian). An instance reads one snapshot, however that is cut into chunks.
 */
public final class HistoryMark {

    /** "RaftHist", as bytes. */
    static final long MAGIC = 0x7473_6948_7466_6152L;

    private final ByteBuffer start = buffer();
    private boolean isDone;
    private long index;

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    public static ByteBuffer encode(long index) {
        return buffer().putLong(MAGIC).putLong(index).flip();
    }

    /** Returns what does not belong to the mark, perhaps nothing. */
    public ByteBuffer read(ByteBuffer chunk) {
        if (isDone) {
            return chunk;
        }
        while (start.hasRemaining() && chunk.hasRemaining()) {
            start.put(chunk.get());
        }
        if (start.hasRemaining()) {
            return chunk;
        }
        isDone = true;
        if (start.getLong(0) == MAGIC) {
            index = start.getLong(Long.BYTES);
            return chunk;
        }
        return ByteBuffer.allocate(start.capacity() + chunk.remaining())
                .put(start.flip())
                .put(chunk)
                .flip();
    }

    /** Call after the last chunk. Returns a snapshot that is shorter than a mark. */
    public ByteBuffer rest() {
        int length = isDone ? 0 : start.position();
        isDone = true;
        return start.slice(0, length);
    }

    /** The index in the mark, 0 if there was none. */
    public long index() {
        return index;
    }
}
