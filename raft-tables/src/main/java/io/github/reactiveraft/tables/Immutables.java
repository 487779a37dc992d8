package io.github.reactiveraft.tables;

import io.github.reactiveraft.tables.internal.json.FrozenMap;
import io.github.reactiveraft.tables.internal.json.FrozenSet;
import io.github.reactiveraft.tables.internal.json.FrozenSortedSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.TreePVector;

/**
 * Makes changed copies of the immutable collections in the state of a {@link RecordMachine}:
 *
 * <pre>{@code
 * context.update(new State(Immutables.with(context.state().lots(), lot.id(), lot)));
 * }</pre>
 *
 * <p>For a map or a set of the state, that takes logarithmic time. A list is copied as a whole, once for each command,
 * so keep what can grow large in a map.
 */
public final class Immutables {

    private Immutables() {}

    /** Returns a copy of a map in which the key has this value. */
    public static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        Optional<Map<K, V>> sorted =
                map instanceof FrozenMap<K, V> frozen ? frozen.with(key, value).map(copy -> copy) : Optional.empty();
        return sorted.orElseGet(() -> OrderedPMap.from(map).plus(key, value));
    }

    /** Returns a copy of a list with this element at its end. */
    public static <E> List<E> with(List<E> list, E element) {
        return TreePVector.from(list).plus(element);
    }

    /** Returns a copy of a set that has this element. */
    public static <E> Set<E> with(Set<E> set, E element) {
        Optional<Set<E>> sorted = set instanceof FrozenSet<E> frozen ? frozen.with(element) : Optional.empty();
        return sorted.orElseGet(() -> OrderedPSet.from(set).plus(element));
    }

    /** Returns an empty set in the order of {@link #withSorted}, which also takes elements that are not comparable. */
    public static <E> SortedSet<E> emptySorted() {
        return FrozenSortedSet.empty();
    }

    /**
     * Returns a copy of a sorted set that has this element. Like a set of the state, it has the order of keys, and
     * ignores any comparator or {@link Comparable}.
     */
    public static <E> SortedSet<E> withSorted(SortedSet<E> set, E element) {
        return FrozenSortedSet.plus(set, element);
    }

    /** Returns a copy of a map that lacks this key. */
    public static <K, V> Map<K, V> without(Map<K, V> map, K key) {
        return map instanceof FrozenMap<K, V> frozen
                ? frozen.without(key)
                : OrderedPMap.from(map).minus(key);
    }

    /** Returns a copy of a set that lacks this element. */
    public static <E> Set<E> without(Set<E> set, E element) {
        return set instanceof FrozenSet<E> frozen
                ? frozen.without(element)
                : OrderedPSet.from(set).minus(element);
    }

    /** Returns a copy of a sorted set that lacks this element, in the order of {@link #withSorted}. */
    public static <E> SortedSet<E> withoutSorted(SortedSet<E> set, E element) {
        return FrozenSortedSet.minus(set, element);
    }
}
