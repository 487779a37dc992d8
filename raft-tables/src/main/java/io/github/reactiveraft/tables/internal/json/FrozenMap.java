package io.github.reactiveraft.tables.internal.json;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * An immutable map that tells its keys apart by their JSON, and has the order in which they are written. A copy with
 * one key changed takes logarithmic time, and remembers which keys differ from the map that it came from, so that a
 * {@link Freezer} looks only at those.
 */
public final class FrozenMap<K, V> extends AbstractMap<K, V> {

    private static final TreePSet<byte[]> NO_EDITS = TreePSet.empty(Arrays::compareUnsigned);

    private final Order order;
    private final TreePMap<byte[], Map.Entry<K, V>> entries;

    /** The map that this one is a changed copy of; null if it is no such copy. */
    private final @Nullable FrozenMap<K, V> origin;

    /** The sort keys of the entries that were put since the origin. */
    private final TreePSet<byte[]> edits;

    /** Gives each key the bytes by which it is sorted and told apart. */
    interface Order {

        byte[] sortKey(Object key);

        /** The order of a plain set or a map. The scope says what the JSON of the keys leaves out. */
        static Order byJson(JsonType keys, Scope scope) {
            Scope used = keys instanceof TextualType ? Scope.LENIENT : scope;
            return key -> CollectionType.sortKey(keys, key, keys.encode(key, used));
        }
    }

    private FrozenMap(
            Order order,
            TreePMap<byte[], Map.Entry<K, V>> entries,
            @Nullable FrozenMap<K, V> origin,
            TreePSet<byte[]> edits) {
        this.order = order;
        this.entries = entries;
        this.origin = origin;
        this.edits = edits;
    }

    /** Sorts entries. Of those with the same key, the last one stays. */
    static <K, V> FrozenMap<K, V> of(Order order, Iterable<Map.Entry<K, V>> entries) {
        SortedMap<byte[], Map.Entry<K, V>> sorted = new TreeMap<>(Arrays::compareUnsigned);
        entries.forEach(entry -> sorted.put(order.sortKey(entry.getKey()), entry));
        return new FrozenMap<>(order, TreePMap.fromSortedMap(sorted), null, NO_EDITS);
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would take linear time.
    boolean isCopyOf(@Nullable Object other) {
        return origin != null && origin == other;
    }

    /** Replaces the entries that were put since the origin. The result is the origin of later copies. */
    FrozenMap<K, V> mapEdits(UnaryOperator<Map.Entry<K, V>> freeze) {
        TreePMap<byte[], Map.Entry<K, V>> next = entries.minusAll(edits);
        for (byte[] sortKey : edits) {
            Map.Entry<K, V> frozen = freeze.apply(Objects.requireNonNull(entries.get(sortKey)));
            next = next.plus(order.sortKey(frozen.getKey()), frozen);
        }
        return new FrozenMap<>(order, next, null, NO_EDITS);
    }

    Order order() {
        return order;
    }

    /** The last key; throws {@link NoSuchElementException} if there is none. */
    K lastKey() {
        return Objects.requireNonNull(entries.get(entries.lastKey())).getKey();
    }

    /** The entries before this key. */
    FrozenMap<K, V> head(K before) {
        return new FrozenMap<>(order, entries.headMap(order.sortKey(before)), null, NO_EDITS);
    }

    /** The entries from this key on. */
    FrozenMap<K, V> tail(K from) {
        return new FrozenMap<>(order, entries.tailMap(order.sortKey(from)), null, NO_EDITS);
    }

    /** Empty for what cannot be a key of this map, such as null. */
    private Optional<byte[]> sortKeyOf(@Nullable Object key) {
        try {
            return Optional.ofNullable(key).map(order::sortKey);
        } catch (InvalidValueException noKey) {
            return Optional.empty();
        }
    }

    /** A copy with this entry; empty if the key has no place in the order. */
    public Optional<FrozenMap<K, V>> with(K key, V value) {
        Map.Entry<K, V> entry = new SimpleImmutableEntry<>(key, value);
        return sortKeyOf(key).map(sortKey -> copy(entries.plus(sortKey, entry), edits.plus(sortKey)));
    }

    /** A copy without this key. */
    public FrozenMap<K, V> without(K key) {
        return sortKeyOf(key)
                .map(sortKey -> copy(entries.minus(sortKey), edits.minus(sortKey)))
                .orElse(this);
    }

    private FrozenMap<K, V> copy(TreePMap<byte[], Map.Entry<K, V>> changed, TreePSet<byte[]> allEdits) {
        return new FrozenMap<>(order, changed, Objects.requireNonNullElse(origin, this), allEdits);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return sortKeyOf(key).map(entries::get).map(Map.Entry::getValue).orElse(null);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return sortKeyOf(key).filter(entries::containsKey).isPresent();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        Collection<Map.Entry<K, V>> sorted = Collections.unmodifiableCollection(entries.values());
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return sorted.iterator();
            }

            @Override
            public int size() {
                return sorted.size();
            }
        };
    }

    @Override
    public V put(K key, V value) {
        throw immutable();
    }

    @Override
    public V remove(Object key) {
        throw immutable();
    }

    static UnsupportedOperationException immutable() {
        return new UnsupportedOperationException("The collections of a state are immutable: make a changed copy with"
                + " Immutables.with or without, and pass the new state to context.update");
    }
}
