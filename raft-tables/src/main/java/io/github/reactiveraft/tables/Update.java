package io.github.reactiveraft.tables;

import java.util.Map;
import java.util.Optional;

/**
 * One update from {@link ServiceClient#follow}, with which a subscriber keeps a local copy of a range of rows.
 * Applications do not implement this interface.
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
        /**
         * The initial rows are all loaded: the copy now equals the range as it was at one moment. With shards, that
         * moment may differ from shard to shard.
         */
        SYNCED
    }

    /** What the subscriber has to do with its copy of the rows. */
    Kind kind();

    /**
     * The key of the row that was put or removed.
     *
     * @throws IllegalStateException unless this is a {@link Kind#PUT} or a {@link Kind#REMOVE}
     */
    K key();

    /**
     * The value of the row that was put.
     *
     * @throws IllegalStateException unless this is a {@link Kind#PUT}
     */
    V value();

    /** Whether a row was removed because it expired. */
    boolean isExpired();

    /**
     * Whether the subscriber's copy is consistent after this update, and not in the middle of a transaction or of the
     * initial load. It is true for {@link Kind#SYNCED}, and then for the last update of each transaction. Below feature
     * level 2, it is true for every update after {@code SYNCED}.
     */
    default boolean endsTransaction() {
        return position().isPresent();
    }

    /**
     * The position after this update. Pass it to {@link ServiceClient#follow(Table, Range, String)} to resume from
     * there, on any member and in any process. It is empty while the subscriber's copy of the rows is incomplete.
     */
    Optional<String> position();

    /** This update as JSON, for example <code>{"kind":"put","key":...,"value":...}</code>. */
    String json();

    /** Applies this update to the given map of rows, and returns that map. */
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
