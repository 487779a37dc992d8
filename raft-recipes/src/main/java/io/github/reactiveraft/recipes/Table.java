package io.github.reactiveraft.recipes;

import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current rows of one type, and what they count as. The collections that it returns are immutable, and take
 * logarithmic time to make and to count.
 */
final class Table<R extends Row> {

    /** About what a row takes on the heap, without its texts and values. */
    private static final int ROW_BYTES = 256;

    /**
     * A name with fewer rows is summed at each question, because its sum would take more heap than its rows pay for.
     */
    private static final int LEAST_CACHED = 64;

    private SortedRows<RowKey, R> rows = SortedRows.empty(Comparator.<RowKey>naturalOrder(), Row::key, Row::expiresAt);

    private final Map<Long, R> byNumber = new HashMap<>();

    /** Of large names that somebody has asked about. This is a cache, and no part of the state. */
    private final Map<String, Tally> tallies = new HashMap<>();

    private long byteCount;

    /** The rows of one name, and the bytes that they count as. */
    record Tally(long rowCount, long byteCount) {
        static final Tally NONE = new Tally(0, 0);

        Tally plus(long moreRows, long moreBytes) {
            return new Tally(rowCount + moreRows, byteCount + moreBytes);
        }
    }

    Optional<R> get(RowKey key) {
        return Optional.ofNullable(rows.get(key));
    }

    Optional<R> numbered(long number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** The least name that has a row and is not less than this one. */
    Optional<String> firstName(String from) {
        return Optional.ofNullable(byKey().ceilingKey(RowKey.of(from))).map(RowKey::name);
    }

    /** Only the first question about a name reads all its rows. To count them, {@link #named} is enough. */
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

    /** The first row from this key on that has the same name and text. */
    Optional<R> first(RowKey from) {
        return Optional.ofNullable(byKey().ceilingEntry(from))
                .filter(entry -> entry.getKey().name().equals(from.name())
                        && entry.getKey().text().equals(from.text()))
                .map(Map.Entry::getValue);
    }

    /** The rows from this key on that have the same name. */
    Collection<R> named(RowKey from) {
        return between(from, RowKey.of(from.name() + '\0'));
    }

    /** The rows from one key up to, but without, another. */
    Collection<R> between(RowKey from, RowKey to) {
        return byKey().subMap(from, to).values();
    }

    Collection<R> all() {
        return byKey().values();
    }

    NavigableMap<RowKey, R> byKey() {
        return rows.byKey();
    }

    /** The rows whose time has come, and that {@link #expire} has left for a later command. */
    Stream<R> overdue(long now) {
        return rows.byExpiry().stream().takeWhile(row -> row.expiresAt() <= now);
    }

    void put(R row) {
        RowKey key = row.key();
        R old = rows.get(key);
        rows = rows.replace(old, row);
        count(key, 1, bytes(key, row));
        forget(key, old);
        if (row.number() != 0) {
            byNumber.put(row.number(), row);
        }
    }

    Optional<R> remove(RowKey key) {
        R old = rows.get(key);
        if (old != null) {
            rows = rows.replace(old, null);
            forget(key, old);
        }
        return Optional.ofNullable(old);
    }

    private void forget(RowKey key, @Nullable R row) {
        if (row != null) {
            count(key, -1, -bytes(key, row));
            byNumber.remove(row.number());
        }
    }

    private void count(RowKey key, long moreRows, long moreBytes) {
        byteCount += moreBytes;
        tallies.computeIfPresent(
                key.name(),
                (name, tally) -> tally.rowCount() + moreRows < LEAST_CACHED ? null : tally.plus(moreRows, moreBytes));
    }

    static long bytes(RowKey key, Row row) {
        return ROW_BYTES + 2L * (key.name().length() + key.text().length()) + row.valueBytes();
    }

    long byteCount() {
        return byteCount;
    }

    long nextExpiry() {
        return rows.nextExpiry();
    }

    /** Removes up to so many rows whose time has come, the oldest first. */
    void expire(RecipeState store, int most) {
        for (int count = 0; count < most && nextExpiry() <= store.now(); count++) {
            R row = rows.byExpiry().first();
            remove(row.key());
            row.expired(store);
        }
    }
}
