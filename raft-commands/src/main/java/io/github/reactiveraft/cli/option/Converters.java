package io.github.reactiveraft.cli.option;

import java.util.function.Function;
import picocli.CommandLine.TypeConversionException;

/** What the converters of options share. */
public final class Converters {

    private Converters() {}

    /** Turns a parser's complaint into one that picocli prints with the option's name. */
    public static <T> T converted(Function<String, T> parser, String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(String.valueOf(wrong.getMessage()));
        }
    }
}
