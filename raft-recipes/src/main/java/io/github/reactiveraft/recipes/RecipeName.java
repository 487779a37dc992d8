package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.List;
import java.util.Optional;

/** The name of a recipe with its kind, written as {@code lock/invoice/17}. Immutable. */
public final class RecipeName {
    private static final List<String> KINDS =
            List.of("counter", "ids", "latch", "lock", "map", "queue", "rate", "semaphore", "service", "value");

    private final String kind;
    private final String name;

    private RecipeName(String kind, String name) {
        this.kind = kind;
        this.name = name;
    }

    /** All kinds, sorted. A read-write lock is of the kind {@code lock}. Later releases may have more. */
    public static List<String> kinds() {
        return KINDS;
    }

    /**
     * Creates the name of a recipe of one of the {@link #kinds}.
     *
     * @throws IllegalArgumentException if the kind is unknown, or the name is not valid for a recipe
     */
    public static RecipeName of(String kind, String name) {
        if (!KINDS.contains(kind)) {
            throw new IllegalArgumentException("'" + LogSanitizer.printable(kind)
                    + "' is no kind of recipe: use one of " + String.join(", ", KINDS));
        }
        Limits.checkText(name);
        return new RecipeName(kind, name);
    }

    /** Splits a name as the state has it; empty if it begins with no kind. */
    static Optional<RecipeName> split(String stored) {
        int slash = stored.indexOf('/');
        return slash < 0 || !KINDS.contains(stored.substring(0, slash))
                ? Optional.empty()
                : Optional.of(new RecipeName(stored.substring(0, slash), stored.substring(slash + 1)));
    }

    /** The kind of the recipe, which is one of {@link #kinds}. */
    public String kind() {
        return kind;
    }

    /** The name as the application passed it to {@link Recipes}, without the kind. It may contain any character. */
    public String name() {
        return name;
    }

    String stored() {
        return kind + '/' + name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecipeName that && kind.equals(that.kind) && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return stored().hashCode();
    }

    /** Returns {@code kind/name} with control characters escaped, so that it is safe to log. */
    @Override
    public String toString() {
        return LogSanitizer.printable(stored());
    }
}
