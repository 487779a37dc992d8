package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.tables.internal.json.StoredTypes;
import java.io.IOException;
import java.io.Writer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The values as they are, in the CSV or the text format of PostgreSQL's {@code COPY}. */
final class DatabaseCells implements CellWriter {

    /** It names the same column as {@link Column#EXPIRY}, but does not make an import remove apostrophes. */
    private static final String EXPIRY = "row.expires_at";

    private static final int BUFFER_CHARS = 64 << 10;

    /** Only whole rows are passed on. If the export fails, {@code COPY} would take the start of a row for a row. */
    private final StringBuilder rows = new StringBuilder();

    private final Writer out;
    private final char separator;
    private final ExportOptions options;

    /** The columns whose lists are written as arrays. */
    private final Set<Column> arrays = new HashSet<>();

    DatabaseCells(Writer out, char separator, ExportOptions options) {
        this.out = out;
        this.separator = separator;
        this.options = options;
    }

    @Override
    public List<Column> begin(TableShape table) {
        table.columns().stream()
                .filter(column -> isArray(column.type(), table.types()))
                .forEach(arrays::add);
        options.jsonColumns.forEach(name -> arrays.remove(table.column(name, "--json-column")));
        return table.columns().stream()
                .filter(column -> !column.equals(Column.EXPIRY))
                .toList();
    }

    /** Records and maps are JSON, and so are lists of them. */
    private static boolean isArray(String type, StoredTypes types) {
        return PostgresValues.elementOf(type)
                .filter(element -> !types.isStructured(element) || isArray(element, types))
                .isPresent();
    }

    @Override
    public String header(TableShape table, Column column) {
        return column.equals(Column.EXPIRY) ? EXPIRY : table.headerOf(column);
    }

    @Override
    public @Nullable String cell(Column column, byte @Nullable [] json) {
        if (json == null) {
            return null;
        }
        JsonText value = new JsonText(new String(json, UTF_8));
        return arrays.contains(column) ? array(column.type(), value) : text(column.type(), value);
    }

    private static String text(String type, JsonText value) {
        if (!value.text().startsWith("\"")) {
            return value.text();
        }
        return type.equals("bytes") ? PostgresValues.base64ToBytea(value.string()) : value.string();
    }

    private static String array(String type, JsonText list) {
        String element = PostgresValues.elementOf(type).orElseThrow();
        StringJoiner array = new StringJoiner(",", "{", "}");
        for (JsonText value : list.elements()) {
            array.add(
                    switch (value.text().charAt(0)) {
                        case 'n' -> "NULL";
                        case '[' -> array(element, value);
                        case '"' -> PostgresValues.quotedElement(text(element, value));
                        default -> value.text();
                    });
        }
        return array.toString();
    }

    @Override
    public void write(List<@Nullable String> cells) throws IOException {
        StringJoiner line = new StringJoiner(String.valueOf(separator), "", "\n");
        for (String cell : cells) {
            if (options.format == RowFormat.text) {
                line.add(cell == null ? CopyText.NULL : CopyText.escaped(cell, separator));
            } else {
                line.add(cell == null ? "" : needsQuotes(cell) ? '"' + cell.replace("\"", "\"\"") + '"' : cell);
            }
        }
        if (rows.append(line).length() >= BUFFER_CHARS) {
            flush();
        }
    }

    /** A cell with a backslash needs quotes too, or it might be taken for NULL or for the end of the rows. */
    private boolean needsQuotes(String cell) {
        return cell.isEmpty()
                || cell.chars().anyMatch(next -> next == separator || "\"\r\n\\\uFEFF".indexOf(next) >= 0);
    }

    @Override
    public void flush() throws IOException {
        out.append(rows).flush();
        rows.setLength(0);
    }
}
