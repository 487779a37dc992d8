package io.github.reactiveraft.tables.internal.json;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SortedSet;
import org.pcollections.TreePSet;

/** An immutable set in the order of a table's keys. Its subsets are copies, and not views. */
@SuppressWarnings("JdkObsolete") // Users declare their fields as SortedSet.
public final class FrozenSortedSet<E> extends FrozenSet<E> implements SortedSet<E> {

    FrozenSortedSet(FrozenMap<E, Boolean> map) {
        super(map);
    }

    /** A copy of any sorted set with one more element, in the order in which it is stored. */
    public static <E> SortedSet<E> plus(SortedSet<E> set, E element) {
        if (set instanceof FrozenSortedSet<E> frozen) {
            return new FrozenSortedSet<>(frozen.map()
                    .with(element, true)
                    .orElseThrow(
                            () -> new InvalidValueException("an element of a SortedSet, or a part of it, is null")));
        }
        return inKeyOrder(set).plus(element);
    }

    private static <E> TreePSet<E> inKeyOrder(SortedSet<E> set) {
        return set.comparator() instanceof KeyOrder ? TreePSet.fromSortedSet(set) : TreePSet.from(new KeyOrder(), set);
    }

    /** The order for a set that was never stored. It takes the key type from the elements, as no schema tells it. */
    private static final class KeyOrder implements Comparator<Object> {

        private static final ClassValue<KeyFormat> FORMATS = new ClassValue<>() {
            @Override
            protected KeyFormat computeValue(Class<?> type) {
                if (type.isRecord() && type.getTypeParameters().length > 0) {
                    throw new IllegalArgumentException(
                            "A SortedSet that was never stored cannot order the generic record "
                                    + type.getName()
                                    + ", because it does not know the type arguments. Add to the set that"
                                    + " the state has, or use a record without type parameters");
                }
                return KeyType.format(TypeMapper.of(type), "the element of a SortedSet", 0);
            }
        };

        @Override
        @SuppressWarnings("ReferenceEquality") // A single element needs no order.
        public int compare(Object one, Object other) {
            if (one == other) {
                return 0;
            }
            KeyFormat keys =
                    FORMATS.get(one instanceof Enum<?> constant ? constant.getDeclaringClass() : one.getClass());
            return Arrays.compareUnsigned(keys.encode(one), keys.encode(other));
        }
    }

    /** A copy of any sorted set without an element. */
    public static <E> SortedSet<E> minus(SortedSet<E> set, E element) {
        if (set instanceof FrozenSortedSet<E> frozen) {
            return new FrozenSortedSet<>(frozen.map().without(element));
        }
        return inKeyOrder(set).minus(element);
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
