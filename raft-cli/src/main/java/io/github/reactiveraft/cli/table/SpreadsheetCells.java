package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.github.reactiveraft.tables.internal.json.RawJson;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** CSV for a spreadsheet. It has a byte order mark, without which Excel takes UTF-8 for another encoding. */
final class SpreadsheetCells implements CellWriter {

    /** The types that stay unguarded, because a spreadsheet is meant to convert them. The import reads them back. */
    private static final Set<String> DATES =
            Set.of("LocalDate", "Instant", "LocalDateTime", "OffsetDateTime", "ZonedDateTime");

    private static final Pattern THREE_DECIMALS = Pattern.compile("-?\\d+\\.\\d{3}");

    private final Writer out;
    private final CsvWriter csv;
    private final char separator;
    private final ExportOptions options;

    /** The first number that a spreadsheet with decimal commas would multiply by 1,000. */
    private @Nullable String multiplied;

    SpreadsheetCells(Writer out, char separator, ExportOptions options) {
        this.out = out;
        this.separator = separator;
        this.options = options;
        this.csv = CsvWriter.builder()
                .fieldSeparator(separator)
                .quoteStrategy(new QuoteStrategy() {
                    // A text with any usual separator is quoted, or a spreadsheet might find a formula in it.
                    @Override
                    public boolean quoteValue(int line, int field, String value) {
                        return value.indexOf(',') >= 0 || value.indexOf(';') >= 0 || value.indexOf('\t') >= 0;
                    }
                })
                .build(out);
    }

    @Override
    public List<Column> begin(TableShape table) throws IOException {
        out.write('\uFEFF');
        return table.columns();
    }

    @Override
    public String header(TableShape table, Column column) {
        return table.headerOf(column);
    }

    @Override
    public String cell(Column column, byte @Nullable [] json) {
        if (json == null) {
            return "";
        } else if (json[0] == '"') {
            String text = RawJson.text(json);
            // Only a required value may be an empty cell. In other columns, that would mean a missing field.
            boolean mayBeEmpty = text.isEmpty() && column.isRequired() && column.part() == Column.Part.VALUE;
            boolean isDate = DATES.contains(column.type()) && !text.isEmpty() && Character.isDigit(text.charAt(0));
            return mayBeEmpty || isDate || column.equals(Column.EXPIRY) ? text : SpreadsheetText.guard(text);
        }
        String text = new String(json, UTF_8);
        return json[0] == '-' || Character.isDigit(json[0])
                ? number(SpreadsheetText.withoutExponent(text, column.type().equals("BigDecimal")))
                : text;
    }

    private String number(String text) {
        boolean isUndecided = options.decimalSeparator == null;
        String cell = SpreadsheetText.guardNumber(text, isUndecided && separator != ',');
        if (isUndecided && multiplied == null && THREE_DECIMALS.matcher(cell).matches()) {
            multiplied = cell;
        }
        return options.hasDecimalCommas() ? cell.replace('.', ',') : cell;
    }

    @Override
    public void write(List<@Nullable String> cells) {
        csv.writeRecord(cells);
    }

    @Override
    public Optional<String> warning() {
        return Optional.ofNullable(multiplied)
                .map(
                        number -> "A spreadsheet with decimal commas may read " + number + " as "
                                + number.replace(".", "")
                                + ". For such a one, export with --decimal-separator , and for others with --decimal-separator .");
    }

    @Override
    public void flush() throws IOException {
        csv.flush();
    }
}
