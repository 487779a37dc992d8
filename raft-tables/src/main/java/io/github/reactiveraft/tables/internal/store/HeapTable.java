package io.github.reactiveraft.tables.internal.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table on the heap, in persistent trees. */
public record HeapTable(
        SortedRows<byte[], StoredRow> rows,
        List<WideTree<byte[], StoredRow>> indexes,
        long byteCount,
        long heapBytes,
        long digest)
        implements TableData {

    public static HeapTable empty(int indexCount) {
        return new HeapTable(
                SortedRows.empty(SortOrder.BYTES, StoredRow::key, StoredRow::expiresAt),
                Collections.nCopies(indexCount, WideTree.empty(SortOrder.BYTES)),
                0,
                0,
                0);
    }

    @Override
    public @Nullable StoredRow get(byte[] key) {
        return rows.byKey().get(key);
    }

    @Override
    public Slot find(byte[] key) {
        return new TreeSlot(this, rows.byKey().find(key));
    }

    private record TreeSlot(HeapTable table, WideTree.Slot<byte[], StoredRow> slot) implements Slot {
        @Override
        public @Nullable StoredRow row() {
            return slot.value();
        }

        @Override
        public TableData replace(@Nullable StoredRow next) {
            return table.replaceAt(slot, next);
        }
    }

    @Override
    public Collection<StoredRow> select(int index, KeyRange range, boolean isDescending) {
        WideTree<byte[], StoredRow> tree = index == BY_KEY ? rows.byKey() : indexes.get(index);
        return tree.values(range.from(), range.before().orElse(null), isDescending);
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
        StoredRow any = next == null ? old : next;
        return any == null ? this : replaceAt(rows.byKey().find(any.key()), next);
    }

    private HeapTable replaceAt(WideTree.Slot<byte[], StoredRow> slot, @Nullable StoredRow next) {
        StoredRow old = slot.value();
        List<WideTree<byte[], StoredRow>> changed = indexes.isEmpty() ? indexes : new ArrayList<>(indexes);
        for (int i = 0; i < changed.size(); i++) {
            WideTree<byte[], StoredRow> index = changed.get(i);
            if (old != null && (next == null || !Arrays.equals(old.indexKeys()[i], next.indexKeys()[i]))) {
                index = index.without(old.indexKeys()[i]);
            }
            if (next != null && next.indexKeys()[i].length > 0) {
                index = index.with(next.indexKeys()[i], next);
            }
            changed.set(i, index);
        }
        return new HeapTable(
                rows.replace(slot, next),
                changed,
                byteCount - (old == null ? 0 : old.byteCount()) + (next == null ? 0 : next.byteCount()),
                heapBytes - (old == null ? 0 : old.heapBytes()) + (next == null ? 0 : next.heapBytes()),
                digest - (old == null ? 0 : old.hash()) + (next == null ? 0 : next.hash()));
    }
}
