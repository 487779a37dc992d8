package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import java.text.ParsePosition;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads dates and times in ISO form, or in the operator's formats. Its methods throw {@link IllegalArgumentException}.
 */
final class Times {

    /** The types of the schema that it reads. */
    static final Set<String> TYPES =
            Set.of("Instant", "LocalDate", "LocalTime", "LocalDateTime", "OffsetDateTime", "ZonedDateTime");

    /** With a space in place of the T, and offsets such as +01, as databases write them. */
    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .optionalStart()
            .appendPattern("['T'][ ]")
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendPattern("[ ][XXXXX][XX][X]['['VV']'][VV]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final Pattern ISO_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern FAR_YEAR = Pattern.compile("[-+]\\d{4,}-");

    private final List<DateTimeFormatter> given;
    private final @Nullable ZoneId zone;

    Times(List<String> patterns, @Nullable ZoneId zone, @Nullable Integer firstYear) {
        this.given =
                patterns.stream().map(pattern -> format(pattern, firstYear)).toList();
        this.zone = zone;
    }

    private static DateTimeFormatter format(String pattern, @Nullable Integer firstYear) {
        String letters = pattern.replaceAll("'[^']*'", "");
        if (letters.matches("(.*[YD].*)|(.*[^yu])?[yu]([^yu].*)?")
                || (letters.contains("d") && !letters.matches(".*[ML].*"))) {
            throw new IllegalArgumentException(
                    "In --date-format, write d for the day, M for the month, yyyy for the year, and H:mm:ss for the time");
        } else if (letters.contains("h") && !letters.contains("a")) {
            throw new IllegalArgumentException("In --date-format, write H for the hour, or h with a for AM and PM");
        }
        DateTimeFormatterBuilder format = new DateTimeFormatterBuilder().parseCaseInsensitive();
        String[] aroundShortYear = pattern.split("(?<![yu])(?:yy|uu)(?![yu])", 2);
        format.appendPattern(aroundShortYear[0]);
        if (aroundShortYear.length > 1) {
            if (firstYear == null) {
                throw new IllegalArgumentException(
                        "A year with two digits may be in any century: add --first-year 1950 for the years 1950 to 2049");
            }
            format.appendValueReduced(ChronoField.YEAR, 2, 2, firstYear).appendPattern(aroundShortYear[1]);
        }
        return format.parseDefaulting(ChronoField.ERA, 1)
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    /** The value of one of the {@link #TYPES}, as Java writes it. */
    String read(String cell, String type) {
        if (FAR_YEAR.matcher(cell).lookingAt()
                || (given.isEmpty()
                        && type.equals("LocalDate")
                        && ISO_DATE.matcher(cell).matches())) {
            // The service parses these itself, also Instants whose years are beyond the range of a date.
            return cell;
        }
        // The operator's formats come first, because 2026-03-04 may be meant as the third of April.
        List<TemporalAccessor> readings = readings(cell, given);
        if (readings.isEmpty()) {
            readings = readings(cell, List.of(ISO, DateTimeFormatter.ISO_LOCAL_TIME));
        }
        List<String> values = readings.stream()
                .map(reading -> convert(cell, reading, type))
                .distinct()
                .toList();
        if (values.size() > 1) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell) + " may mean any of " + values
                    + ": name only one such --date-format");
        } else if (values.isEmpty()) {
            throw new IllegalArgumentException(
                    InvalidValueException.quoted(cell) + " is no valid date or time" + advice(cell));
        }
        return values.get(0);
    }

    private String advice(String cell) {
        if (cell.matches("\\d{5}([.,]\\d+)?")) {
            return ", but may be a spreadsheet's number for one: format the column as a date, and save it again";
        } else if (cell.matches("-?infinity")) {
            return ": make the field an Optional, and in PostgreSQL, cast it with nullif(column, '" + cell + "')";
        }
        return given.isEmpty()
                ? " in ISO form: correct it, or name its form, as in --date-format d/M/yyyy or --date-format 'M/d/yyyy H:mm'"
                : " in ISO form or in the given formats: check that this day exists, or add a further --date-format";
    }

    private static List<TemporalAccessor> readings(String cell, List<DateTimeFormatter> formats) {
        List<TemporalAccessor> readings = new ArrayList<>(1);
        for (DateTimeFormatter format : formats) {
            ParsePosition position = new ParsePosition(0);
            if (format.parseUnresolved(cell, position) != null && position.getIndex() == cell.length()) {
                try {
                    readings.add(format.parse(cell));
                } catch (DateTimeParseException noSuchDay) {
                    // Try the next format, which may have the day and the month the other way round.
                }
            }
        }
        return readings;
    }

    private String convert(String cell, TemporalAccessor reading, String type) {
        LocalDate date = reading.query(TemporalQueries.localDate());
        LocalTime time = reading.query(TemporalQueries.localTime());
        ZoneId named = reading.query(TemporalQueries.zone());
        if (type.equals("LocalTime") && date == null && time != null && named == null) {
            return time.toString();
        } else if (type.equals("LocalTime") || date == null || (type.startsWith("Local") && named != null)) {
            throw unfit(cell, type);
        }
        LocalDateTime local = date.atTime(Objects.requireNonNullElse(time, LocalTime.MIDNIGHT));
        return switch (type) {
            case "LocalDateTime" -> local.toString();
            case "LocalDate" -> {
                if (!local.equals(date.atStartOfDay())) {
                    throw unfit(cell, type);
                }
                yield date.toString();
            }
            case "Instant" -> zoned(cell, local, reading).toInstant().toString();
            case "OffsetDateTime" ->
                zoned(cell, local, reading).toOffsetDateTime().toString();
            default -> zoned(cell, local, reading).toString();
        };
    }

    private static IllegalArgumentException unfit(String cell, String type) {
        return new IllegalArgumentException(InvalidValueException.quoted(cell) + " lacks a part that a " + type
                + " needs, or has a date, a time of day or a zone that it cannot hold");
    }

    private ZonedDateTime zoned(String cell, LocalDateTime local, TemporalAccessor reading) {
        ZoneOffset offset = reading.query(TemporalQueries.offset());
        ZoneId named = reading.query(TemporalQueries.zone());
        ZoneId place = named == null ? zone : named;
        if (place == null) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell)
                    + " has no offset: name its zone, as in --time-zone UTC or --time-zone Europe/Paris");
        } else if (offset != null) {
            return ZonedDateTime.ofInstant(local, offset, place);
        } else if (place.getRules().getValidOffsets(local).size() != 1) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell) + " occurs twice or never in " + place
                    + ", because the clocks change: add its offset");
        }
        return local.atZone(place);
    }
}
