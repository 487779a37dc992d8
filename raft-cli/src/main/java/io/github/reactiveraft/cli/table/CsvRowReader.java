package io.github.reactiveraft.cli.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a CSV file with a header. */
final class CsvRowReader implements RowReader {

    private final TextInput input;
    private final TableShape table;
    private final CsvLayout layout;
    private final CsvColumns columns;
    private final Cells cells;
    private final Iterator<CsvRecord> records;
    private final boolean isPadded;
    private final boolean needsAllCells;

    /** The first line of the last record. */
    private long line;

    /** Throws {@link IllegalArgumentException} if the header does not fit the table. */
    CsvRowReader(TextInput input, TableShape table, FileOptions options, boolean overwrites) throws IOException {
        this.input = input;
        this.table = table;
        String start = input.start();
        this.layout = CsvLayout.find(start, table, options);
        input.requireValid(String.join("", layout.header()), layout.line());
        this.columns = CsvColumns.of(layout.header(), table, options, overwrites);
        boolean isExported = layout.header().contains(Column.EXPIRY.path());
        this.cells = new Cells(table.types(), options, isExported, Numbers.isPointUsual(layout.separator(), start));
        this.isPadded = layout.isPadded();
        this.needsAllCells = overwrites;
        if (input.reader().skip(layout.offset()) != layout.offset()) {
            throw new IOException("The file has become shorter");
        }
        this.records = layout.records(input.reader());
        nextRecord();
    }

    @Override
    public @Nullable FileRow next() {
        for (List<String> record = nextRecord(); record != null; record = nextRecord()) {
            record.forEach(cell -> input.requireValid(cell, line));
            if (!record.stream().allMatch(cell -> Cells.stripped(cell).isEmpty())) {
                return row(record);
            }
        }
        return null;
    }

    private @Nullable List<String> nextRecord() {
        try {
            if (!records.hasNext()) {
                return null;
            }
            CsvRecord record = records.next();
            line = layout.line() - 1 + record.getStartingLineNumber();
            return record.getFields();
        } catch (CsvParseException malformed) {
            // The parser counts its lines from the header, so its own message would mislead.
            throw new IllegalArgumentException(
                    "The row after that of line " + line
                            + " has a quote that is not closed or is followed by more text, or over "
                            + FileRow.MAX_CHARS
                            + " characters: put its cell in quotes, and write each quote in it twice",
                    malformed);
        }
    }

    private FileRow row(List<String> record) {
        Optional<String> misfit = misfit(record);
        if (misfit.isPresent()) {
            return FileRow.bad(line, "", misfit.get());
        }
        StringJoiner key = table.keys().isRecord() ? new StringJoiner(",", "{", "}") : new StringJoiner("");
        StringJoiner value =
                table.types().isRecord(table.valueType()) ? new StringJoiner(",", "{", "}") : new StringJoiner("");
        Optional<Long> expiry = Optional.empty();
        for (Map.Entry<Column, Integer> entry : columns.positions().entrySet()) {
            Column column = entry.getKey();
            String cell = entry.getValue() < record.size() ? record.get(entry.getValue()) : "";
            try {
                if (column.part() == Column.Part.EXPIRY) {
                    expiry = Optional.of(cell.isBlank() ? SortedRows.NEVER : cells.expiry(cell));
                } else {
                    add(column, isPadded ? cell.strip() : cell, column.part() == Column.Part.KEY ? key : value);
                }
            } catch (IllegalArgumentException invalid) {
                return FileRow.bad(line, column.path(), String.valueOf(invalid.getMessage()));
            }
        }
        return FileRow.of(line, new Import.Row(key.toString(), value.toString(), expiry));
    }

    private void add(Column column, String cell, StringJoiner object) {
        String json = cells.toJson(column, cell);
        if (json != null) {
            object.add(column.field().isEmpty() ? json : '"' + column.field() + "\":" + json);
        } else if (column.isRequired()) {
            throw new IllegalArgumentException("the cell is empty");
        }
    }

    /** Some programs leave out the empty cells at the end of a row, and others add some. */
    private Optional<String> misfit(List<String> record) {
        int width = layout.header().size();
        boolean lacksCells = record.size() < width
                && columns.positions().entrySet().stream()
                        .anyMatch(entry -> entry.getValue() >= record.size()
                                && (needsAllCells || entry.getKey().isRequired()));
        if (lacksCells || record.stream().skip(width).anyMatch(cell -> !cell.isBlank())) {
            return Optional.of("the row has " + record.size() + " cells, but the header has " + width
                    + (lacksCells ? "" : ": put a cell in quotes if it contains the separator"));
        } else if (columns.unnamed().stream()
                .anyMatch(position ->
                        position < record.size() && !record.get(position).isBlank())) {
            return Optional.of("a cell is in a column without a name: name it, or add --ignore-column ''");
        }
        boolean isHeader = record.size() == width
                && record.subList(1, width).equals(layout.header().subList(1, width))
                && record.get(0).replace("\uFEFF", "").equals(layout.header().get(0));
        return isHeader ? Optional.of("the row repeats the header") : Optional.empty();
    }

    @Override
    public long headerLine() {
        return layout.line();
    }

    @Override
    public String nameOf(String path) {
        return columns.positions().entrySet().stream()
                .filter(entry -> path.startsWith(entry.getKey().path()))
                .max(Comparator.comparing(entry -> entry.getKey().path().length()))
                .map(entry -> layout.header().get(entry.getValue()).strip()
                        + path.substring(entry.getKey().path().length()))
                .orElse(path);
    }
}
