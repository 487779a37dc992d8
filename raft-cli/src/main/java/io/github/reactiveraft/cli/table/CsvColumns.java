package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.protocol.Import;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which cell of a file's rows fills each column of the table. The fields of flat JSON count as cells.
 *
 * @param positions lacks the columns that the file lacks
 * @param unnamed the positions of cells that must be empty, because the header has no name for them
 */
record CsvColumns(Map<Column, Integer> positions, List<Integer> unnamed) {

    /** Reads the cells of one row, and throws {@link IllegalArgumentException}. */
    interface Row {

        /** Null if the field is missing. */
        @Nullable
        String json(Column column, int position);

        /** In milliseconds. */
        long expiry(int position);
    }

    static boolean isKnown(String header, TableShape table, FileOptions options) {
        return !table.named(header).isEmpty() || (!header.isBlank() && isAmong(header, options.columns.values()));
    }

    private static boolean isAmong(String header, Collection<String> names) {
        return names.stream().anyMatch(name -> Column.plain(name).equals(Column.plain(header)));
    }

    /**
     * Throws {@link IllegalArgumentException} if the header does not fit the table.
     *
     * @param needsAll whether the file may not lack a column that has a default
     * @param mayOmit whether the header may lack a column that an option names, as a line of JSON may
     */
    static CsvColumns of(
            List<String> header, TableShape table, FileOptions options, boolean needsAll, boolean mayOmit) {
        Map<Column, Integer> positions = new LinkedHashMap<>();
        options.columns.forEach((name, given) -> {
            Column column = only(name, table);
            if (!mayOmit || isAmong(given, header)) {
                positions.put(column, positionOf(given, header));
            }
        });
        Set<Column> assigned = Set.copyOf(positions.keySet());
        List<Integer> unnamed = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (int position = 0; position < header.size(); position++) {
            String name = header.get(position);
            if (isAmong(name, options.ignoredColumns)) {
                continue;
            }
            boolean isUsed = positions.containsValue(position);
            List<Column> columns = table.named(name).stream()
                    .filter(column -> !assigned.contains(column))
                    .toList();
            if (name.isBlank()) {
                unnamed.add(position);
            } else if (columns.isEmpty() && !isUsed) {
                unknown.add(name.strip());
            } else if (columns.size() > 1) {
                throw new IllegalArgumentException("The column '" + name + "' may be any of " + paths(columns)
                        + ": rename it, or add --column " + columns.get(0).path() + "=" + name);
            } else if (!columns.isEmpty() && positions.put(columns.get(0), position) != null) {
                throw new IllegalArgumentException("The file has the column '" + name + "' twice: remove one");
            }
        }
        requireComplete(positions.keySet(), unknown, table, needsAll);
        return new CsvColumns(positions, unnamed);
    }

    private static void requireComplete(Set<Column> found, List<String> unknown, TableShape table, boolean needsAll) {
        List<Column> missing = table.columns().stream()
                .filter(column -> !found.contains(column) && !column.equals(Column.EXPIRY))
                .toList();
        List<String> required =
                missing.stream().filter(Column::isRequired).map(table::headerOf).toList();
        if (!required.isEmpty()) {
            throw new IllegalArgumentException("The file lacks the columns " + required
                    + ": add them, or name the file's own, as in --column " + required.get(0) + "=HEADER"
                    + (unknown.isEmpty() ? "" : ". These are not used: " + unknown));
        } else if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("The table has no columns " + unknown + ", only " + table.headers()
                    + ": match each with --column NAME=HEADER, or leave it out with --ignore-column HEADER");
        } else if (needsAll && !missing.isEmpty()) {
            throw new IllegalArgumentException(
                    "--overwrite replaces whole rows, so they would lose "
                            + missing.stream().map(table::headerOf).toList()
                            + ": edit an export, which has all columns, or add these with empty cells or null for their defaults");
        }
    }

    private static Column only(String name, TableShape table) {
        List<Column> columns = table.named(name);
        if (columns.size() != 1) {
            throw new IllegalArgumentException(
                    "--column takes one of " + table.headers() + " before the =, but has '" + name + "'");
        }
        return columns.get(0);
    }

    private static int positionOf(String name, List<String> header) {
        int[] found = IntStream.range(0, header.size())
                .filter(position -> isAmong(header.get(position), List.of(name)))
                .toArray();
        if (found.length != 1) {
            throw new IllegalArgumentException("--column takes exactly one of the file's columns " + header
                    + " after the =, but has '" + name + "'");
        }
        return found[0];
    }

    /** The row that the cells give, which may be a bad one. */
    FileRow row(long line, TableShape table, Row cells) {
        StringJoiner key = table.keys().isRecord() ? new StringJoiner(",", "{", "}") : new StringJoiner("");
        StringJoiner value =
                table.types().isRecord(table.valueType()) ? new StringJoiner(",", "{", "}") : new StringJoiner("");
        Optional<Long> expiry = Optional.empty();
        for (Map.Entry<Column, Integer> entry : positions.entrySet()) {
            Column column = entry.getKey();
            try {
                if (column.part() == Column.Part.EXPIRY) {
                    expiry = Optional.of(cells.expiry(entry.getValue()));
                } else {
                    add(column, cells.json(column, entry.getValue()), column.part() == Column.Part.KEY ? key : value);
                }
            } catch (IllegalArgumentException invalid) {
                return FileRow.bad(line, column.path(), String.valueOf(invalid.getMessage()));
            }
        }
        return FileRow.of(line, new Import.Row(key.toString(), value.toString(), expiry));
    }

    private static void add(Column column, @Nullable String json, StringJoiner object) {
        if (json != null) {
            object.add(column.field().isEmpty() ? json : '"' + column.field() + "\":" + json);
        } else if (column.isRequired()) {
            throw new IllegalArgumentException("the cell is empty");
        }
    }

    /** What the header calls a field that the service names by its path. */
    String nameOf(String path, List<String> header) {
        return positions.entrySet().stream()
                .filter(entry -> path.startsWith(entry.getKey().path()))
                .max(Comparator.comparingInt(entry -> entry.getKey().path().length()))
                .map(entry -> header.get(entry.getValue()).strip()
                        + path.substring(entry.getKey().path().length()))
                .orElse(path);
    }

    private static List<String> paths(List<Column> columns) {
        return columns.stream().map(Column::path).toList();
    }
}
