package io.github.reactiveraft.benchmarks.results;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes and reads records, one line of JSON each. */
public final class JsonLines {

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private JsonLines() {}

    /** One record. */
    public static String line(Record value) {
        return JSON.writeValueAsString(value);
    }

    /** A record as text: a name and a value on each line, without nulls, and an empty line at the end. */
    public static String block(Record value) {
        StringBuilder lines = new StringBuilder();
        add(lines, JSON.valueToTree(value));
        return lines.toString();
    }

    private static void add(StringBuilder lines, JsonNode record) {
        record.propertyStream().filter(each -> !each.getValue().isNull()).forEach(each -> {
            if (each.getValue().isObject()) {
                add(lines, each.getValue());
            } else {
                String text = each.getValue().isString()
                        ? each.getValue().stringValue()
                        : each.getValue().toString();
                lines.append(String.format(Locale.ROOT, "%-22s %s%n", each.getKey(), text));
            }
        });
    }

    /** Adds a record to a file. */
    public static void append(Path file, Record value) {
        try {
            Files.writeString(file, line(value) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    /** All records of a file; none if there is no file. */
    public static <T extends Record> List<T> read(Path file, Class<T> type) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> !line.isBlank())
                    .map(line -> JSON.readValue(line, type))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
