package io.github.reactiveraft.test.replicas;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The first place at which two values differ.
 *
 * @param path of components, fields and elements from the value to that place; empty for the value itself
 * @param left what stands there in the one
 * @param right what stands there in the other
 * @param isOrder whether there are the same elements in another order
 */
public record Difference(String path, String left, String right, boolean isOrder) {

    private static final int MOST_PATHS = 32;

    /**
     * Looks into records, collections, arrays and the fields of other objects; hash-ordered collections differ by what
     * is in them. Empty if the two are equal in meaning.
     */
    public static Optional<Difference> between(@Nullable Object left, @Nullable Object right) {
        return between(left, right, Set.of());
    }

    /** Like {@link #between(Object, Object)}, but ignores what is at or below these paths. */
    static Optional<Difference> between(@Nullable Object left, @Nullable Object right, Set<String> ignored) {
        return Optional.ofNullable(new DeepComparison(ignored).compare("", left, right));
    }

    /** The paths of all differences; the empty path, which stands for everything, if they are many. */
    static Set<String> allPaths(Object left, Object right) {
        Set<String> paths = new TreeSet<>();
        while (paths.size() < MOST_PATHS) {
            Optional<Difference> next = between(left, right, paths);
            if (next.isEmpty()) {
                return Collections.unmodifiableSet(paths);
            } else if (!paths.add(next.get().path())) {
                break;
            }
        }
        return Set.of("");
    }

    /** As the beginning of a sentence about a value: "total of the result". */
    String in(String what) {
        return path.isEmpty() ? what : "'" + path + "' of " + what;
    }
}
