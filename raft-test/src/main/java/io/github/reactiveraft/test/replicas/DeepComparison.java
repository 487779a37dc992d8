package io.github.reactiveraft.test.replicas;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One walk through two object graphs, side by side, to the first place at which they differ. */
final class DeepComparison {

    /** Deeper than any state is that people read; a chain of objects that is longer is compared by its own equals. */
    private static final int DEEPEST = 200;

    private static final List<String> OPAQUE = List.of("java.", "javax.", "jdk.", "sun.", "reactor.", "org.slf4j.");

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> ignored;
    private int depth;

    /** @param ignored the paths that are not compared */
    DeepComparison(Set<String> ignored) {
        this.ignored = ignored;
    }

    /** Null if there is no difference. */
    @Nullable
    @SuppressWarnings("ReferenceEquality")
    Difference compare(String path, @Nullable Object left, @Nullable Object right) {
        if (left == right || ignored.contains(path)) {
            return null;
        }
        if (left == null || right == null) {
            return differ(path, left, right);
        }
        if (depth == DEEPEST) {
            return plain(path, left, right);
        }
        depth++;
        try {
            return compareKinds(path, left, right);
        } finally {
            depth--;
        }
    }

    private @Nullable Difference compareKinds(String path, Object left, Object right) {
        if (left instanceof Map<?, ?> one && right instanceof Map<?, ?> other) {
            return maps(path, one, other);
        }
        if (left instanceof Set<?> one && right instanceof Set<?> other && !isOrdered(one)) {
            return one.equals(other) ? null : differ(path, left, right);
        }
        if (left instanceof PriorityQueue<?> one && right instanceof PriorityQueue<?> other) {
            return lists(path, drained(one), drained(other));
        }
        if (left instanceof Collection<?> one && right instanceof Collection<?> other) {
            Difference found = lists(path, List.copyOf(nullsShown(one)), List.copyOf(nullsShown(other)));
            // Only these collections have an order that counts. Any other one may be a view of a hash set.
            boolean hasOrder = one instanceof List || one instanceof Queue || isOrdered(one);
            return found != null && found.isOrder() && !hasOrder ? null : found;
        }
        if (left instanceof AtomicReference<?> one && right instanceof AtomicReference<?> other) {
            return compare(path, one.get(), other.get());
        }
        if (left instanceof ByteBuffer && left.equals(right)) {
            return null;
        }
        if (left instanceof Optional<?> one && right instanceof Optional<?> other) {
            return compare(path, one.orElse(null), other.orElse(null));
        }
        if (left.getClass() != right.getClass()) {
            return differ(path, left, right);
        }
        if (left instanceof byte[] one && right instanceof byte[] other) {
            return Arrays.equals(one, other) ? null : differ(path, Shown.bytes(one), Shown.bytes(other));
        }
        if (left.getClass().isArray()) {
            return lists(path, elements(left), elements(right));
        }
        return isOpaque(left.getClass()) ? plain(path, left, right) : fields(path, left, right);
    }

    private @Nullable Difference maps(String path, Map<?, ?> left, Map<?, ?> right) {
        if (!left.keySet().equals(right.keySet())) {
            return differ(path, left, right);
        }
        if (isOrdered(left)) {
            Difference order = lists(path, List.copyOf(left.keySet()), List.copyOf(right.keySet()));
            if (order != null) {
                return order;
            }
        }
        for (Map.Entry<?, ?> entry : left.entrySet()) {
            Difference difference =
                    compare(path + "[" + entry.getKey() + "]", entry.getValue(), right.get(entry.getKey()));
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    /** The order of these means something; that of other sets and maps comes from hashes. */
    private static boolean isOrdered(Object collection) {
        return collection instanceof LinkedHashMap
                || collection instanceof SortedMap
                || collection instanceof LinkedHashSet
                || collection instanceof SortedSet;
    }

    private static List<?> drained(PriorityQueue<?> queue) {
        PriorityQueue<?> copy = new PriorityQueue<>(queue);
        List<@Nullable Object> drained = new ArrayList<>();
        while (!copy.isEmpty()) {
            drained.add(copy.remove());
        }
        return drained;
    }

    private static List<Object> nullsShown(Collection<?> collection) {
        return collection.stream()
                .map(element -> Optional.<Object>ofNullable(element).orElse("null"))
                .toList();
    }

    private static List<?> elements(Object array) {
        if (array instanceof Object[] objects) {
            return Arrays.asList(objects);
        }
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < Array.getLength(array); i++) {
            elements.add(Array.get(array, i));
        }
        return elements;
    }

    private @Nullable Difference lists(String path, List<?> left, List<?> right) {
        if (left.size() != right.size()) {
            return differ(path, left, right);
        }
        for (int i = 0; i < left.size(); i++) {
            Difference difference = compare(path + "[" + i + "]", left.get(i), right.get(i));
            if (difference != null) {
                return ElementOrderCheck.isOther(left, right)
                        ? new Difference(path, Shown.text(left), Shown.text(right), true)
                        : difference;
            }
        }
        return null;
    }

    private @Nullable Difference fields(String path, Object left, Object right) {
        Optional<List<Field>> fields = PrivateFields.of(left.getClass());
        if (fields.isEmpty()) {
            return left.equals(right) || left.toString().equals(right.toString()) ? null : differ(path, left, right);
        }
        if (!seen.add(left)) {
            return null;
        }
        for (Field field : fields.get()) {
            if (Modifier.isTransient(field.getModifiers())) {
                continue;
            }
            String name = path.isEmpty() ? field.getName() : path + "." + field.getName();
            Difference difference = compare(name, PrivateFields.value(field, left), PrivateFields.value(field, right));
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    private static boolean isOpaque(Class<?> type) {
        return OPAQUE.stream().anyMatch(type.getName()::startsWith);
    }

    /** Some, such as AtomicLong, are equal to themselves only, but tell what they hold. */
    private static @Nullable Difference plain(String path, Object left, Object right) {
        boolean isSame = left.equals(right) || Shown.withoutIdentity(left).equals(Shown.withoutIdentity(right));
        return isSame ? null : differ(path, left, right);
    }

    private static Difference differ(String path, @Nullable Object left, @Nullable Object right) {
        return new Difference(path, Shown.text(left), Shown.text(right), ElementOrderCheck.isOther(left, right));
    }
}
