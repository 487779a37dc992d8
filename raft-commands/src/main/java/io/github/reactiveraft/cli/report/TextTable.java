package io.github.reactiveraft.cli.report;

import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rows of text whose columns line up. */
public final class TextTable {

    private final List<List<String>> rows = new ArrayList<>();

    /** A table without headers. */
    public TextTable() {}

    public TextTable(String... heads) {
        rows.add(List.of(heads));
    }

    /** Adds a row with a cell for each column; null is shown as a dash. */
    public void add(@Nullable Object... cells) {
        rows.add(Arrays.stream(cells)
                .map(cell -> PrintableText.of(Objects.toString(cell, "-")))
                .toList());
    }

    @Override
    public String toString() {
        if (rows.isEmpty()) {
            return "";
        }
        String format = IntStream.range(0, rows.get(0).size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> width == 0 ? "%s" : "%-" + width + "s")
                .collect(Collectors.joining("  "));
        return rows.stream()
                .map(row -> String.format(Locale.ROOT, format, row.toArray()).stripTrailing())
                .collect(Collectors.joining(System.lineSeparator()));
    }
}
