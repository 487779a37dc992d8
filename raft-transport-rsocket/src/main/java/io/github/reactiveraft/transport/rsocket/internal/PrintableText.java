package io.github.reactiveraft.transport.rsocket.internal;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Text of others, made safe for a log or a terminal. */
public final class PrintableText {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private PrintableText() {}

    /**
     * The text on one line, with the escapes of JSON for characters that are not shown. Applying it twice is harmless.
     */
    public static String of(@Nullable Object text) {
        StringBuilder line = new StringBuilder();
        String.valueOf(text).codePoints().forEach(character -> append(line, character));
        return line.toString();
    }

    private static void append(StringBuilder line, int character) {
        int usual = "\n\r\t".indexOf(character);
        if (usual >= 0) {
            line.append('\\').append("nrt".charAt(usual));
        } else if (isUnsafe(character)) {
            for (char unit : Character.toChars(character)) {
                line.append("\\u").append(HEX.toHexDigits(unit));
            }
        } else {
            line.appendCodePoint(character);
        }
    }

    /** Whether it can begin a line, steer a terminal, or change the direction of the text. */
    private static boolean isUnsafe(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
