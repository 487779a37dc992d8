package io.github.reactiveraft.tables;

import io.github.reactiveraft.tables.internal.json.FrozenMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes changed copies of the immutable collections in the state of a {@link RecordMachine}:
 *
 * <pre>{@code
 * context.update(new State(Immutables.with(context.state().lots(), lot.id(), lot)));
 * }</pre>
 *
 * <p>For a map of the state, that takes logarithmic time. Lists and sets are copied as a whole, so keep what can grow
 * large in a map.
 */
public final class Immutables {

    private Immutables() {}

    /** Returns a copy of a map in which the key has this value. */
    public static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        Optional<Map<K, V>> shared = map instanceof FrozenMap<K, V> frozen ? frozen.with(key, value) : Optional.empty();
        return shared.orElseGet(() -> {
            Map<K, V> copy = new LinkedHashMap<>(map);
            copy.put(key, value);
            return Collections.unmodifiableMap(copy);
        });
    }

    /** Returns a copy of a list with this element at its end. */
    public static <E> List<E> with(List<E> list, E element) {
        List<E> copy = new ArrayList<>(list);
        copy.add(element);
        return Collections.unmodifiableList(copy);
    }

    /** Returns a copy of a set that has this element. */
    public static <E> Set<E> with(Set<E> set, E element) {
        Set<E> copy = new LinkedHashSet<>(set);
        copy.add(element);
        return Collections.unmodifiableSet(copy);
    }

    /** Returns a copy of a map that lacks this key. */
    public static <K, V> Map<K, V> without(Map<K, V> map, K key) {
        if (map instanceof FrozenMap<K, V> frozen) {
            return frozen.without(key);
        }
        Map<K, V> copy = new LinkedHashMap<>(map);
        copy.remove(key);
        return Collections.unmodifiableMap(copy);
    }

    /** Returns a copy of a set that lacks this element. */
    public static <E> Set<E> without(Set<E> set, E element) {
        Set<E> copy = new LinkedHashSet<>(set);
        copy.remove(element);
        return Collections.unmodifiableSet(copy);
    }
}
