package io.github.reactiveraft.tables.internal.json;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedSet;
import org.pcollections.TreePSet;

/** An immutable set in the order of a table's keys. Its parts are copies, and no views. */
@SuppressWarnings("JdkObsolete") // Users declare their fields as SortedSet.
public final class FrozenSortedSet<E> extends FrozenSet<E> implements SortedSet<E> {

    FrozenSortedSet(FrozenMap<E, Boolean> map) {
        super(map);
    }

    /**
     * A copy of any sorted set with one more element. Records that have no order of their own get that of keys, so that
     * an empty set can take its first one.
     */
    public static <E> SortedSet<E> plus(SortedSet<E> set, E element) {
        if (set instanceof FrozenSortedSet<E> frozen) {
            return new FrozenSortedSet<>(frozen.map()
                    .with(element, true)
                    .orElseThrow(
                            () -> new InvalidValueException("an element of a SortedSet, or a part of it, is null")));
        } else if (set.isEmpty() && set.comparator() == null && !(element instanceof Comparable)) {
            return TreePSet.singleton(FrozenSortedSet::compareAsKeys, element);
        }
        return TreePSet.fromSortedSet(set).plus(element);
    }

    private static <E> int compareAsKeys(E one, E other) {
        if (one == other) {
            return 0;
        }
        KeyFormat keys = KeyType.format(TypeMapper.of(one.getClass()), "the element of a SortedSet", 0);
        return Arrays.compareUnsigned(keys.encode(one), keys.encode(other));
    }

    /** A copy of any sorted set without an element. */
    public static <E> SortedSet<E> minus(SortedSet<E> set, E element) {
        if (set instanceof FrozenSortedSet<E> frozen) {
            return new FrozenSortedSet<>(frozen.map().without(element));
        }
        return set.isEmpty()
                ? Collections.emptySortedSet()
                : TreePSet.fromSortedSet(set).minus(element);
    }

    @Override
    public Comparator<? super E> comparator() {
        return Comparator.comparing(map().order()::sortKey, Arrays::compareUnsigned);
    }

    @Override
    public E first() {
        return iterator().next();
    }

    @Override
    public E last() {
        return map().lastKey();
    }

    @Override
    public SortedSet<E> headSet(E before) {
        return new FrozenSortedSet<>(map().head(before));
    }

    @Override
    public SortedSet<E> tailSet(E from) {
        return new FrozenSortedSet<>(map().tail(from));
    }

    @Override
    public SortedSet<E> subSet(E from, E before) {
        if (comparator().compare(from, before) > 0) {
            throw new IllegalArgumentException("The range begins after its end");
        }
        return tailSet(from).headSet(before);
    }
}
