package io.github.reactiveraft.tables.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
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
        byte[] whole = Arrays.copyOf(start, start.length + length(rest));
        int end = start.length;
        for (byte[] chunk : rest) {
            System.arraycopy(chunk, 0, whole, end, chunk.length);
            end += chunk.length;
        }
        return whole;
    }

    /** Reads big-endian numbers and arrays across the ends of chunks. */
    public static final class Reader {

        private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

        private final byte[][] rest;
        private byte[] chunk;
        private int position;
        private int next;

        public Reader(byte[] start, byte[][] rest) {
            this.chunk = start;
            this.rest = rest;
        }

        public byte readByte() {
            while (position == chunk.length) {
                beginNextChunk();
            }
            return chunk[position++];
        }

        public int readInt() {
            if (Integer.BYTES > chunk.length - position) {
                return (int) INTS.get(read(Integer.BYTES), 0);
            }
            position += Integer.BYTES;
            return (int) INTS.get(chunk, position - Integer.BYTES);
        }

        public long readLong() {
            long high = readInt();
            return (high << Integer.SIZE) | Integer.toUnsignedLong(readInt());
        }

        /** Reads so many bytes of UTF-8. */
        public String readText(int count) {
            if (count > chunk.length - position) {
                return new String(read(count), UTF_8);
            }
            position += count;
            return new String(chunk, position - count, count, UTF_8);
        }

        public byte[] read(int count) {
            byte[] bytes = new byte[count];
            int filled = 0;
            while (count - filled > chunk.length - position) {
                System.arraycopy(chunk, position, bytes, filled, chunk.length - position);
                filled += chunk.length - position;
                beginNextChunk();
            }
            System.arraycopy(chunk, position, bytes, filled, count - filled);
            position += count - filled;
            return bytes;
        }

        private void beginNextChunk() {
            chunk = rest[next++];
            position = 0;
        }
    }
}
