package io.github.reactiveraft.recipes;

import io.github.reactiveraft.tables.internal.store.SortedRows;

/** A piece of the replicated state: an immutable record that is listed in {@link Schema}. Each type has a table. */
interface Row {

    long NEVER = SortedRows.NEVER;

    RowKey key();

    /** A second key, which is unique in its table, for {@link Table#numbered}; 0 for none. */
    default long number() {
        return 0;
    }

    /** The size of what it holds beside its key, if that varies. */
    default int valueBytes() {
        return 0;
    }

    /** The log's time, in milliseconds, at which the store removes this row. */
    default long expiresAt() {
        return NEVER;
    }

    /** Called after the store has removed this row because of its time. */
    default void expired(RecipeState store) {}
}
