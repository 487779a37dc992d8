package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.StoredTypes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Turns the cells of a file into JSON, by the types of their columns. It only settles what a cell means; the service
 * checks the value. Its methods throw {@link IllegalArgumentException}.
 */
final class Cells {

    private static final Set<String> WHOLE_NUMBERS = Set.of("byte", "short", "int", "long", "BigInteger");
    private static final Set<String> FRACTIONS = Set.of("float", "double", "BigDecimal");
    private static final Set<String> TEXTS = Set.of("String", "char");
    private static final Set<String> TRUE = Set.of("true", "t", "yes", "y", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "no", "n", "0");

    /** The types that PostgreSQL spells in its own way, even inside JSON. */
    private static final Set<String> RESPELLED = Set.of("bytes", "Duration", "Period");

    private final StoredTypes types;
    private final Numbers numbers;
    private final Times times;
    private final FileOptions.@Nullable Apostrophes apostrophes;
    private final Map<String, List<String>> constants = new HashMap<>();

    /** @param isExported whether the file has come from an export, whose apostrophes are known */
    Cells(StoredTypes types, FileOptions options, boolean isExported, boolean isPointUsual) {
        this.types = types;
        this.numbers = new Numbers(options.decimalSeparator, isPointUsual);
        this.times = new Times(options.dateFormats, options.timeZone, options.firstYear);
        this.apostrophes = options.apostrophes == null ? usualApostrophes(options, isExported) : options.apostrophes;
    }

    /** Null if only the user can know. A database's file may be an export that has passed through it. */
    private static FileOptions.@Nullable Apostrophes usualApostrophes(FileOptions options, boolean isExported) {
        if (options.isOfDatabase()) {
            return isExported && options.header.isEmpty() ? null : FileOptions.Apostrophes.keep;
        }
        return isExported ? FileOptions.Apostrophes.remove : null;
    }

    /** Whether an empty text is a value of the type. */
    static boolean hasEmptyValue(String type) {
        return type.equals("String") || type.equals("bytes") || type.equals("URI");
    }

    /** For a spreadsheet's cell. Null if it is empty, so that the field is missing. */
    @Nullable
    String toJson(Column column, String cell) {
        String type = column.type();
        boolean mayBeEmpty = column.isRequired() && column.part() == Column.Part.VALUE;
        if (TEXTS.contains(type)) {
            return cell.isEmpty() && !mayBeEmpty ? null : quoted(text(cell));
        }
        String stripped = stripped(cell);
        if (stripped.isEmpty() && !(mayBeEmpty && hasEmptyValue(type))) {
            return null;
        } else if (types.isStructured(type)) {
            return structure(type, stripped);
        }
        // Only a URI can begin with an apostrophe of its own.
        boolean isGuarded = type.equals("URI") ? SpreadsheetText.isGuarded(stripped) : stripped.startsWith("'");
        String text = isGuarded ? stripped.substring(1) : stripped;
        // A guarded number is as the export wrote it, because a spreadsheet leaves such a cell unchanged.
        return scalar(type, text, isGuarded && !text.contains(",") ? Numbers.EXPORTED : numbers);
    }

    /** For a database's cell, which is null for NULL. Null if the field is missing. */
    @Nullable
    String ofDatabase(Column column, @Nullable String cell) {
        if (cell == null && column.isRequired()) {
            throw new IllegalArgumentException(
                    "the cell is NULL, but the field is required: make it an Optional, or give it a value with coalesce()");
        }
        if (cell == null) {
            return null;
        }
        boolean mayBeGuarded = apostrophes != FileOptions.Apostrophes.keep && cell.startsWith("'");
        return mayBeGuarded ? toJson(column, cell) : exactly(column.type(), cell);
    }

    private String exactly(String type, String cell) {
        if (TEXTS.contains(type)) {
            return quoted(cell);
        } else if (types.isStructured(type)) {
            return structure(type, stripped(cell));
        } else if (type.equals("bytes") && !cell.isEmpty()) {
            // Always read as bytea, because PostgreSQL's escape form may look like Base64.
            return quoted(PostgresValues.byteaToBase64(cell));
        }
        return scalar(type, stripped(cell), numbers);
    }

    /** For a field of flat JSON. Null if it is missing. */
    @Nullable
    String ofJson(Column column, JsonText field) {
        String json = field.text();
        String type = column.type();
        boolean isString = json.startsWith("\"");
        if (json.equals("null")) {
            return column.isRequired() ? ofDatabase(column, null) : null;
        } else if (TEXTS.contains(type)) {
            return isString ? json : quoted(json);
        } else if (!isString && (WHOLE_NUMBERS.contains(type) || FRACTIONS.contains(type))) {
            return json;
        }
        String cell = isString ? field.string() : json;
        return cell.isEmpty() && hasEmptyValue(type) ? json : toJson(column, cell);
    }

    private String structure(String type, String cell) {
        Optional<String> element = PostgresValues.elementOf(type);
        if (element.isPresent() && PostgresValues.isArray(cell)) {
            boolean isNested = PostgresValues.elementOf(element.get()).isPresent();
            return PostgresValues.arrayToJson(cell, isNested, text -> exactly(element.get(), text));
        }
        return element.filter(RESPELLED::contains).isPresent() && cell.startsWith("[")
                ? new JsonText(cell)
                        .elements().stream()
                                .map(each -> each.text().startsWith("\"")
                                        ? scalar(element.get(), each.string(), numbers)
                                        : each.text())
                                .collect(Collectors.joining(",", "[", "]"))
                : checkedJson(cell);
    }

    /** In milliseconds, rounded up. */
    long expiry(String cell) {
        String time = times.read(stripped(cell), "Instant");
        try {
            return Instant.parse(time).plusNanos(999_999).toEpochMilli();
        } catch (ArithmeticException | DateTimeException tooFar) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell) + " is too far from today", tooFar);
        }
    }

    private String text(String cell) {
        if (!SpreadsheetText.isGuarded(cell) || apostrophes == FileOptions.Apostrophes.keep) {
            return cell;
        } else if (apostrophes == null) {
            throw new IllegalArgumentException("the apostrophe in " + InvalidValueException.quoted(cell)
                    + " may only be there for spreadsheets: add --apostrophes remove, or --apostrophes keep");
        }
        return cell.substring(1);
    }

    private String scalar(String type, String text, Numbers form) {
        List<String> names = constants.computeIfAbsent(type, types::constantsOf);
        if (!names.isEmpty()) {
            List<String> alike = names.stream().filter(text::equalsIgnoreCase).toList();
            return quoted(alike.size() == 1 ? alike.get(0) : text);
        } else if (WHOLE_NUMBERS.contains(type) || FRACTIONS.contains(type)) {
            return form.read(text, WHOLE_NUMBERS.contains(type));
        } else if (type.equals("boolean")) {
            String word = text.toLowerCase(Locale.ROOT);
            if (!TRUE.contains(word) && !FALSE.contains(word)) {
                throw new IllegalArgumentException(InvalidValueException.quoted(text)
                        + " is no boolean: write true or false, yes or no, or 1 or 0");
            }
            return String.valueOf(TRUE.contains(word));
        } else if (type.equals("Duration") || type.equals("Period")) {
            return quoted(PostgresValues.intervalToIso(text, type));
        } else if (type.equals("bytes") && text.startsWith(PostgresValues.HEX_START)) {
            return quoted(PostgresValues.byteaToBase64(text));
        }
        return quoted(Times.TYPES.contains(type) ? times.read(text, type) : text);
    }

    /** Without the spaces around it, also those that do not break. */
    static String stripped(String cell) {
        int start = 0;
        int end = cell.length();
        while (start < end && isSpace(cell.charAt(start))) {
            start++;
        }
        while (start < end && isSpace(cell.charAt(end - 1))) {
            end--;
        }
        return cell.substring(start, end);
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    /** The text as a JSON string. */
    static String quoted(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        return json.append('"').toString();
    }

    /** Returns the text if it is exactly one JSON object or array, and so cannot reach into the fields around it. */
    static String checkedJson(String text) {
        if (text.startsWith("[")) {
            new JsonText(text).elements();
        } else if (text.startsWith("{")) {
            new JsonText(text).fields();
        } else {
            throw new IllegalArgumentException(
                    InvalidValueException.quoted(text)
                            + " is no JSON: write a list as [\"a\",\"b\"], and a record or a map as {\"a\":1}; in PostgreSQL, cast it with to_json(column)");
        }
        return text;
    }
}
