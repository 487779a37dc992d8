package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON Lines. A line either has the key and the value as {@link JsonLinesWriter} writes them, or is flat: then
 * its fields are like the cells of CSV.
 */
final class JsonLinesReader implements RowReader {

    private static final String EXPIRY = "expiresAt";
    private static final Set<String> FIELDS = Set.of("key", "value", EXPIRY);
    private static final int KEPT_HEADERS = 256;

    private final TextInput input;
    private final Lines lines;
    private final TableShape table;
    private final FileOptions options;
    private final boolean overwrites;
    private final Cells cells;

    /** Recent mappings to columns, by a flat line's field names, which differ if lines leave out nulls. */
    private final Map<List<String>, CsvColumns> columns = new LinkedHashMap<>();

    JsonLinesReader(TextInput input, TableShape table, FileOptions options, boolean overwrites) {
        this.input = input;
        this.lines = new Lines(input.reader());
        this.table = table;
        this.options = options;
        this.overwrites = overwrites;
        this.cells = new Cells(table.types(), options, false, true);
    }

    @Override
    public @Nullable FileRow next() throws IOException {
        for (String text = lines.next(); text != null; text = lines.next()) {
            long line = lines.count();
            if (text.length() > FileRow.MAX_CHARS) {
                return FileRow.bad(line, "", "the line has more than " + FileRow.MAX_CHARS + " characters");
            }
            input.requireValid(text, line);
            // Files that were joined have byte order marks in the middle.
            String json = text.startsWith("\uFEFF") ? text.substring(1) : text;
            if (!json.isBlank()) {
                return row(line, json);
            }
        }
        return null;
    }

    private FileRow row(long line, String json) {
        List<String> names = new ArrayList<>();
        List<JsonText> values = new ArrayList<>();
        try {
            new JsonText(json).forEachField((name, value) -> {
                names.add(name);
                values.add(value);
            });
        } catch (IllegalArgumentException malformed) {
            return FileRow.bad(line, "", "the line is not one JSON object. " + malformed.getMessage());
        }
        return isFlat(names, values) ? flatRow(line, names, values) : nestedRow(line, names, values);
    }

    /** A line with the fields key and value is flat only if it could not be the other form. */
    private boolean isFlat(List<String> names, List<JsonText> values) {
        if (!names.contains("key") || !names.contains("value")) {
            // A line that has only lost its value must not become a row of defaults.
            return !FIELDS.containsAll(names)
                    || !names.contains("key")
                    || (names.contains(EXPIRY) && !table.named(EXPIRY).isEmpty());
        } else if (!table.types().isRecord(table.valueType())) {
            return !FIELDS.containsAll(names);
        }
        return !values.get(names.lastIndexOf("value")).text().startsWith("{")
                || (!FIELDS.containsAll(names) && !table.named("value").isEmpty());
    }

    /** The service checks the key and the value. */
    private FileRow nestedRow(long line, List<String> names, List<JsonText> values) {
        if (!FIELDS.containsAll(names) || !names.contains("value")) {
            return FileRow.bad(
                    line, "", "a line needs the fields key and value, and may have expiresAt, but this has " + names);
        }
        try {
            Optional<Long> expiry = names.contains(EXPIRY)
                    ? Optional.of(expiry(values.get(names.lastIndexOf(EXPIRY))))
                    : Optional.empty();
            String key = values.get(names.lastIndexOf("key")).text();
            return FileRow.of(
                    line,
                    new Import.Row(key, values.get(names.lastIndexOf("value")).text(), expiry));
        } catch (IllegalArgumentException invalid) {
            return FileRow.bad(line, EXPIRY, String.valueOf(invalid.getMessage()));
        }
    }

    private long expiry(JsonText time) {
        return time.text().equals("null") ? SortedRows.NEVER : cells.expiry(time.string());
    }

    private FileRow flatRow(long line, List<String> names, List<JsonText> values) {
        CsvColumns found;
        try {
            found = columnsOf(names);
        } catch (IllegalArgumentException misfit) {
            return FileRow.bad(line, "", String.valueOf(misfit.getMessage()));
        }
        if (!found.unnamed().isEmpty()) {
            return FileRow.bad(line, "", "a field has no name: name it, or add --ignore-column ''");
        }
        return found.row(line, table, new CsvColumns.Row() {
            @Override
            public @Nullable String json(Column column, int position) {
                return cells.ofJson(column, values.get(position));
            }

            @Override
            public long expiry(int position) {
                return JsonLinesReader.this.expiry(values.get(position));
            }
        });
    }

    private CsvColumns columnsOf(List<String> names) {
        if (columns.size() > KEPT_HEADERS) {
            columns.clear();
        }
        return columns.computeIfAbsent(names, header -> CsvColumns.of(header, table, options, overwrites, true));
    }

    @Override
    public String nameOf(String path) {
        return columns.entrySet().stream()
                .map(flat -> flat.getValue().nameOf(path, flat.getKey()))
                .filter(name -> !name.equals(path))
                .findFirst()
                .orElse(path);
    }
}
