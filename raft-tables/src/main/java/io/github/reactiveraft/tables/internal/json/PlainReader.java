package io.github.reactiveraft.tables.internal.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link PlainWriter} has written. For any other input, a method returns false or null, and Jackson then
 * reads the whole document. So only Jackson ever refuses input, and says why.
 */
final class PlainReader {

    /** No number with so many digits overflows a long. */
    private static final int MAX_LONG_DIGITS = 18;

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]{0,99})(\\.[0-9]{1,99})?(E[+-]?[0-9]{1,9})?");

    private final byte[] bytes;
    private int position;
    private int depth;

    PlainReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Begins an object or an array. */
    boolean open(char bracket) {
        return skip(bracket) && ++depth <= PlainWriter.MAX_DEPTH;
    }

    boolean close(char bracket) {
        boolean isClosed = skip(bracket);
        depth -= isClosed ? 1 : 0;
        return isClosed;
    }

    /** Skips the comma before a field or an element, unless that is the first one. */
    boolean separate() {
        return bytes[position - 1] == '{' || bytes[position - 1] == '[' || skip(',');
    }

    /** Skips the name of the next field, with its colon, if it is this one. */
    boolean field(byte[] label) {
        int start = position;
        if (separate()
                && label.length <= bytes.length - position
                && Arrays.equals(bytes, position, position + label.length, label, 0, label.length)) {
            position += label.length;
            return true;
        }
        position = start;
        return false;
    }

    /** Reads the start of <code>{"name": value}</code>, and returns the name. */
    @Nullable
    String tag() {
        String name = open('{') ? text() : null;
        return name != null && skip(':') ? name : null;
    }

    /** Like {@link #tag}, for a reader that does not need the name. */
    boolean skipTag() {
        if (!open('{')) {
            return false;
        }
        int start = position;
        if (!skipAsciiText()) {
            position = start;
            return text() != null && skip(':');
        }
        return skip(':');
    }

    /** Whether all that it has read is the start of <code>{"name": value}</code>, for a name in ASCII. */
    boolean hasReadTag(String name) {
        boolean isEqual = position == "{\"\":".length() + name.length();
        for (int i = 0; isEqual && i < name.length(); i++) {
            isEqual = bytes["{\"".length() + i] == name.charAt(i);
        }
        return isEqual;
    }

    private boolean skipAsciiText() {
        if (!skip('"')) {
            return false;
        }
        while (position < bytes.length && bytes[position] >= ' ' && bytes[position] != '"' && bytes[position] != '\\') {
            position++;
        }
        return skip('"');
    }

    @Nullable
    String text() {
        if (!skip('"')) {
            return null;
        }
        int allBits = 0;
        for (int end = AsciiRuns.end(bytes, position); end < bytes.length; end++) {
            byte each = bytes[end];
            if (each == '"') {
                String text = new String(bytes, position, end - position, allBits < 0 ? UTF_8 : ISO_8859_1);
                position = end + 1;
                // Malformed UTF-8 has become the replacement character.
                return allBits < 0 && text.indexOf('\uFFFD') >= 0 ? null : text;
            } else if ((each & 0xFF) < ' ' || each == '\\') {
                return null;
            }
            allBits |= each;
        }
        return null;
    }

    /** A whole number. The caller finds out if a fraction follows, because it expects a comma or a bracket. */
    @Nullable
    Long number() {
        boolean isNegative = skip('-');
        int start = position;
        long number = 0;
        while (position < bytes.length && bytes[position] >= '0' && bytes[position] <= '9') {
            number = 10 * number + (bytes[position++] - '0');
        }
        int digitCount = position - start;
        if (digitCount == 0 || digitCount > MAX_LONG_DIGITS || (digitCount > 1 && bytes[start] == '0')) {
            return null;
        }
        return isNegative ? -number : number;
    }

    /** The text of a number or a boolean. */
    @Nullable
    String literal() {
        int start = position;
        while (position < bytes.length && bytes[position] != ',' && bytes[position] != '}' && bytes[position] != ']') {
            position++;
        }
        String text = new String(bytes, start, position - start, ISO_8859_1);
        return text.equals("true")
                        || text.equals("false")
                        || NUMBER.matcher(text).matches()
                ? text
                : null;
    }

    boolean isAtEnd() {
        return position == bytes.length;
    }

    private boolean skip(char ascii) {
        boolean isNext = position < bytes.length && bytes[position] == ascii;
        position += isNext ? 1 : 0;
        return isNext;
    }
}
