package io.github.reactiveraft.cli.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which cell of a CSV file's rows fills each column of the table.
 *
 * @param positions lacks the columns that the file lacks
 * @param unnamed the positions of cells that must be empty, because the header has no name for them
 */
record CsvColumns(Map<Column, Integer> positions, List<Integer> unnamed) {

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
     */
    static CsvColumns of(List<String> header, TableShape table, FileOptions options, boolean needsAll) {
        Map<Column, Integer> positions = new LinkedHashMap<>();
        options.columns.forEach((name, given) -> positions.put(only(name, table), positionOf(given, header)));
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
            throw new IllegalArgumentException("--overwrite replaces whole rows, so they would lose "
                    + missing.stream().map(table::headerOf).toList()
                    + ": edit an export, which has all columns, or add these with empty cells for their defaults");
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

    private static List<String> paths(List<Column> columns) {
        return columns.stream().map(Column::path).toList();
    }
}
