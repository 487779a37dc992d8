package io.github.reactiveraft.tables.internal.json;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The keys of a {@link FrozenMap}, as an immutable set with the same order and the same cheap copies. */
public sealed class FrozenSet<E> extends AbstractSet<E> permits FrozenSortedSet {

    private final FrozenMap<E, Boolean> map;

    FrozenSet(FrozenMap<E, Boolean> map) {
        this.map = map;
    }

    FrozenMap<E, Boolean> map() {
        return map;
    }

    /** A copy with this element; empty if that has no place in the order. */
    public Optional<Set<E>> with(E element) {
        return map.with(element, true).map(FrozenSet::new);
    }

    /** A copy without this element. */
    public Set<E> without(E element) {
        return new FrozenSet<>(map.without(element));
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return map.containsKey(element);
    }

    @Override
    public Iterator<E> iterator() {
        return map.keySet().iterator();
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public boolean add(E element) {
        throw FrozenMap.immutable();
    }

    @Override
    public boolean remove(Object element) {
        throw FrozenMap.immutable();
    }
}
