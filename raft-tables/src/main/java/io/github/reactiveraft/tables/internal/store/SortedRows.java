package io.github.reactiveraft.tables.internal.store;

import java.util.Collection;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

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

    private final ExpiryOrder<K, R> order;
    private final WideTree<K, R> byKey;
    private final WideTree<R, R> byExpiry;

    private record ExpiryOrder<K, R>(SortOrder<K> ofKeys, Function<R, K> keyOf, ToLongFunction<R> expiryOf)
            implements SortOrder<R> {

        @Override
        public int compare(R one, R other) {
            int sign = Long.compare(expiryOf.applyAsLong(one), expiryOf.applyAsLong(other));
            return sign != 0 ? sign : ofKeys.compare(keyOf.apply(one), keyOf.apply(other));
        }

        @Override
        public long head(R row, int prefixLength) {
            return expiryOf.applyAsLong(row);
        }
    }

    private SortedRows(ExpiryOrder<K, R> order, WideTree<K, R> byKey, WideTree<R, R> byExpiry) {
        this.order = order;
        this.byKey = byKey;
        this.byExpiry = byExpiry;
    }

    /** A table without rows. The expiry of a row is in milliseconds of log time, or {@link #NEVER}. */
    public static <K, R> SortedRows<K, R> empty(SortOrder<K> order, Function<R, K> keyOf, ToLongFunction<R> expiryOf) {
        ExpiryOrder<K, R> byExpiry = new ExpiryOrder<>(order, keyOf, expiryOf);
        return new SortedRows<>(byExpiry, WideTree.empty(order), WideTree.empty(byExpiry));
    }

    public WideTree<K, R> byKey() {
        return byKey;
    }

    /**
     * Adds, replaces or removes the row of one key.
     *
     * @param slot what {@link #byKey} has found for that key
     * @param next null to remove the row
     */
    public SortedRows<K, R> replace(WideTree.Slot<K, R> slot, @Nullable R next) {
        R old = slot.value();
        WideTree<R, R> expiring = old == null || expiryOf(old) == NEVER ? byExpiry : byExpiry.without(old);
        if (next == null) {
            return new SortedRows<>(order, byKey.withoutKeyAt(slot), expiring);
        }
        return new SortedRows<>(
                order,
                byKey.with(slot, order.keyOf().apply(next), next),
                expiryOf(next) == NEVER ? expiring : expiring.with(next, next));
    }

    /** The rows that expire: the earliest first, and among equals by key. */
    public Collection<R> byExpiry() {
        return byExpiry.values();
    }

    /** The earliest expiry of any row, or {@link #NEVER}. */
    public long nextExpiry() {
        R first = byExpiry.firstKey();
        return first == null ? NEVER : expiryOf(first);
    }

    private long expiryOf(R row) {
        return order.expiryOf().applyAsLong(row);
    }
}
