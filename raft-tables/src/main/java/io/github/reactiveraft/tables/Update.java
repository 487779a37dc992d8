package io.github.reactiveraft.tables;

import java.util.Map;
import java.util.Optional;

/**
 * An element of {@link ServiceClient#follow}. Applications do not implement this interface.
 *
 * @param <K> keys
 * @param <V> values
 */
public interface Update<K, V> {

    /** What a subscriber does with its copy of the rows. */
    enum Kind {
        /** Clear the copy. The current rows follow as {@link #PUT}s, and then {@link #SYNCED}. */
        RESET,
        /** Add or replace a row. */
        PUT,
        /** Remove a row. */
        REMOVE,
        /** The copy is complete: it is now what the range was at one moment; with shards, at one moment for each. */
        SYNCED
    }

    Kind kind();

    /** Throws {@link IllegalStateException} unless this is a {@link Kind#PUT} or a {@link Kind#REMOVE}. */
    K key();

    /** Throws {@link IllegalStateException} unless this is a {@link Kind#PUT}. */
    V value();

    /** Whether a row was removed because it expired. */
    boolean isExpired();

    /**
     * Whether the copy is now what the range was at one moment, and not in the middle of a transaction or of loading.
     * It is true for {@link Kind#SYNCED}, and then for the last update of each transaction. Below feature level 2, it
     * is true for all later updates.
     */
    default boolean endsTransaction() {
        return position().isPresent();
    }

    /** Continues after this update, on any member and in any process. It is empty while the copy is not complete. */
    Optional<String> position();

    /** For example <code>{"kind":"put","key":...,"value":...}</code>. */
    String json();

    /** Changes a copy of the rows, and returns it. */
    default <M extends Map<K, V>> M applyTo(M copy) {
        switch (kind()) {
            case RESET -> copy.clear();
            case PUT -> copy.put(key(), value());
            case REMOVE -> copy.remove(key());
            case SYNCED -> {}
        }
        return copy;
    }
}
