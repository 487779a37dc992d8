package io.github.reactiveraft.tables.internal.store;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table with its indexes, its size and its digest. It is immutable, and so are its collections. Indexes
 * are no part of the replicated state: each member builds those of its own release, so a new one works at once.
 */
public sealed interface TableData permits HeapTable, DiskTable {

    /** In place of the position of an index: the order of the keys. */
    int BY_KEY = -1;

    /** The place of one key in one version of a table. */
    interface Slot {

        /** Null if the key has no row. */
        @Nullable
        StoredRow row();

        /** Returns the table with another row under this key, or, for null, without a row there. */
        TableData replace(@Nullable StoredRow next);
    }

    @Nullable
    StoredRow get(byte[] key);

    /** Looks a key up once, for reading its row and then changing it. */
    Slot find(byte[] key);

    /** The rows whose keys in an index are within a range. They are read only as they are needed. */
    Collection<StoredRow> select(int index, KeyRange range, boolean isDescending);

    default Collection<StoredRow> select(KeyRange range) {
        return select(BY_KEY, range, false);
    }

    /** The rows that expire: the earliest first, and among equals by key. */
    Collection<StoredRow> byExpiry();

    /** The earliest expiry of any row, or {@link SortedRows#NEVER}. */
    long nextExpiry();

    long size();

    long byteCount();

    /** About what the rows and their indexes take on the heap, or would take there. */
    long heapBytes();

    long digest();

    /**
     * Adds, replaces or removes the row of one key.
     *
     * @param old what {@link #get} returns for that key
     * @param next null to remove the row
     */
    TableData replace(@Nullable StoredRow old, @Nullable StoredRow next);

    default TableData with(StoredRow row) {
        return find(row.key()).replace(row);
    }

    /**
     * The same rows, as the present state. No other version of the table may be read afterwards, except on the heap.
     */
    TableData committed();

    /** Removes all rows, and commits that. */
    TableData cleared();
}
