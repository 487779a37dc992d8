package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a snapshot that an export of a small range needs. It is on the wire, so fields can only be added.
 *
 * @param owner the shard that has all rows of the range; empty if any may have some
 * @param header empty if the range has too many rows for one answer
 */
@SuppressWarnings("ArrayRecordComponent") // It is only encoded and decoded.
public record RowExcerpt(Optional<Integer> owner, Optional<StateHeader> header, List<Entry> rows) {

    /** A row as it is stored. */
    public record Entry(byte[] key, byte[] value, long expiresAt) {}

    static RowExcerpt of(StateHeader header, Iterable<StoredRow> range, int limit, Optional<Integer> owner) {
        List<Entry> rows = new ArrayList<>();
        long byteCount = 0;
        for (StoredRow row : range) {
            if (rows.size() == limit || byteCount >= StateView.PAGE_BYTES) {
                return new RowExcerpt(owner, Optional.empty(), List.of());
            }
            rows.add(new Entry(row.key(), row.value(), row.expiresAt()));
            byteCount += row.byteCount();
        }
        return new RowExcerpt(owner, Optional.of(header), rows);
    }
}
