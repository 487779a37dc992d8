package io.github.reactiveraft.tables.internal.json;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;
import org.pcollections.TreePMap;

/**
 * An immutable map in the order in which {@link MapType} writes its keys. A copy with one key changed takes logarithmic
 * time, and remembers which keys differ from the map that it came from, so that a {@link Freezer} looks only at those.
 */
public final class FrozenMap<K, V> extends AbstractMap<K, V> {

    private final TextualType keys;
    private final TreePMap<byte[], Map.Entry<K, V>> entries;

    /** Null if all values are frozen. */
    private final @Nullable FrozenMap<K, V> origin;

    /** The sort keys of the entries that were put since the origin. */
    private final PStack<byte[]> edits;

    private FrozenMap(
            TextualType keys,
            TreePMap<byte[], Map.Entry<K, V>> entries,
            @Nullable FrozenMap<K, V> origin,
            PStack<byte[]> edits) {
        this.keys = keys;
        this.entries = entries;
        this.origin = origin;
        this.edits = edits;
    }

    /**
     * Freezes any map.
     *
     * @param previous the frozen map that was in the same place before, if any
     * @param freeze gets a key and its value, and returns both frozen
     */
    static <K, V> FrozenMap<K, V> of(
            TextualType keys, Map<K, V> map, @Nullable Object previous, BiFunction<K, V, Map.Entry<K, V>> freeze) {
        if (map instanceof FrozenMap<K, V> edited && edited.isCopyOf(previous)) {
            TreePMap<byte[], Map.Entry<K, V>> entries = edited.entries;
            for (byte[] sortKey : edited.edits) {
                Map.Entry<K, V> entry = edited.entries.get(sortKey);
                if (entry != null) {
                    entries = entries.plus(sortKey, freeze.apply(entry.getKey(), entry.getValue()));
                }
            }
            return new FrozenMap<>(keys, entries, null, ConsPStack.empty());
        }
        SortedMap<byte[], Map.Entry<K, V>> sorted = new TreeMap<>(Arrays::compareUnsigned);
        map.forEach((key, value) -> {
            Map.Entry<K, V> entry = freeze.apply(key, value);
            sorted.put(sortKey(keys, entry.getKey()), entry);
        });
        return new FrozenMap<>(keys, TreePMap.fromSortedMap(sorted), null, ConsPStack.empty());
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would take linear time.
    private boolean isCopyOf(@Nullable Object other) {
        return origin != null && origin == other;
    }

    private static byte[] sortKey(TextualType keys, Object key) {
        return CollectionType.sortKey(keys, key, keys.encode(key, Scope.LENIENT));
    }

    /** Empty for what cannot be a key of this map, such as null. */
    private Optional<byte[]> sortKeyOf(@Nullable Object key) {
        try {
            return Optional.ofNullable(key).map(present -> sortKey(keys, present));
        } catch (InvalidValueException noKey) {
            return Optional.empty();
        }
    }

    /** A copy with this entry; empty if the key has no place in the order. */
    public Optional<Map<K, V>> with(K key, V value) {
        return sortKeyOf(key)
                .map(sortKey ->
                        copy(entries.plus(sortKey, new SimpleImmutableEntry<>(key, value)), edits.plus(sortKey)));
    }

    /** A copy without this key. */
    public Map<K, V> without(K key) {
        return sortKeyOf(key)
                .map(sortKey -> copy(entries.minus(sortKey), edits))
                .orElse(this);
    }

    private Map<K, V> copy(TreePMap<byte[], Map.Entry<K, V>> changed, PStack<byte[]> allEdits) {
        return new FrozenMap<>(keys, changed, Objects.requireNonNullElse(origin, this), allEdits);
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

    private static UnsupportedOperationException immutable() {
        return new UnsupportedOperationException("The maps of a state are immutable: make a changed copy with"
                + " Immutables.with or without, and pass the new state to context.update");
    }
}
