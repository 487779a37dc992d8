package io.github.reactiveraft.tables.internal.json;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects the bytes of a key. */
final class KeyBuffer {

    private byte[] bytes = new byte[32];
    private int length;

    void put(int value) {
        if (length == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * length);
        }
        bytes[length++] = (byte) value;
    }

    /** Flips the sign bit, so that negative numbers come first. */
    void putLong(long value) {
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            put((int) ((value ^ Long.MIN_VALUE) >>> shift));
        }
    }

    static long getLong(ByteBuffer in) {
        return in.getLong() ^ Long.MIN_VALUE;
    }

    /** Never writes 0, which ends a string: 0 becomes 1 1, and 1 becomes 1 2. */
    void putEscaped(int unsigned) {
        if (unsigned <= 1) {
            put(1);
            put(unsigned + 1);
        } else {
            put(unsigned);
        }
    }

    /** The next byte of {@link #putEscaped}, or -1 at the end of the string. */
    static int getEscaped(ByteBuffer in) {
        int next = Byte.toUnsignedInt(in.get());
        return next > 1 ? next : next == 1 ? in.get() - 1 : -1;
    }

    byte[] toArray() {
        return Arrays.copyOf(bytes, length);
    }
}
