package io.github.reactiveraft.recipes;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rows of one type, by key and by expiry. Each change takes logarithmic time. */
final class Table<R extends Row> {

    /** About what a row takes on the heap, without its texts and values. */
    private static final int ROW_BYTES = 256;

    /**
     * A name with fewer rows is counted at each question, because its tally would take more heap than its rows pay for.
     */
    private static final int LEAST_TALLIED = 64;

    private static final Comparator<Row> BY_EXPIRY =
            Comparator.comparingLong(Row::expiresAt).thenComparing(Row::key);

    private final NavigableMap<RowKey, R> rows = new TreeMap<>();
    private final NavigableSet<R> expiring = new TreeSet<>(BY_EXPIRY);
    private final Map<Long, R> byNumber = new TreeMap<>();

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
        return Optional.ofNullable(rows.ceilingKey(RowKey.of(from))).map(RowKey::name);
    }

    /** Only the first question about a name reads all its rows. */
    Tally tally(String name) {
        Tally tally = tallies.get(name);
        if (tally == null) {
            tally = Tally.NONE;
            for (R row : named(RowKey.of(name))) {
                tally = tally.plus(1, bytes(row.key(), row));
            }
            if (tally.rowCount() >= LEAST_TALLIED) {
                tallies.put(name, tally);
            }
        }
        return tally;
    }

    /** The first row from this key on that has the same name and text. */
    Optional<R> first(RowKey from) {
        return Optional.ofNullable(rows.ceilingEntry(from))
                .filter(entry -> entry.getKey().name().equals(from.name())
                        && entry.getKey().text().equals(from.text()))
                .map(Map.Entry::getValue);
    }

    /** A view of the rows from this key on that have the same name. */
    Collection<R> named(RowKey from) {
        return between(from, RowKey.of(from.name() + '\0'));
    }

    /** A view of the rows from one key up to, but without, another. */
    Collection<R> between(RowKey from, RowKey to) {
        return rows.subMap(from, to).values();
    }

    /** A view of all rows. */
    Collection<R> all() {
        return rows.values();
    }

    void put(R row) {
        RowKey key = row.key();
        count(key, 1, bytes(key, row));
        forget(key, rows.put(key, row));
        if (row.number() != 0) {
            byNumber.put(row.number(), row);
        }
        if (row.expiresAt() != Row.NEVER) {
            expiring.add(row);
        }
    }

    Optional<R> remove(RowKey key) {
        R row = rows.remove(key);
        forget(key, row);
        return Optional.ofNullable(row);
    }

    private void forget(RowKey key, @Nullable R row) {
        if (row != null) {
            count(key, -1, -bytes(key, row));
            expiring.remove(row);
            byNumber.remove(row.number());
        }
    }

    private void count(RowKey key, long moreRows, long moreBytes) {
        byteCount += moreBytes;
        tallies.computeIfPresent(
                key.name(),
                (name, tally) -> tally.rowCount() + moreRows < LEAST_TALLIED ? null : tally.plus(moreRows, moreBytes));
    }

    static long bytes(RowKey key, Row row) {
        return ROW_BYTES + 2L * (key.name().length() + key.text().length()) + row.valueBytes();
    }

    long byteCount() {
        return byteCount;
    }

    long nextExpiry() {
        return expiring.isEmpty() ? Row.NEVER : expiring.first().expiresAt();
    }

    /** Removes up to so many rows whose time has come, the oldest first. */
    void expire(RecipeState store, int most) {
        for (int count = 0; count < most && nextExpiry() <= store.now(); count++) {
            R row = expiring.first();
            remove(row.key());
            row.expired(store);
        }
    }
}
