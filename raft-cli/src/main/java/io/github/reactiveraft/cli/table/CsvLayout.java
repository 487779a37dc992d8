package io.github.reactiveraft.cli.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Reader;
import java.io.StringReader;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the header of a CSV file is, and what separates its cells.
 *
 * @param offset the number of characters before the header
 * @param line that of the header, from 1
 */
record CsvLayout(int offset, int line, char separator, List<String> header) {

    private static final int SEARCHED_LINES = 50;
    private static final int MAX_COLUMNS = 4_096;
    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");

    /**
     * Finds the line and the separator that give the most of the table's columns.
     *
     * @throws IllegalArgumentException if none gives any, or if rows may be above the header
     */
    static CsvLayout find(String start, TableShape table, FileOptions options) {
        String separators =
                options.separator == null ? ",;\t|" : String.valueOf(RowFormat.separatorOf(options.separator));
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
                    best = new CsvLayout(offsets.get(line - 1), line, separator, cells);
                    bestCount = count;
                }
            }
        }
        if (best == null) {
            throw new IllegalArgumentException(
                    "The file is read as CSV, but has no header with the columns of " + table.name() + ", which are "
                            + table.headers()
                            + ": add that line, or match your own names with --column NAME=HEADER. For JSON Lines, add --format jsonl");
        }
        if (options.headerLine == null) {
            best.requireOnlyTitlesAbove(start, offsets, table);
        }
        return best;
    }

    /** Sorting a sheet together with its header leaves rows above that. */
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
            Iterator<CsvRecord> records = reader(new StringReader(start.substring(offset)), separator, true);
            return records.hasNext() ? records.next().getFields() : List.of();
        } catch (CsvParseException noHeader) {
            return List.of();
        }
    }

    /** Whether the cells have spaces around them that are no part of their texts, as after ", ". */
    boolean isPadded() {
        return header.size() > 1
                && header.stream().skip(1).filter(cell -> !cell.isBlank()).allMatch(cell -> !cell.equals(cell.strip()));
    }

    /** The records from the header on, which throw {@link CsvParseException}. */
    Iterator<CsvRecord> records(Reader fromHeader) {
        return reader(fromHeader, separator, isPadded());
    }

    private static Iterator<CsvRecord> reader(Reader text, char separator, boolean allowsSpaces) {
        CsvRecordHandler limits = CsvRecordHandler.builder()
                .maxFields(MAX_COLUMNS)
                .maxFieldSize(FileRow.MAX_CHARS)
                .maxRecordSize(FileRow.MAX_CHARS)
                .build();
        return CsvReader.builder()
                .fieldSeparator(separator)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(allowsSpaces)
                .maxBufferSize(2 * FileRow.MAX_CHARS)
                .build(limits, text)
                .iterator();
    }
}
