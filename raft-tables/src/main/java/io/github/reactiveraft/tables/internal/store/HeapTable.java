package io.github.reactiveraft.tables.internal.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** A table on the heap, in persistent collections. */
public record HeapTable(
        SortedRows<byte[], StoredRow> rows,
        List<TreePMap<byte[], StoredRow>> indexes,
        long byteCount,
        long heapBytes,
        long digest)
        implements TableData {

    public static HeapTable empty(int indexCount) {
        return new HeapTable(
                SortedRows.empty(KeyRange.ORDER, StoredRow::key, StoredRow::expiresAt),
                Collections.nCopies(indexCount, TreePMap.empty(KeyRange.ORDER)),
                0,
                0,
                0);
    }

    @Override
    public @Nullable StoredRow get(byte[] key) {
        return rows.get(key);
    }

    @Override
    public Collection<StoredRow> select(int index, KeyRange range, boolean isDescending) {
        NavigableMap<byte[], StoredRow> part = range.of(index == BY_KEY ? rows.byKey() : indexes.get(index));
        return (isDescending ? part.descendingMap() : part).values();
    }

    @Override
    public Collection<StoredRow> byExpiry() {
        return rows.byExpiry();
    }

    @Override
    public long nextExpiry() {
        return rows.nextExpiry();
    }

    @Override
    public long size() {
        return rows.byKey().size();
    }

    @Override
    public TableData committed() {
        return this;
    }

    @Override
    public TableData cleared() {
        return empty(indexes.size());
    }

    @Override
    public HeapTable replace(@Nullable StoredRow old, @Nullable StoredRow next) {
        List<TreePMap<byte[], StoredRow>> changed = indexes.isEmpty() ? indexes : new ArrayList<>(indexes);
        for (int i = 0; i < changed.size(); i++) {
            TreePMap<byte[], StoredRow> index = changed.get(i);
            if (old != null && (next == null || !Arrays.equals(old.indexKeys()[i], next.indexKeys()[i]))) {
                index = index.minus(old.indexKeys()[i]);
            }
            if (next != null && next.indexKeys()[i].length > 0) {
                index = index.plus(next.indexKeys()[i], next);
            }
            changed.set(i, index);
        }
        return new HeapTable(
                rows.replace(old, next),
                changed,
                byteCount - (old == null ? 0 : old.byteCount()) + (next == null ? 0 : next.byteCount()),
                heapBytes - (old == null ? 0 : old.heapBytes()) + (next == null ? 0 : next.heapBytes()),
                digest - (old == null ? 0 : old.hash()) + (next == null ? 0 : next.hash()));
    }
}
