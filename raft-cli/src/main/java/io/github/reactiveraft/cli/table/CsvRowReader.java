package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a file with cells: CSV, or the text format of PostgreSQL's {@code COPY}. */
final class CsvRowReader implements RowReader {

    private final TextInput input;
    private final TableShape table;
    private final CsvLayout layout;
    private final CsvColumns columns;
    private final Cells cells;
    private final Records records;
    private final boolean isOfDatabase;
    private final boolean isPadded;
    private final boolean needsAllCells;

    /** Null if an option has decided the dialect. */
    private final @Nullable DialectCheck check;

    /** Throws {@link IllegalArgumentException} if the header does not fit the table, or the dialect is in doubt. */
    CsvRowReader(TextInput input, TableShape table, FileOptions options, boolean overwrites) throws IOException {
        this.input = input;
        this.table = table;
        String start = input.start();
        this.layout = CsvLayout.find(start, table, options);
        input.requireValid(String.join("", layout.header()), layout.line());
        this.columns = CsvColumns.of(layout.header(), table, options, overwrites, false);
        this.isOfDatabase = options.isOfDatabase();
        boolean isPointUsual = isOfDatabase || Numbers.isPointUsual(layout.separator(), start);
        this.cells = new Cells(table.types(), options, layout.isExported(), isPointUsual);
        this.isPadded = !isOfDatabase && layout.isPadded();
        this.needsAllCells = overwrites || isOfDatabase;
        this.check = isOfDatabase || options.isSpreadsheet ? null : new DialectCheck(layout, columns, table);
        input.skip(layout.offset());
        if (options.format == RowFormat.text) {
            String nullText = Objects.requireNonNullElse(options.nullText, CopyText.NULL);
            this.records = new CopyText(input, layout.line(), layout.separator(), nullText);
        } else {
            Reader unchecked = isOfDatabase ? input.wholeLines() : input.reader();
            Reader text = check == null ? unchecked : input.checkedBy(check, layout.offset());
            String nullText = isOfDatabase ? Objects.requireNonNullElse(options.nullText, "") : null;
            this.records = new CsvRecords(text, layout.line(), layout.separator(), isPadded, nullText);
        }
        if (layout.isInFile()) {
            records.next();
        }
    }

    @Override
    public @Nullable FileRow next() throws IOException {
        for (List<@Nullable String> record = records.next(); record != null; record = records.next()) {
            List<String> texts = Records.texts(record);
            texts.forEach(cell -> input.requireValid(cell, records.line()));
            if (!isBlank(texts)) {
                Optional<String> misfit = misfit(texts);
                return misfit.isPresent() ? FileRow.bad(records.line(), "", misfit.get()) : row(record, texts);
            }
        }
        return null;
    }

    /** Whether a line is no row. In a database's file, only an empty line is, and only if there are several columns. */
    private boolean isBlank(List<String> record) {
        return isOfDatabase
                ? layout.header().size() > 1 && record.equals(List.of(""))
                : record.stream().allMatch(cell -> Cells.stripped(cell).isEmpty());
    }

    private FileRow row(List<@Nullable String> record, List<String> texts) {
        return columns.row(records.line(), table, new CsvColumns.Row() {
            @Override
            public @Nullable String json(Column column, int position) {
                return isOfDatabase
                        ? cells.ofDatabase(column, record.get(position))
                        : cells.toJson(column, text(position));
            }

            @Override
            public long expiry(int position) {
                return text(position).isBlank() ? SortedRows.NEVER : cells.expiry(text(position));
            }

            private String text(int position) {
                String cell = position < texts.size() ? texts.get(position) : "";
                return isPadded ? cell.strip() : cell;
            }
        });
    }

    /** Why a row does not fit the header. Empty cells at its end may be missing or extra, as programs differ there. */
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
        // A database writes its header only in the first line, and a row may have the same texts.
        boolean isHeader = (!isOfDatabase || records.line() == 1)
                && record.size() == width
                && record.subList(1, width).equals(layout.header().subList(1, width))
                && record.get(0).replace("\uFEFF", "").equals(layout.header().get(0));
        return isHeader ? Optional.of("the row repeats the header") : Optional.empty();
    }

    @Override
    public long headerLine() {
        return layout.isInFile() ? layout.line() : 0;
    }

    @Override
    public String nameOf(String path) {
        return columns.nameOf(path, layout.header());
    }

    @Override
    public Optional<String> warning() {
        return check == null || check.lostEmptyTextLine() == 0
                ? Optional.empty()
                : Optional.of(
                        "Cells such as the \"\" in line " + check.lostEmptyTextLine()
                                + " have given optional fields their defaults. If they are empty texts, use --plain; --spreadsheet turns this warning off");
    }
}
