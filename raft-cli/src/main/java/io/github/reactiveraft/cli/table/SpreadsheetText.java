package io.github.reactiveraft.cli.table;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps a spreadsheet from taking a text for a formula, a number, a date or a truth value. Such a text gets an
 * apostrophe in front, which the import removes again.
 */
final class SpreadsheetText {

    /** A spreadsheet keeps so many digits of a number. */
    private static final int EXACT_DIGITS = 15;

    /** It saves so many places after the point. */
    private static final int MOST_DECIMALS = 20;

    /** It saves so many of a number that has an exponent. */
    private static final int DIGITS_WITH_EXPONENT = 3;

    /** With the full-width forms, which some spreadsheets accept too. */
    private static final String FORMULA_STARTS = "=+-@#\uFF1D\uFF0B\uFF0D\uFF20\uFEFF";

    /** Digits with at most one word, as in "007", "1E5", "3 Mai" and "1.5 €". */
    private static final Pattern NUMBER_OR_DATE =
            Pattern.compile("(?iU)(?=\\P{L}*\\d)\\P{L}++(?:\\p{L}++\\P{L}*+)?(?:[ap]m|z)?");

    /** A word before digits, which is a date if the word is a month, as in "SEPT2". */
    private static final Pattern WORD_AND_DIGITS = Pattern.compile("(?iU)\\p{L}++(?=\\P{L}*\\d)\\P{L}++(?:[ap]m)?");

    private static final Set<String> MONTHS = Set.of(
            "jan", "feb", "mar", "mär", "apr", "may", "mai", "jun", "jul", "aug", "sep", "oct", "okt", "nov", "dec",
            "dez");
    private static final Set<String> TRUTH_VALUES = Set.of(
            "true",
            "false",
            "wahr",
            "falsch",
            "vrai",
            "faux",
            "verdadero",
            "verdadeiro",
            "falso",
            "vero",
            "waar",
            "onwaar");

    private static final Pattern GROUPED = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}");

    private SpreadsheetText() {}

    static String guard(String text) {
        return needsGuard(text) ? "'" + text : text;
    }

    /**
     * A spreadsheet shows and saves only three digits of a number with an exponent. This gives the same value in plain
     * digits if a spreadsheet keeps so many, and otherwise the number as it is.
     *
     * @param keepsScale whether 1.50 is another value than 1.5, and 1E+3 than 1000
     */
    static String withoutExponent(String number, boolean keepsScale) {
        if (!number.contains("E")) {
            return number;
        }
        BigDecimal value = keepsScale ? new BigDecimal(number) : new BigDecimal(number).stripTrailingZeros();
        boolean fits = value.scale() < 0
                ? !keepsScale && value.precision() - (long) value.scale() <= EXACT_DIGITS
                : value.precision() <= EXACT_DIGITS && value.scale() <= MOST_DECIMALS;
        return fits ? value.toPlainString() : number;
    }

    /**
     * For a number that a spreadsheet would round.
     *
     * @param mayHaveDecimalCommas whether the file is for a spreadsheet that may take 1.234 for a whole number
     */
    static String guardNumber(String number, boolean mayHaveDecimalCommas) {
        int kept = number.contains("E") ? DIGITS_WITH_EXPONENT : EXACT_DIGITS;
        boolean isRounded = number.length() > kept && new BigDecimal(number).precision() > kept;
        return isRounded || (mayHaveDecimalCommas && GROUPED.matcher(number).matches()) ? "'" + number : number;
    }

    /** Whether a cell may be the result of {@link #guard} for the text after its first character. */
    static boolean isGuarded(String cell) {
        return cell.startsWith("'") && needsGuard(cell.substring(1));
    }

    /** A text that looks guarded gets a further apostrophe, so that the import removes exactly what was added. */
    private static boolean needsGuard(String text) {
        int start = 0;
        while (start < text.length() && text.charAt(start) == '\'') {
            start++;
        }
        if (start == text.length()) {
            return true;
        }
        char first = text.charAt(start);
        String rest = text.substring(start);
        if (Character.isLetter(first)) {
            String lower = rest.stripTrailing().toLowerCase(Locale.ROOT);
            return TRUTH_VALUES.contains(lower)
                    || (MONTHS.contains(lower.substring(0, Math.min(3, lower.length())))
                            && WORD_AND_DIGITS.matcher(rest).matches());
        }
        return FORMULA_STARTS.indexOf(first) >= 0
                || first <= ' '
                || Character.isSpaceChar(first)
                || NUMBER_OR_DATE.matcher(rest).matches();
    }
}
