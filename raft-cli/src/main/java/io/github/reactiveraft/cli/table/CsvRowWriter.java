package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.github.reactiveraft.tables.internal.json.RawJson;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes rows as CSV in UTF-8, with a byte order mark, without which Excel takes it for another encoding. */
final class CsvRowWriter implements RowWriter {

    /** A spreadsheet is meant to convert these, and the import reads them back. */
    private static final Set<String> DATES =
            Set.of("LocalDate", "Instant", "LocalDateTime", "OffsetDateTime", "ZonedDateTime");

    private final Writer out;
    private final CsvWriter csv;
    private final char separator;
    private List<Column> columns = List.of();

    CsvRowWriter(OutputStream target, char separator) {
        this.separator = separator;
        this.out = new OutputStreamWriter(target, UTF_8);
        this.csv = CsvWriter.builder()
                .fieldSeparator(separator)
                .quoteStrategy(new QuoteStrategy() {
                    /** A spreadsheet may split at each of these, and would then find a formula in a text. */
                    @Override
                    public boolean quoteValue(int line, int field, String value) {
                        return value.indexOf(',') >= 0 || value.indexOf(';') >= 0 || value.indexOf('\t') >= 0;
                    }
                })
                .build(out);
    }

    @Override
    public void begin(TableShape table) {
        if (columns.isEmpty()) {
            columns = table.columns();
            try {
                out.write('\uFEFF');
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            csv.writeRecord(table.headers());
        } else if (!columns.equals(table.columns())) {
            throw new IllegalArgumentException(
                    "The shards have different columns, because an upgrade is under way: export as jsonl");
        }
    }

    @Override
    public void write(byte[] key, byte[] value, @Nullable Instant expiry) {
        Map<String, byte[]> keyFields = RawJson.fields(key);
        Map<String, byte[]> valueFields = RawJson.fields(value);
        List<String> cells = new ArrayList<>(columns.size());
        for (Column column : columns) {
            String cell = switch (column.part()) {
                case KEY -> cell(column, column.field().isEmpty() ? key : keyFields.get(column.field()));
                case VALUE -> cell(column, column.field().isEmpty() ? value : valueFields.get(column.field()));
                case EXPIRY -> expiry == null ? "" : expiry.toString();
            };
            if (TextInput.hasLoneSurrogate(cell)) {
                throw new IllegalArgumentException("In the row " + new String(key, UTF_8) + ", " + column.path()
                        + " has half of a surrogate pair, which CSV cannot hold: export as jsonl");
            }
            cells.add(cell);
        }
        csv.writeRecord(cells);
    }

    private String cell(Column column, byte @Nullable [] json) {
        if (json == null) {
            return "";
        } else if (json[0] == '"') {
            String text = RawJson.text(json);
            // Elsewhere, an empty cell means that the field is missing.
            boolean mayBeEmpty = text.isEmpty() && column.isRequired() && column.part() == Column.Part.VALUE;
            boolean isDate = DATES.contains(column.type()) && !text.isEmpty() && Character.isDigit(text.charAt(0));
            return mayBeEmpty || isDate ? text : SpreadsheetText.guard(text);
        }
        String text = new String(json, UTF_8);
        return json[0] == '-' || Character.isDigit(json[0])
                ? SpreadsheetText.guardNumber(text, separator != ',')
                : text;
    }

    @Override
    public void flush() {
        try {
            csv.flush();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
