package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import java.io.StringReader;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the header of a CSV file is, and what separates its cells.
 *
 * @param offset the number of characters before the header
 * @param line that of the header, from 1
 * @param isInFile false if an option has named the columns, so that the first line is a row
 */
record CsvLayout(int offset, int line, char separator, List<String> header, boolean isInFile) {

    private static final int SEARCHED_LINES = 50;
    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");

    /**
     * Finds the line and the separator that give the most of the table's columns.
     *
     * @throws IllegalArgumentException if none gives any, or if rows may be above the header
     */
    static CsvLayout find(String start, TableShape table, FileOptions options) {
        String usual = options.format == RowFormat.text ? "\t" : ",;\t|";
        String separators =
                options.separator == null ? usual : String.valueOf(RowFormat.separatorOf(options.separator));
        return options.header.isEmpty()
                ? search(start, separators, table, options)
                : new CsvLayout(0, 1, separatorFor(options.header.size(), start, separators), options.header, false);
    }

    /** The one that gives the first row so many cells. */
    private static char separatorFor(int width, String start, String separators) {
        int firstLineEnd = LINE_END.matcher(start)
                .results()
                .findFirst()
                .map(MatchResult::start)
                .orElse(start.length());
        List<Character> fitting = separators
                .chars()
                .mapToObj(separator -> (char) separator)
                .filter(separator -> cellsAt(start, 0, separator).size() == width)
                .toList();
        if (separators.length() > 1 && fitting.size() != 1 && !start.isEmpty() && width > 1) {
            throw new IllegalArgumentException("--header has " + width + " names, but it is not clear that the row "
                    + InvalidValueException.quoted(start.substring(0, firstLineEnd))
                    + " has as many cells: name each column, and add --separator or --format text");
        }
        return fitting.isEmpty() ? separators.charAt(0) : fitting.get(0);
    }

    private static CsvLayout search(String start, String separators, TableShape table, FileOptions options) {
        List<Integer> offsets = Stream.concat(
                        Stream.of(0), LINE_END.matcher(start).results().map(MatchResult::end))
                .limit(options.headerLine == null ? SEARCHED_LINES : Math.max(0, options.headerLine))
                .toList();
        CsvLayout best = null;
        long bestCount = 0;
        for (int line = options.headerLine == null ? 1 : Math.max(1, options.headerLine);
                line <= offsets.size();
                line++) {
            for (int choice = 0; choice < separators.length(); choice++) {
                char separator = separators.charAt(choice);
                List<String> cells = cellsAt(start, offsets.get(line - 1), separator);
                long count = cells.stream()
                        .filter(cell -> CsvColumns.isKnown(cell, table, options))
                        .map(Column::plain)
                        .distinct()
                        .count();
                if (count > bestCount) {
                    best = new CsvLayout(offsets.get(line - 1), line, separator, cells, true);
                    bestCount = count;
                }
            }
        }
        if (best == null) {
            throw new IllegalArgumentException(
                    "The file is read as CSV, but has no header with the columns of " + table.name() + ", which are "
                            + table.headers()
                            + ": add that line, name the file's columns with --header, or match your own names with --column NAME=HEADER. "
                            + (DialectCheck.hasNull(start) && !options.isOfDatabase()
                                    ? "It has the cell \\N: for the text format of PostgreSQL's COPY, add --format text"
                                    : "For JSON Lines, add --format jsonl"));
        }
        if (options.headerLine == null) {
            best.requireOnlyTitlesAbove(start, offsets, table);
        }
        return best;
    }

    /** Throws if a line above the header looks like a row, as it does after a sheet was sorted with its header. */
    private void requireOnlyTitlesAbove(String start, List<Integer> offsets, TableShape table) {
        long required = table.columns().stream().filter(Column::isRequired).count();
        for (int above = 1; above < line; above++) {
            List<String> cells = cellsAt(start, offsets.get(above - 1), separator);
            long filled = cells.stream().filter(cell -> !cell.isBlank()).count();
            if (cells.size() == header.size() && filled >= Math.min(2, required) && header.size() > 1) {
                throw new IllegalArgumentException("Line " + above + " may be a row, but the header is in line " + line
                        + ": move the header to the top, or add --header-line " + line + " to skip what is above it");
            }
        }
    }

    private static List<String> cellsAt(String start, int offset, char separator) {
        try {
            List<@Nullable String> cells =
                    new CsvRecords(new StringReader(start.substring(offset)), 1, separator, true, null).next();
            return cells == null ? List.of() : Records.texts(cells);
        } catch (IllegalArgumentException noHeader) {
            return List.of();
        }
    }

    /** Whether the cells have spaces around them that are no part of their texts, as after ", ". */
    boolean isPadded() {
        return isInFile
                && header.size() > 1
                && header.stream().skip(1).filter(cell -> !cell.isBlank()).allMatch(cell -> !cell.equals(cell.strip()));
    }

    /** Whether the file has come from an export for spreadsheets. */
    boolean isExported() {
        return header.contains(Column.EXPIRY.path());
    }
}
