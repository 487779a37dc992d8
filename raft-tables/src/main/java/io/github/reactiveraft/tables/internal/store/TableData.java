package io.github.reactiveraft.tables.internal.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The rows of a service's table with its indexes, its size and its digest. It is immutable. Indexes are no part of the
 * replicated state: each member builds those of its own release, so a new one works at once.
 */
public record TableData(
        SortedRows<byte[], StoredRow> rows, List<TreePMap<byte[], StoredRow>> indexes, long byteCount, long digest) {

    public static TableData empty(int indexCount) {
        return new TableData(
                SortedRows.empty(KeyRange.ORDER, StoredRow::key, StoredRow::expiresAt),
                Collections.nCopies(indexCount, TreePMap.empty(KeyRange.ORDER)),
                0,
                0);
    }

    public TableData with(StoredRow row) {
        return replace(rows.get(row.key()), row);
    }

    /** See {@link SortedRows#replace}. */
    public TableData replace(@Nullable StoredRow old, @Nullable StoredRow next) {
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
        return new TableData(
                rows.replace(old, next),
                changed,
                byteCount - (old == null ? 0 : old.byteCount()) + (next == null ? 0 : next.byteCount()),
                digest - (old == null ? 0 : old.hash()) + (next == null ? 0 : next.hash()));
    }
}
