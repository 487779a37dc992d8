package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.session.LibraryFeature;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The current rows of one type, and what they count as. The collections that it returns do not change before the next
 * commit.
 */
abstract sealed class Table<R extends Row> permits HeapRows, DiskRows {

    /** About what a row takes on the heap, without its texts and values. */
    static final int ROW_BYTES = 256;

    /** Of the values in one table that one command lets expire, from command version 3 on. */
    private static final long MOST_EXPIRED_BYTES = 16 << 20;

    /** The rows of one name, and the bytes that they count as. */
    record Tally(long rowCount, long byteCount) {
        static final Tally NONE = new Tally(0, 0);

        Tally plus(long moreRows, long moreBytes) {
            return new Tally(rowCount + moreRows, byteCount + moreBytes);
        }
    }

    abstract Optional<R> get(RowKey key);

    abstract Optional<R> numbered(long number);

    /** It may read all rows of the name, but only once. To count them, {@link #named} is enough. */
    abstract Tally tally(String name);

    /** The rows from one key up to, but without, another. */
    abstract Collection<R> between(RowKey from, RowKey to);

    /** The rows from this key on. */
    abstract Collection<R> from(RowKey key);

    abstract Collection<R> all();

    /** The rows that expire, the earliest first. */
    abstract Collection<R> byExpiry();

    abstract long nextExpiry();

    abstract long byteCount();

    /** The sum of the hashes of all rows as they are stored on disk. */
    abstract long digest();

    abstract void put(R row);

    abstract Optional<R> remove(RowKey key);

    /** The present rows, for a snapshot. */
    abstract StoreWriter.Rest capture();

    /** The least name that has a row and is not less than this one. */
    Optional<String> firstName(String from) {
        return from(RowKey.of(from)).stream().findFirst().map(row -> row.key().name());
    }

    /** The first row from this key on that has the same name and text. */
    Optional<R> first(RowKey from) {
        return between(from, RowKey.of(from.name(), from.text() + '\0')).stream()
                .findFirst();
    }

    /** The rows from this key on that have the same name. */
    Collection<R> named(RowKey from) {
        return between(from, RowKey.of(from.name() + '\0'));
    }

    /** The rows whose time has come, and that {@link #expire} has left for a later command. */
    Stream<R> overdue(long now) {
        return byExpiry().stream().takeWhile(row -> row.expiresAt() <= now);
    }

    static long bytes(RowKey key, Row row) {
        return ROW_BYTES + 2L * (key.name().length() + key.text().length()) + row.valueBytes();
    }

    /** Removes up to so many rows whose time has come, the oldest first. */
    void expire(RecipeState store, int most) {
        long bytesLeft =
                store.version() < LibraryFeature.EXPIRY_IN_STEPS.version() ? Long.MAX_VALUE : MOST_EXPIRED_BYTES;
        for (int count = 0; count < most && bytesLeft > 0 && nextExpiry() <= store.now(); count++) {
            R row = byExpiry().iterator().next();
            bytesLeft -= row.valueBytes();
            remove(row.key());
            row.expired(store);
            // A thousand large items that become due together must not wait on the heap.
            store.commit();
        }
    }
}
