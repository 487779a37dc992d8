package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.KeyParts;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.RawJson;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A table with its types and indexes.
 *
 * @param element what must be in the schema for its rows to be kept
 * @param topic of its changes; null for the framework's own tables, which nobody follows
 * @param indexes in the order of their names
 */
public record TableDefinition(
        Table<?, ?> table,
        String element,
        @Nullable String topic,
        KeyType keys,
        JsonType values,
        List<IndexDefinition> indexes) {

    public static final int MAX_KEY_BYTES = 4 << 10;
    public static final int MAX_VALUE_BYTES = 1 << 20;

    private static final byte[][] NO_INDEX_KEYS = new byte[0][];

    /** An index, with a name such as {@code seats(customer)}. */
    public record IndexDefinition(String name, KeyParts parts, boolean isUnique) {

        public String element() {
            return "unique " + name;
        }
    }

    static TableDefinition of(Table<?, ?> table, String element, @Nullable String topic) {
        return new TableDefinition(
                table,
                element,
                topic,
                new KeyType(TypeMapper.of(table.keyType())),
                TypeMapper.of(table.valueType()),
                List.of());
    }

    TableDefinition with(Index<?, ?> index) {
        return with(define(index));
    }

    /** With an index that only the schema describes, by its name. */
    TableDefinition withIndex(String index, boolean isUnique, Map<String, String> schema) {
        List<String> fields = List.of(
                index.substring(index.indexOf('(') + 1, index.length() - 1).split(",", -1));
        return with(new IndexDefinition(index, KeyParts.ofSchema(fields, keys.json(), values, schema), isUnique));
    }

    private TableDefinition with(IndexDefinition added) {
        SortedMap<String, IndexDefinition> all = new TreeMap<>(Map.of(added.name(), added));
        indexes.forEach(each -> all.merge(each.name(), each, (one, other) -> one.isUnique() ? one : other));
        return new TableDefinition(table, element, topic, keys, values, List.copyOf(all.values()));
    }

    /** The place of an index in {@link #indexes}. */
    int positionOf(Index<?, ?> index) {
        return indexes.stream()
                .map(IndexDefinition::name)
                .toList()
                .indexOf(define(index).name());
    }

    private IndexDefinition define(Index<?, ?> index) {
        KeyParts parts = KeyParts.ofFields(index.fields(), keys.json(), values);
        return new IndexDefinition(name() + "(" + parts.names() + ")", parts, index.isUnique());
    }

    public String name() {
        return table.name();
    }

    /** A row of a table that this release does not know. */
    public static StoredRow opaqueRow(byte[] key, byte[] value, long expiresAt) {
        return new StoredRow(key, value, expiresAt, NO_INDEX_KEYS);
    }

    /** A row that any release has written, with the index keys of this one. */
    public StoredRow row(byte[] key, byte[] value, long expiresAt) {
        return new StoredRow(
                key, value, expiresAt, indexes.isEmpty() ? NO_INDEX_KEYS : indexKeys(key, value, readable(key, value)));
    }

    /** A row that is known to be readable, which would be too late to learn later. */
    public StoredRow checkedRow(byte[] key, byte[] value, long expiresAt) {
        if (indexes.isEmpty() && values.isAlwaysReadable()) {
            return opaqueRow(key, value, expiresAt);
        }
        Object decoded = values.decode(value);
        return new StoredRow(
                key,
                value,
                expiresAt,
                indexes.isEmpty() ? NO_INDEX_KEYS : indexKeys(key, value, new Row<>(keys.decode(key), decoded)));
    }

    /** Null if the row has a later release's constant, or a constructor throws. That must not stop a member. */
    private @Nullable Row<?, ?> readable(byte[] key, byte[] value) {
        try {
            return new Row<>(keys.decode(key), values.decode(value));
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError failsOnlyItsReaders) {
            return null;
        }
    }

    /** Differs between two lists of indexes if their keys do. It is saved with a table on disk. */
    public String describeIndexes() {
        return indexes.stream().map(index -> index.parts().toString()).collect(Collectors.joining());
    }

    @SuppressWarnings("unchecked") // Callers have found this definition by a Table<K, V>.
    public <K, V> Row<K, V> decode(StoredRow row, Scope scope) {
        return new Row<>((K) keys.decode(row.key()), (V) values.decode(row.value(), scope));
    }

    /** An index finds a row by the fields that a handler reads, which a constructor may have normalized. */
    private byte[][] indexKeys(byte[] keyBytes, byte[] json, @Nullable Row<?, ?> read) {
        byte[][] indexKeys = new byte[indexes.size()][];
        for (int i = 0; i < indexKeys.length; i++) {
            KeyParts parts = indexes.get(i).parts();
            byte[] fields = read != null && parts.isKnown()
                    ? parts.ofObjects(read.key(), read.value())
                    : parts.ofJson(() -> keys.toJson(keyBytes), RawJson.fields(json));
            indexKeys[i] = fields == null ? new byte[0] : Json.concat(fields, keyBytes);
        }
        return indexKeys;
    }

    /** Throws {@link IllegalArgumentException} if a row is too large to be stored. */
    public void requireStorable(StoredRow row) {
        if (row.key().length > MAX_KEY_BYTES || row.valueLength() > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "A row of the table " + name() + " has a key of " + row.key().length + " bytes and a value of "
                            + row.valueLength() + ", but the limits are " + MAX_KEY_BYTES + " and " + MAX_VALUE_BYTES);
        }
    }
}
