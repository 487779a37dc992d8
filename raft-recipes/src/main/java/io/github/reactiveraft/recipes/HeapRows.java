package io.github.reactiveraft.recipes;

import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.WideTree;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A table on the heap. Its collections are immutable, and take logarithmic time to make and to count. */
final class HeapRows<R extends Row> extends Table<R> {

    /**
     * A name with fewer rows is summed at each question, because its sum would take more heap than its rows pay for.
     */
    private static final int LEAST_CACHED = 64;

    private SortedRows<RowKey, R> rows = SortedRows.empty(RowKey::compareTo, Row::key, Row::expiresAt);

    private final Map<Long, R> byNumber = new HashMap<>();

    /** Of large names that somebody has asked about. This is a cache, and no part of the state. */
    private final Map<String, Tally> tallies = new HashMap<>();

    private long byteCount;
    private long digest;

    @Override
    Optional<R> get(RowKey key) {
        return Optional.ofNullable(byKey().get(key));
    }

    @Override
    Optional<R> numbered(long number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    @Override
    Tally tally(String name) {
        Tally tally = tallies.get(name);
        if (tally == null) {
            tally = Tally.NONE;
            for (R row : named(RowKey.of(name))) {
                tally = tally.plus(1, bytes(row.key(), row));
            }
            if (tally.rowCount() >= LEAST_CACHED) {
                tallies.put(name, tally);
            }
        }
        return tally;
    }

    @Override
    Optional<R> first(RowKey from) {
        Iterator<R> rest = from(from).iterator();
        R row = rest.hasNext() ? rest.next() : null;
        return Optional.ofNullable(row).filter(first -> {
            RowKey key = first.key();
            return key.name().equals(from.name()) && key.text().equals(from.text());
        });
    }

    @Override
    Collection<R> from(RowKey key) {
        return byKey().values(key, null, false);
    }

    @Override
    Collection<R> between(RowKey from, RowKey to) {
        return byKey().values(from, to, false);
    }

    @Override
    Collection<R> all() {
        return byKey().values();
    }

    private WideTree<RowKey, R> byKey() {
        return rows.byKey();
    }

    @Override
    Collection<R> byExpiry() {
        return rows.byExpiry();
    }

    @Override
    StoreWriter.Rest capture() {
        return new Captured(byKey(), all());
    }

    private record Captured(WideTree<RowKey, ? extends Row> byKey, Collection<? extends Row> rows)
            implements StoreWriter.Rest {
        @Override
        public StoreWriter.Rest from(RowKey key) {
            return new Captured(byKey, byKey.values(key, null, false));
        }
    }

    @Override
    void put(R row) {
        RowKey key = row.key();
        WideTree.Slot<RowKey, R> slot = byKey().find(key);
        R old = slot.value();
        rows = rows.replace(slot, row);
        count(key, 1, bytes(key, row));
        digest += hash(key, row);
        forget(key, old);
        if (row.number() != 0) {
            byNumber.put(row.number(), row);
        }
    }

    @Override
    Optional<R> remove(RowKey key) {
        WideTree.Slot<RowKey, R> slot = byKey().find(key);
        R old = slot.value();
        if (old != null) {
            rows = rows.replace(slot, null);
            forget(key, old);
        }
        return Optional.ofNullable(old);
    }

    private void forget(RowKey key, @Nullable R row) {
        if (row != null) {
            count(key, -1, -bytes(key, row));
            digest -= hash(key, row);
            byNumber.remove(row.number());
        }
    }

    private void count(RowKey key, long moreRows, long moreBytes) {
        byteCount += moreBytes;
        tallies.computeIfPresent(
                key.name(),
                (name, tally) -> tally.rowCount() + moreRows < LEAST_CACHED ? null : tally.plus(moreRows, moreBytes));
    }

    @Override
    long byteCount() {
        return byteCount;
    }

    private static long hash(RowKey key, Row row) {
        return DiskRows.encode(key.toBytes(), row).hash();
    }

    @Override
    long digest() {
        return digest;
    }

    @Override
    long nextExpiry() {
        return rows.nextExpiry();
    }
}
