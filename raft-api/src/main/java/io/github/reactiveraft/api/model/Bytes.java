package io.github.reactiveraft.api.model;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** Immutable bytes, equal by content. */
public final class Bytes {

    private static final Bytes EMPTY = of(new byte[0]);

    private final byte[] array;
    private final int offset;
    private final int length;

    private Bytes(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
    }

    /** Wraps an array without copying it; the caller must not use it any more. */
    public static Bytes of(byte[] owned) {
        return new Bytes(owned, 0, owned.length);
    }

    /** Copies the remaining bytes of a buffer, whose position does not change. */
    public static Bytes copyOf(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return of(copy);
    }

    public static Bytes empty() {
        return EMPTY;
    }

    /** The number of bytes. */
    public int length() {
        return length;
    }

    /**
     * A part of these bytes. It is not copied, so it keeps all of them in memory.
     *
     * @throws IndexOutOfBoundsException if the part is not within these bytes
     */
    public Bytes slice(int from, int count) {
        return new Bytes(array, offset + Objects.checkFromIndexSize(from, count, length), count);
    }

    /** A new read-only view of all bytes. */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(array).slice(offset, length).asReadOnlyBuffer();
    }

    /** Copies all bytes into an array, from the offset on. */
    public void copyTo(byte[] target, int targetOffset) {
        System.arraycopy(array, offset, target, targetOffset, length);
    }

    /** Copies all bytes into a buffer, and advances its position. */
    public void copyTo(ByteBuffer target) {
        target.put(array, offset, length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that
                && Arrays.equals(array, offset, offset + length, that.array, that.offset, that.offset + that.length);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = offset; i < offset + length; i++) {
            hash = 31 * hash + array[i];
        }
        return hash;
    }

    /** Returns only the length, so that payloads do not appear in log output. */
    @Override
    public String toString() {
        return length + " bytes";
    }
}
