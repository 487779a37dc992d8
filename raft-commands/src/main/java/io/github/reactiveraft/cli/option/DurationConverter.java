package io.github.reactiveraft.cli.option;

import io.github.reactiveraft.config.internal.ValueParser;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;

/** Reads {@code 500ms}, {@code 90s}, {@code 1h30m}, {@code 2d} and ISO 8601, such as {@code PT1H}. */
public final class DurationConverter implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        return Converters.converted(ValueParser::duration, text);
    }

    /** For an option that has always taken a number of seconds. */
    public static final class OrSeconds implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return text.matches("[+-]?[0-9]{1,10}")
                    ? Duration.ofSeconds(Long.parseLong(text))
                    : new DurationConverter().convert(text);
        }
    }
}
