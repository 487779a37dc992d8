package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.json.StoredTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A table as its service's schema describes it. The command line has none of the service's classes. */
record TableShape(String name, KeyLayout keys, String valueType, StoredTypes types, List<Column> columns) {

    private static final String TABLE = "table ";
    private static final String ARROW = " -> ";

    static boolean isIn(Map<String, String> schema, String name) {
        return schema.containsKey(TABLE + name);
    }

    /** Throws {@link IllegalArgumentException} if the schema has no such table. */
    static TableShape of(String name, Map<String, String> schema, Set<String> retired) {
        String description = schema.get(TABLE + name);
        if (description == null) {
            throw new IllegalArgumentException("The service has no table '" + name + "', only "
                    + schema.keySet().stream()
                            .filter(element -> element.startsWith(TABLE))
                            .map(element -> element.substring(TABLE.length()))
                            .sorted()
                            .toList());
        }
        KeyLayout keys = KeyLayout.of(description, schema);
        String valueType = description.substring(description.indexOf(ARROW) + ARROW.length());
        StoredTypes types = new StoredTypes(schema, retired);
        return new TableShape(name, keys, valueType, types, columns(keys, valueType, types));
    }

    private static List<Column> columns(KeyLayout keys, String valueType, StoredTypes types) {
        List<Column> columns = new ArrayList<>();
        for (KeyLayout part : keys.isRecord() ? keys.fields() : List.of(keys)) {
            String path = keys.isRecord() ? "key." + part.name() : "key";
            columns.add(new Column(path, Column.Part.KEY, part.name(), part.type(), true));
        }
        if (types.isRecord(valueType)) {
            types.fieldsOf(valueType)
                    .forEach(field -> columns.add(new Column(
                            "value." + field.name(),
                            Column.Part.VALUE,
                            field.name(),
                            field.type(),
                            field.fallback() == null)));
        } else {
            columns.add(new Column("value", Column.Part.VALUE, "", valueType, true));
        }
        columns.add(Column.EXPIRY);
        return List.copyOf(columns);
    }

    /** Whether the column is a field whose default is the empty text. */
    boolean hasEmptyDefault(Column column) {
        return column.part() == Column.Part.VALUE
                && types.fieldsOf(valueType).contains(new StoredTypes.Field(column.field(), column.type(), "\"\""));
    }

    /** A stored value as a handler reads it; empty if its defaults would make it too large to be imported. */
    Optional<byte[]> complete(byte[] value) {
        return types.complete(valueType, value);
    }

    /** What a header calls a column. */
    String headerOf(Column column) {
        String name = Column.plain(column.shortName());
        boolean isShared = columns.stream()
                .anyMatch(other ->
                        !other.equals(column) && Column.plain(other.shortName()).equals(name));
        return isShared ? column.path() : column.shortName();
    }

    /** The columns that a name in a header may mean. */
    List<Column> named(String header) {
        String plain = Column.plain(header);
        List<Predicate<Column>> closestFirst = List.of(
                column -> column.path().equals(header.strip()),
                column -> column.shortName().equals(header.strip()),
                column -> Column.plain(column.path()).equals(plain),
                column -> Column.plain(column.shortName()).equals(plain));
        return closestFirst.stream()
                .map(matches -> columns.stream().filter(matches).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The column that an option names. Throws {@link IllegalArgumentException} unless there is exactly one. */
    Column column(String header, String option) {
        List<Column> found = named(header);
        if (found.size() != 1) {
            throw new IllegalArgumentException(option + " takes names of " + headers() + ", but has '" + header + "'");
        }
        return found.get(0);
    }

    List<String> headers() {
        return columns.stream().map(this::headerOf).toList();
    }
}
