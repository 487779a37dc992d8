package io.github.reactiveraft.tables;

import java.util.List;
import java.util.Objects;

/**
 * The name and the types of a sorted map in the replicated state. It holds no rows itself, so keep it in a constant
 * that handlers and clients share.
 *
 * @param <K> keys: strings, numbers, enums, UUIDs or times, or records of these, which sort by their fields in order
 * @param <V> values, usually records
 */
public final class Table<K, V> implements RowSource<K, V> {

    private final String name;
    private final Class<K> keyType;
    private final Class<V> valueType;

    private Table(String name, Class<K> keyType, Class<V> valueType) {
        this.name = Objects.requireNonNull(name, "name");
        this.keyType = Objects.requireNonNull(keyType, "keyType");
        this.valueType = Objects.requireNonNull(valueType, "valueType");
    }

    /**
     * Defines a table; add it to a service with {@link ServiceBuilder#table}. The name is stored with the rows. The
     * name and the types are checked when the service is built.
     */
    public static <K, V> Table<K, V> of(String name, Class<K> keyType, Class<V> valueType) {
        return new Table<>(name, keyType, valueType);
    }

    /**
     * Defines a secondary index that sorts the rows by these fields of the value or of the key. A row in which one of
     * them is null or empty is not in the index. The index exists only if you pass it to {@link ServiceBuilder#table}.
     */
    public Index<K, V> index(String... fields) {
        return new Index<>(this, List.of(fields), false);
    }

    /**
     * Defines an {@link #index} that is unique: a put is refused with {@link Refusal.Duplicate} if another row has the
     * same values in these fields.
     */
    public Index<K, V> uniqueIndex(String... fields) {
        return new Index<>(this, List.of(fields), true);
    }

    /** The name under which the rows are stored. */
    public String name() {
        return name;
    }

    /** The type of the table's keys. */
    public Class<K> keyType() {
        return keyType;
    }

    /** The type of the table's values. */
    public Class<V> valueType() {
        return valueType;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Table<?, ?> table
                && name.equals(table.name)
                && keyType == table.keyType
                && valueType == table.valueType;
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name + "<" + keyType.getSimpleName() + ", " + valueType.getSimpleName() + ">";
    }
}
