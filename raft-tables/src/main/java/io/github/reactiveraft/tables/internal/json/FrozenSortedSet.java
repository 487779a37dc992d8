package io.github.reactiveraft.tables.internal.json;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/** An immutable set in the order of a table's keys. Its subsets are copies, and not views. */
@SuppressWarnings("JdkObsolete") // Users declare their fields as SortedSet.
public final class FrozenSortedSet<E> extends FrozenSet<E> implements SortedSet<E> {

    FrozenSortedSet(FrozenMap<E, Boolean> map) {
        super(map);
    }

    /** An empty set in the order of keys. */
    public static <E> SortedSet<E> empty() {
        return TreePSet.empty(new KeyOrder(KeyOrder::keyByClass));
    }

    /** A copy of any sorted set with one more element, in the order in which it is stored. */
    public static <E> SortedSet<E> plus(SortedSet<E> set, E element) {
        if (set instanceof FrozenSortedSet<E> frozen) {
            return frozen.map()
                    .with(element, true)
                    .<SortedSet<E>>map(FrozenSortedSet::new)
                    .orElseGet(() -> TreePSet.<E>from(new KeyOrder(frozen.map().order()), set)
                            .plus(element));
        }
        return inKeyOrder(set).plus(element);
    }

    private static <E> TreePSet<E> inKeyOrder(SortedSet<E> set) {
        return set.comparator() instanceof KeyOrder
                ? TreePSet.fromSortedSet(set)
                : TreePSet.from(new KeyOrder(KeyOrder::keyByClass), set);
    }

    /**
     * The order for a set that was never stored. Elements that cannot be stored come last: a handler must not fail for
     * them, because that stops the node. The check of the new state rejects the command instead.
     */
    private record KeyOrder(FrozenMap.Order keys) implements Comparator<Object> {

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
            byte[] first = keyOrNull(one);
            byte[] second = keyOrNull(other);
            if (first == null) {
                return second == null ? one.toString().compareTo(other.toString()) : 1;
            }
            return second == null ? -1 : Arrays.compareUnsigned(first, second);
        }

        private byte @Nullable [] keyOrNull(Object element) {
            try {
                return keys.sortKey(element);
            } catch (InvalidValueException cannotBeStored) {
                return null;
            }
        }

        /** Takes the key type from the element, as no schema tells it. */
        static byte[] keyByClass(Object element) {
            return FORMATS.get(element instanceof Enum<?> constant ? constant.getDeclaringClass() : element.getClass())
                    .encode(element);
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
