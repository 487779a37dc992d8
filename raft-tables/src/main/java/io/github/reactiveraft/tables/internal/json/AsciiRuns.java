package io.github.reactiveraft.tables.internal.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds the ordinary part of a text eight bytes at a time. */
final class AsciiRuns {

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101_0101_0101_0101L;

    private AsciiRuns() {}

    /**
     * A position up to which all bytes are ASCII that JSON does not escape; the run may go on after it. It also stops
     * at a question mark, which an encoder puts in place of a character that it lacks.
     */
    static int end(byte[] bytes, int from) {
        int at = from;
        while (at <= bytes.length - 4 * Long.BYTES
                && (special(bytes, at) | special(bytes, at + 8) | special(bytes, at + 16) | special(bytes, at + 24))
                        == 0) {
            at += 4 * Long.BYTES;
        }
        while (at <= bytes.length - Long.BYTES && special(bytes, at) == 0) {
            at += Long.BYTES;
        }
        return at;
    }

    /**
     * Zero if eight bytes are ordinary. A subtraction sets the high bit of a byte that is less than what is subtracted.
     */
    private static long special(byte[] bytes, int at) {
        long word = (long) WORDS.get(bytes, at);
        return (word | (word - ' ' * ONES) | equal(word, '"') | equal(word, '\\') | equal(word, '?')) & (ONES << 7);
    }

    private static long equal(long word, char ascii) {
        return (word ^ (ascii * ONES)) - ONES;
    }
}
