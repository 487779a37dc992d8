package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * PostgreSQL's own spellings of arrays, {@code bytea} and intervals. None of them is valid in the form that a service
 * has for the type, so they are never in doubt. The methods throw {@link IllegalArgumentException}.
 */
final class PostgresValues {

    static final String HEX_START = "\\x";

    private static final Pattern COLLECTION = Pattern.compile("(?:List|Set|SortedSet)<(?:Optional<(.*)>|(.*))>");
    private static final Pattern BOUNDS = Pattern.compile("\\[-?\\d+:");

    private static final Pattern OUTER_SPACES = Pattern.compile("^\\s++|(?<!\\s)\\s++\\z");
    private static final Pattern INTERVAL = Pattern.compile("(?:([-+]?\\d+) years? ?)?(?:([-+]?\\d+) mons? ?)?"
            + "(?:([-+]?\\d+) days? ?)?(?:([-+]?)(\\d+):([0-5]\\d):([0-5]\\d(?:\\.\\d{1,9})?))?");

    private PostgresValues() {}

    /** The type of the elements; empty unless the type is a list or a set. */
    static Optional<String> elementOf(String type) {
        Matcher parts = COLLECTION.matcher(type);
        // The type of a sorted set also lists its record's fields in parentheses, which are cut off here.
        return parts.matches()
                ? Optional.of(Objects.requireNonNullElse(parts.group(1), parts.group(2))
                        .replaceFirst("^([^<(]*)\\(.*", "$1"))
                : Optional.empty();
    }

    static boolean isArray(String cell) {
        return cell.startsWith("{") || BOUNDS.matcher(cell).lookingAt();
    }

    /**
     * An array as JSON.
     *
     * @param isNested whether its elements are lists
     * @param element gives the JSON of an element's text
     */
    static String arrayToJson(String array, boolean isNested, UnaryOperator<String> element) {
        if (!array.startsWith("{") || !array.endsWith("}")) {
            throw noArray(array);
        }
        StringJoiner json = new StringJoiner(",", "[", "]");
        for (String raw : array.equals("{}") ? List.<String>of() : split(array)) {
            boolean isQuoted = raw.length() > 1 && raw.startsWith("\"") && raw.endsWith("\"");
            if (raw.equalsIgnoreCase("NULL")) {
                json.add("null");
            } else if (isQuoted) {
                json.add(element.apply(raw.substring(1, raw.length() - 1).replaceAll("(?s)\\\\(.)", "$1")));
            } else if (raw.startsWith("{") ? isNested : raw.matches("[^\"{}\\\\]++")) {
                json.add(element.apply(raw));
            } else {
                throw noArray(array);
            }
        }
        return json.toString();
    }

    /** At the commas that are outside of quotes and inner arrays. */
    private static List<String> split(String array) {
        List<String> elements = new ArrayList<>();
        int start = 1;
        int depth = 0;
        boolean isInQuotes = false;
        boolean isEscaped = false;
        for (int i = 1; i < array.length() - 1; i++) {
            char next = array.charAt(i);
            if (isEscaped || next == '\\') {
                isEscaped = !isEscaped;
            } else if (next == '"'
                    && !isInQuotes
                    && depth == 0
                    && !array.substring(start, i).isBlank()) {
                throw noArray(array);
            } else if (next == '"' || isInQuotes) {
                isInQuotes ^= next == '"';
            } else if (next == ',' && depth == 0) {
                elements.add(withoutSpaces(array.substring(start, i)));
                start = i + 1;
            } else {
                depth += next == '{' ? 1 : next == '}' ? -1 : 0;
            }
        }
        if (isInQuotes || isEscaped || depth != 0) {
            throw noArray(array);
        }
        elements.add(withoutSpaces(array.substring(start, array.length() - 1)));
        return elements;
    }

    /** Strips only white space. PostgreSQL leaves other control characters unquoted, so those are kept. */
    private static String withoutSpaces(String element) {
        return OUTER_SPACES.matcher(element).replaceAll("");
    }

    private static IllegalArgumentException noArray(String cell) {
        return new IllegalArgumentException(
                InvalidValueException.quoted(cell)
                        + " is no list of this field's type: write it as [\"a\",\"b\"]; in PostgreSQL, cast it with to_json(column)");
    }

    /** An element of an array, in quotes. */
    static String quotedElement(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    static String byteaToBase64(String cell) {
        if (!cell.startsWith(HEX_START)
                || cell.length() % 2 != 0
                || !cell.chars().skip(2).allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell)
                    + " is no bytea in hexadecimal digits: in PostgreSQL, cast it with '\\x' || encode(column, 'hex')");
        }
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(cell, HEX_START.length(), cell.length()));
    }

    static String base64ToBytea(String base64) {
        return HEX_START + HexFormat.of().formatHex(Base64.getDecoder().decode(base64));
    }

    /** A Duration or a Period in ISO form, which the cell may have already. PostgreSQL reads that form too. */
    static String intervalToIso(String cell, String type) {
        if (cell.matches("(?i)[-+]?P.*")) {
            return cell;
        }
        Matcher parts = INTERVAL.matcher(cell);
        if (cell.isEmpty() || !parts.matches()) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell) + " is not a valid " + type
                    + ", such as " + (type.equals("Period") ? "P1Y2M3D" : "PT1H30M")
                    + ". In PostgreSQL, SET intervalstyle = postgres");
        }
        boolean hasDate = parts.group(1) != null || parts.group(2) != null || parts.group(3) != null;
        if (type.equals("Period")) {
            if (parts.group(5) != null && !cell.equals("00:00:00")) {
                throw new IllegalArgumentException(
                        InvalidValueException.quoted(cell)
                                + " has hours, minutes or seconds, which a Period cannot hold: to drop them in PostgreSQL, cast it with column::interval day");
            }
            return "P" + count(parts, 1) + "Y" + count(parts, 2) + "M" + count(parts, 3) + "D";
        } else if (hasDate) {
            throw new IllegalArgumentException(
                    InvalidValueException.quoted(cell)
                            + " has days or months, whose lengths vary: to count them as 24 hours and 30 days in PostgreSQL, cast it with (extract(epoch FROM column) || ' s')::interval");
        }
        return parts.group(4) + "PT" + parts.group(5) + "H" + parts.group(6) + "M" + parts.group(7) + "S";
    }

    private static String count(Matcher interval, int group) {
        return Objects.requireNonNullElse(interval.group(group), "0");
    }
}
