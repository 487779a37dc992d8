package io.github.reactiveraft.core.storage.internal.log;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Holds a part of one segment in memory, so that not every frame needs a disk read. */
public final class SegmentReadBuffer {

    private final int chunkBytes;
    private byte[] bytes = new byte[0];
    private int filled;
    private long start;
    private Segment segment;

    public SegmentReadBuffer(Segment segment, int chunkBytes) {
        this.segment = segment;
        this.chunkBytes = chunkBytes;
    }

    void reset(Segment other) {
        segment = other;
        filled = 0;
    }

    void release() {
        bytes = new byte[0];
        filled = 0;
    }

    Segment segment() {
        return segment;
    }

    /** The array that {@link #at} refers to; valid until its next call. */
    public byte[] bytes() {
        return bytes;
    }

    /** Loads a range, which must lie within the file, and returns its start in {@link #bytes}. */
    public int at(long position, int length) throws IOException {
        if (position < start || position + length > start + filled) {
            fill(position, length);
        }
        return (int) (position - start);
    }

    private void fill(long position, int length) throws IOException {
        int wanted = (int) Math.min(Math.max(length, chunkBytes), segment.size() - position);
        if (wanted < length) {
            throw new EOFException(segment.path() + " ends before byte " + (position + length));
        }
        if (bytes.length < wanted) {
            bytes = new byte[wanted];
        }
        filled = 0;
        int count = segment.file().read(position, ByteBuffer.wrap(bytes, 0, wanted));
        if (count < wanted) {
            throw new EOFException(segment.path() + " ended at " + (position + count) + " while it was being read");
        }
        start = position;
        filled = wanted;
    }

    /** The number of bytes to read at once from a position: a chunk, or the rest of the file. */
    int available(long position) {
        return (int) Math.min(chunkBytes, Math.max(0, segment.size() - position));
    }

    /** The next position in a range where a frame may start; the range's end if there is none. */
    long nextMagic(long from, long before) throws IOException {
        long end = Math.min(before, segment.size() - Frame.OVERHEAD + 1);
        for (long position = from; position < end; ) {
            long buffered = start + filled - position;
            int length = position >= start && buffered >= Frame.OVERHEAD ? (int) buffered : available(position);
            int at = at(position, length);
            int count = (int) Math.min(length - Integer.BYTES + 1, end - position);
            for (int i = 0; i < count; i++) {
                if (Frame.isMagic(bytes, at + i, segment)) {
                    return position + i;
                }
            }
            position += count;
        }
        return before;
    }

    /** Whether the next bytes are zeros, as far as a frame header would reach or to the end of the file. */
    boolean isBlank(long position) throws IOException {
        int length = (int) Math.min(Frame.OVERHEAD, segment.size() - position);
        int at = at(position, length);
        for (int i = 0; i < length; i++) {
            if (bytes[at + i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** The position behind the last byte that is not zero; {@code from} if all bytes from there on are zeros. */
    public long endOfNonZeros(long from) throws IOException {
        long end = from;
        byte[] zeros = new byte[available(from)];
        for (long position = from; position < segment.size(); ) {
            int length = available(position);
            int at = at(position, length);
            if (Arrays.mismatch(bytes, at, at + length, zeros, 0, length) >= 0) {
                int last = at + length - 1;
                while (bytes[last] == 0) {
                    last--;
                }
                end = position + (last - at) + 1;
            }
            position += length;
        }
        return end;
    }
}
