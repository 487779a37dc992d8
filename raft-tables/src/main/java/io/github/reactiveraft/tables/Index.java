package io.github.reactiveraft.tables;

import java.util.List;
import java.util.Objects;

/**
 * A secondary index, from {@link Table#index}. A {@link Range} over it selects rows by the values of the indexed
 * fields. Rows with equal fields are in the order of their keys.
 *
 * @param <K> the keys of the table
 * @param <V> its values
 */
public final class Index<K, V> implements RowSource<K, V> {

    private final Table<K, V> table;
    private final List<String> fields;
    private final boolean isUnique;

    Index(Table<K, V> table, List<String> fields, boolean isUnique) {
        if (fields.isEmpty()) {
            throw new IllegalArgumentException("An index of the table " + table.name() + " needs at least one field");
        }
        this.table = table;
        this.fields = fields;
        this.isUnique = isUnique;
    }

    /** The table whose rows this index sorts. */
    public Table<K, V> table() {
        return table;
    }

    /** The names of the indexed fields, in the order in which they are compared. */
    public List<String> fields() {
        return fields;
    }

    /** Whether this index refuses duplicates; see {@link Table#uniqueIndex}. */
    public boolean isUnique() {
        return isUnique;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Index<?, ?> index
                && table.equals(index.table)
                && fields.equals(index.fields)
                && isUnique == index.isUnique;
    }

    @Override
    public int hashCode() {
        return Objects.hash(table, fields);
    }

    @Override
    public String toString() {
        return table.name() + "(" + String.join(",", fields) + ")";
    }
}
