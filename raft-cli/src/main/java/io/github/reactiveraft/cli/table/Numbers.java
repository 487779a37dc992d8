package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers as people write them. Its methods throw {@link IllegalArgumentException}.
 *
 * @param decimalSeparator null if the operator has named none
 * @param isPointUsual whether 1.234 is less than 2 even then
 */
record Numbers(@Nullable Character decimalSeparator, boolean isPointUsual) {

    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9]\\d*");
    private static final Pattern WITH_POINT = form('.', ',');
    private static final Pattern WITH_COMMA = form(',', '.');

    private static final Pattern QUOTED_DECIMAL_COMMA = Pattern.compile("\"-?\\d[\\d.]{0,30},\\d{1,2}\"");

    static final Numbers EXPORTED = new Numbers('.', true);

    Numbers {
        if (decimalSeparator != null && decimalSeparator != '.' && decimalSeparator != ',') {
            throw new IllegalArgumentException("--decimal-separator takes . or ,");
        }
    }

    /** Digits may be grouped in threes, or in twos before the last three as in India. */
    private static Pattern form(char decimal, char group) {
        return Pattern.compile(
                "([-+]?)(\\d*|[1-9]\\d{0,2}(?:[" + group + " \u00A0\u202F'\u2019]\\d{2,3}){0,400}(?<=\\D\\d{3}))"
                        + "(?:[" + decimal + "](\\d*))?([eE][-+]?\\d{1,9})?");
    }

    /** A decimal point is usual if commas separate the cells, unless the file's start has a cell such as "19,99". */
    static boolean isPointUsual(char separator, String start) {
        return separator == ',' && !QUOTED_DECIMAL_COMMA.matcher(start).find();
    }

    /** The number as JSON. */
    String read(String cell, boolean isWhole) {
        if (WHOLE.matcher(cell).matches()) {
            return cell;
        }
        String text = cell.replace('\u2212', '-');
        Optional<String> withPoint = reading(WITH_POINT, text);
        Optional<String> withComma = reading(WITH_COMMA, text);
        boolean isPoint = decimalSeparator == null ? withPoint.isPresent() : decimalSeparator == '.';
        if (decimalSeparator == null
                && withPoint.isPresent()
                && withComma.isPresent()
                && !withPoint.equals(withComma)
                && (isWhole || !isPointUsual || text.contains(","))) {
            throw new IllegalArgumentException(
                    InvalidValueException.quoted(cell) + " may mean " + withPoint.get() + " or " + withComma.get()
                            + ": add --decimal-separator . for the first, or --decimal-separator , for the second");
        }
        String number = (isPoint ? withPoint : withComma)
                .orElseThrow(() -> new IllegalArgumentException(InvalidValueException.quoted(cell) + " is not a number"
                        + (decimalSeparator == null ? "" : " with the decimal separator " + decimalSeparator)));
        if (isWhole && number.toLowerCase(Locale.ROOT).contains("e")) {
            throw new IllegalArgumentException(InvalidValueException.quoted(cell)
                    + " may have been rounded by a spreadsheet: format the column as text, and write all digits");
        }
        return number;
    }

    private static Optional<String> reading(Pattern form, String text) {
        Matcher parts = form.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String whole = parts.group(2).replaceAll("\\D", "").replaceFirst("^0+(?=\\d)", "");
        String fraction = Objects.requireNonNullElse(parts.group(3), "");
        return whole.isEmpty() && fraction.isEmpty()
                ? Optional.empty()
                : Optional.of(parts.group(1).replace("+", "")
                        + (whole.isEmpty() ? "0" : whole)
                        + (fraction.isEmpty() ? "" : "." + fraction)
                        + Objects.requireNonNullElse(parts.group(4), ""));
    }
}
