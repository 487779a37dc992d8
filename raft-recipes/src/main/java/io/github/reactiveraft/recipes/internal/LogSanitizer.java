package io.github.reactiveraft.recipes.internal;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Makes the application's texts safe for logs and messages. */
public final class LogSanitizer {
    private LogSanitizer() {}

    /** Escapes all that could begin a line, or change how one is shown. */
    public static String printable(@Nullable Object value) {
        StringBuilder text = new StringBuilder();
        String.valueOf(value).codePoints().forEach(point -> {
            switch (Character.getType(point)) {
                case Character.CONTROL,
                        Character.FORMAT,
                        Character.LINE_SEPARATOR,
                        Character.PARAGRAPH_SEPARATOR,
                        Character.SURROGATE -> text.append(String.format(Locale.ROOT, "\\u%04x", point));
                default -> text.appendCodePoint(point);
            }
        });
        return text.toString();
    }
}
