package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.tables.internal.json.RawJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes each row as a line of cells, one for each column. */
final class CsvRowWriter implements RowWriter {

    private final CellWriter out;
    private final ExportOptions options;
    private List<Column> all = List.of();
    private List<Column> written = List.of();
    private long lostExpiryCount;

    CsvRowWriter(CellWriter out, ExportOptions options) {
        this.out = out;
        this.options = options;
    }

    @Override
    public void begin(TableShape table) {
        if (!all.isEmpty()) {
            if (!all.equals(table.columns())) {
                throw new IllegalArgumentException(
                        "The shards have different columns, because an upgrade is under way: export as jsonl");
            }
            return;
        }
        all = table.columns();
        List<Column> named = options.columns.stream()
                .map(name -> table.column(name, "--columns"))
                .toList();
        try {
            List<Column> usual = out.begin(table);
            written = named.isEmpty() ? usual : named;
            if (!options.omitsHeader) {
                List<@Nullable String> header = new ArrayList<>();
                written.forEach(column -> header.add(out.header(table, column)));
                out.write(header);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void write(byte[] key, byte[] value, @Nullable Instant expiry) {
        Map<String, byte[]> keyFields = RawJson.fields(key);
        Map<String, byte[]> valueFields = RawJson.fields(value);
        List<@Nullable String> cells = new ArrayList<>(written.size());
        for (Column column : written) {
            String cell = switch (column.part()) {
                case KEY -> out.cell(column, column.field().isEmpty() ? key : keyFields.get(column.field()));
                case VALUE -> out.cell(column, column.field().isEmpty() ? value : valueFields.get(column.field()));
                case EXPIRY -> out.cell(column, expiry == null ? null : ("\"" + expiry + "\"").getBytes(UTF_8));
            };
            if (cell != null && TextInput.hasLoneSurrogate(cell)) {
                throw new IllegalArgumentException("In the row " + new String(key, UTF_8) + ", " + column.path()
                        + " has half of a surrogate pair, which CSV cannot hold: export as jsonl");
            }
            if (cell != null && options.isForDatabase() && cell.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("In the row " + new String(key, UTF_8) + ", " + column.path()
                        + " has the character NUL, which PostgreSQL cannot hold: change the row, or export as jsonl");
            }
            cells.add(cell);
        }
        lostExpiryCount += expiry != null && !written.contains(Column.EXPIRY) ? 1 : 0;
        try {
            out.write(cells);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(out.warning().stream().toList());
        if (lostExpiryCount > 0) {
            warnings.add("Rows whose expiry is not in the file: " + lostExpiryCount + ". To keep it, name "
                    + Column.EXPIRY.path() + " in --columns");
        }
        return warnings;
    }

    @Override
    public void flush() {
        try {
            out.flush();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
