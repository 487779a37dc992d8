package io.github.reactiveraft.tables.internal.store;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Keeps large values in small arrays. The G1 collector does not move an array of half a region or more, so many of
 * those leave a heap with free memory, but without room for the next large request.
 */
public final class ValueChunks {

    /** With their headers, such arrays fill a region without a gap. */
    public static final int CHUNK_BYTES = (64 << 10) - 16;

    private ValueChunks() {}

    /** A small array is not copied. */
    public static byte[][] split(byte[] whole) {
        if (whole.length <= CHUNK_BYTES) {
            return new byte[][] {whole};
        }
        byte[][] chunks = new byte[(whole.length - 1) / CHUNK_BYTES + 1][];
        Arrays.setAll(
                chunks, i -> Arrays.copyOfRange(whole, i * CHUNK_BYTES, Math.min(whole.length, (i + 1) * CHUNK_BYTES)));
        return chunks;
    }

    public static int length(byte[][] chunks) {
        int length = 0;
        for (byte[] chunk : chunks) {
            length += chunk.length;
        }
        return length;
    }

    /** A single chunk is not copied. */
    public static byte[] join(byte[][] chunks) {
        return chunks.length == 1 ? chunks[0] : join(new byte[0], chunks);
    }

    /** Returns a new array. */
    public static byte[] join(byte[] start, byte[][] rest) {
        ByteBuffer whole = ByteBuffer.allocate(start.length + length(rest)).put(start);
        for (byte[] chunk : rest) {
            whole.put(chunk);
        }
        return whole.array();
    }

    /** Reads big-endian numbers and arrays across the ends of chunks. */
    public static final class Reader {

        private final byte[][] rest;
        private ByteBuffer chunk;
        private int next;

        public Reader(byte[] start, byte[][] rest) {
            this.chunk = ByteBuffer.wrap(start);
            this.rest = rest;
        }

        public byte readByte() {
            return with(1).get();
        }

        public int readInt() {
            return with(Integer.BYTES).getInt();
        }

        public long readLong() {
            return with(Long.BYTES).getLong();
        }

        private ByteBuffer with(int count) {
            return chunk.remaining() >= count ? chunk : ByteBuffer.wrap(read(count));
        }

        public byte[] read(int count) {
            byte[] bytes = new byte[count];
            int filled = 0;
            while (count - filled > chunk.remaining()) {
                int available = chunk.remaining();
                chunk.get(bytes, filled, available);
                filled += available;
                chunk = ByteBuffer.wrap(rest[next++]);
            }
            chunk.get(bytes, filled, count - filled);
            return bytes;
        }
    }
}
