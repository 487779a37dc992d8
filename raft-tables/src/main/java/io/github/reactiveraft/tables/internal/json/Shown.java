package io.github.reactiveraft.tables.internal.json;

import org.jspecify.annotations.Nullable;

/** What another JSON library has written for the value that is being written. A browser gets no more than that. */
public interface Shown {

    /** As {@link JsonTrees}. */
    @Nullable
    Object tree();

    /**
     * Returns what to ask about the parts of the value, or about the content of an {@code Optional}. Returns null if
     * the value has a declared form, so that the {@link #tree} takes its place.
     */
    @Nullable
    Shown match(Object value);

    /**
     * Returns null if a part is hidden.
     *
     * @param part the position in a record or a collection, or the key in a map
     */
    @Nullable
    Shown part(Object whole, Object part);

    /** The name of a record's component in a tree; null if one value stands for the whole record. */
    @Nullable
    String nameOf(Class<?> record, int position);
}
