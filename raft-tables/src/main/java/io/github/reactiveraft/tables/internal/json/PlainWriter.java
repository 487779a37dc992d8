package io.github.reactiveraft.tables.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.io.NumberOutput;

/**
 * Writes plain JSON: without spaces, escapes, nulls, sets and maps. Most commands and rows are like that, and setting
 * up Jackson for each costs more than the writing itself. A method returns false for anything else, and Jackson then
 * writes the whole value. Both must give the same bytes.
 */
final class PlainWriter {

    /** Deeper values are left to Jackson, which enforces the limit. */
    static final int MAX_DEPTH = 16;

    private static final int MAX_LONG_CHARS = 20;
    private static final int LONG_TEXT_CHARS = 32;

    private byte[] bytes = new byte[128];
    private int length;
    private int depth;

    /** Begins an object or an array. */
    boolean open(char bracket) {
        put(bracket);
        return ++depth <= MAX_DEPTH;
    }

    void close(char bracket) {
        put(bracket);
        depth--;
    }

    /** Comes before each field and element. */
    void separate() {
        if (bytes[length - 1] != '{' && bytes[length - 1] != '[') {
            put(',');
        }
    }

    void put(char ascii) {
        reserve(1);
        bytes[length++] = (byte) ascii;
    }

    void put(byte[] json) {
        reserve(json.length);
        System.arraycopy(json, 0, bytes, length, json.length);
        length += json.length;
    }

    void number(long number) {
        reserve(MAX_LONG_CHARS);
        length = NumberOutput.outputLong(number, bytes, length);
    }

    boolean text(String text) {
        int start = length + 1;
        // With room for closing brackets, which would otherwise double the array.
        reserve(text.length() + 2 + depth);
        int allBits = 0;
        for (int i = text.length() < LONG_TEXT_CHARS ? 0 : copyOrdinary(text, start); i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || Character.isSurrogate(c)) {
                return false;
            }
            bytes[start + i] = (byte) c;
            allBits |= c;
        }
        put('"');
        if (allBits < 0x80) {
            length += text.length();
        } else {
            put(text.getBytes(UTF_8));
        }
        put('"');
        return true;
    }

    /** Returns how many characters it has copied. */
    private int copyOrdinary(String text, int start) {
        byte[] latin = text.getBytes(StandardCharsets.ISO_8859_1);
        int count = AsciiRuns.end(latin, 0);
        System.arraycopy(latin, 0, bytes, start, count);
        return count;
    }

    byte[] toArray() {
        return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    }

    private void reserve(int count) {
        if (count > bytes.length - length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(length, count)));
        }
    }
}
