package io.github.reactiveraft.tables.internal.json;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Replaces the escapes of surrogate pairs in JSON, such as those of an emoji, by their UTF-8. */
final class SurrogatePairs {

    private static final int ESCAPE_BYTES = 6;

    private SurrogatePairs() {}

    /** The same value. All other bytes stay as they are, also malformed ones. */
    static byte[] unescaped(byte[] json) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(0);
        int copied = 0;
        int position = 0;
        while (position < json.length) {
            char high = escapedAt(json, position);
            char low = Character.isHighSurrogate(high) ? escapedAt(json, position + ESCAPE_BYTES) : 0;
            if (Character.isLowSurrogate(low)) {
                out.write(json, copied, position - copied);
                out.writeBytes(Json.utf8(Character.toString(Character.toCodePoint(high, low))));
                position += 2 * ESCAPE_BYTES;
                copied = position;
            } else {
                position += json[position] == '\\' ? 2 : 1;
            }
        }
        if (copied == 0) {
            return json;
        }
        out.write(json, copied, json.length - copied);
        return out.toByteArray();
    }

    /** 0 if there is no escape with four hexadecimal digits. */
    private static char escapedAt(byte[] json, int position) {
        if (position + ESCAPE_BYTES > json.length || json[position] != '\\' || json[position + 1] != 'u') {
            return 0;
        }
        String digits = new String(json, position + 2, ESCAPE_BYTES - 2, StandardCharsets.ISO_8859_1);
        return digits.chars().allMatch(HexFormat::isHexDigit) ? (char) HexFormat.fromHexDigits(digits) : 0;
    }
}
