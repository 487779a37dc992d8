package io.github.reactiveraft.tables.internal.store;

import java.util.Comparator;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The rows of one table, sorted by key and by expiry. It is immutable: a change takes logarithmic time and returns a
 * new instance that shares most of its memory with this one. So a snapshot or a rollback needs only a reference.
 *
 * @param <K> keys
 * @param <R> rows, which must be immutable
 */
public final class SortedRows<K, R> {

    /** The expiry of a row that stays. */
    public static final long NEVER = Long.MAX_VALUE;

    private final Function<R, K> keyOf;
    private final ToLongFunction<R> expiryOf;
    private final TreePMap<K, R> byKey;
    private final TreePSet<R> byExpiry;

    private SortedRows(Function<R, K> keyOf, ToLongFunction<R> expiryOf, TreePMap<K, R> byKey, TreePSet<R> byExpiry) {
        this.keyOf = keyOf;
        this.expiryOf = expiryOf;
        this.byKey = byKey;
        this.byExpiry = byExpiry;
    }

    /** A table without rows. The expiry of a row is in milliseconds of log time, or {@link #NEVER}. */
    public static <K, R> SortedRows<K, R> empty(Comparator<K> order, Function<R, K> keyOf, ToLongFunction<R> expiryOf) {
        Comparator<R> byExpiry = Comparator.comparingLong(expiryOf).thenComparing(keyOf, order);
        return new SortedRows<>(keyOf, expiryOf, TreePMap.empty(order), TreePSet.empty(byExpiry));
    }

    public @Nullable R get(K key) {
        return byKey.get(key);
    }

    /**
     * Adds, replaces or removes the row of one key.
     *
     * @param old what {@link #get} returns for that key
     * @param next null to remove the row
     */
    public SortedRows<K, R> replace(@Nullable R old, @Nullable R next) {
        TreePMap<K, R> rows = byKey;
        TreePSet<R> expiring = old == null || expiryOf.applyAsLong(old) == NEVER ? byExpiry : byExpiry.minus(old);
        if (next != null) {
            rows = rows.plus(keyOf.apply(next), next);
            expiring = expiryOf.applyAsLong(next) == NEVER ? expiring : expiring.plus(next);
        } else if (old != null) {
            rows = rows.minus(keyOf.apply(old));
        }
        return new SortedRows<>(keyOf, expiryOf, rows, expiring);
    }

    /**
     * All rows, as an unmodifiable map. Its sub-maps and their sizes take logarithmic time. Unlike in a TreeMap,
     * {@code firstEntry} and {@code lastEntry} throw if it is empty.
     */
    public NavigableMap<K, R> byKey() {
        return byKey;
    }

    /** The rows that expire, the earliest first, as an unmodifiable set. */
    public NavigableSet<R> byExpiry() {
        return byExpiry;
    }

    /** The earliest expiry of any row, or {@link #NEVER}. */
    public long nextExpiry() {
        return byExpiry.isEmpty() ? NEVER : expiryOf.applyAsLong(byExpiry.first());
    }
}
