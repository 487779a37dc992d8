package io.github.reactiveraft.cli.option;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code 500ms}, {@code 90s}, {@code 1h30m}, {@code 2d} and ISO 8601, such as {@code PT1H}. */
public final class DurationConverter implements ITypeConverter<Duration> {

    private static final Pattern PART =
            Pattern.compile("\\G *([0-9]{1,9}(?:\\.[0-9]{1,9})?) *(ms|s|sec|m|min|h|d)(?![a-z])");

    private static final Map<String, Long> MILLIS = Map.of(
            "ms", 1L, "s", 1_000L, "sec", 1_000L, "m", 60_000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    @Override
    public Duration convert(String given) {
        String text = given.strip().toLowerCase(Locale.ROOT);
        Matcher part = PART.matcher(text);
        Duration sum = Duration.ZERO;
        int end = 0;
        for (; part.find(); end = part.end()) {
            long unit = Objects.requireNonNull(MILLIS.get(part.group(2)));
            sum = sum.plusMillis(Math.round(Double.parseDouble(part.group(1)) * unit));
        }
        try {
            return end > 0 && end == text.length() ? sum : Duration.parse(text);
        } catch (DateTimeParseException malformed) {
            throw new TypeConversionException(
                    "'" + given + "' is no duration: write a number with a unit, as in 500ms, 90s, 15m, 1h30m or 2d");
        }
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
