package io.github.reactiveraft.tables.internal.json;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What another JSON library has written for the value that is being written. A browser gets no more than that. */
public interface Shown {

    /** As {@link JsonTrees}. */
    @Nullable
    Object tree();

    /**
     * Returns what to ask about the parts of the value; null if the {@link #tree} has to take its place.
     *
     * @param own the value in the service's form, as {@link JsonTrees}
     */
    @Nullable
    Shown match(Object value, Supplier<@Nullable Object> own);

    /**
     * Returns null if a part is hidden.
     *
     * @param part the position in a record or a collection, or the key in a map
     */
    @Nullable
    Shown part(Object whole, Object part);
}
