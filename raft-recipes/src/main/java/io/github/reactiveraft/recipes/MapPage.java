package io.github.reactiveraft.recipes;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * The first entries of a map, as they were at one moment. Immutable.
 *
 * @param <V> values
 */
public final class MapPage<V> {
    private final NavigableMap<String, Versioned<V>> entries;
    private final boolean hasMore;

    MapPage(NavigableMap<String, Versioned<V>> entries, boolean hasMore) {
        this.entries = Collections.unmodifiableNavigableMap(entries);
        this.hasMore = hasMore;
    }

    /** In the order of their keys. There may be fewer than were asked for, also if more follow. */
    public NavigableMap<String, Versioned<V>> entries() {
        return entries;
    }

    /**
     * What to pass to {@link ReplicatedMap#after} for the next page; empty on the last one. It is the last key of this
     * page, so it holds nothing in the cluster, and stays valid in any process and after any change.
     */
    public Optional<String> cursor() {
        return hasMore ? Optional.of(entries.lastKey()) : Optional.empty();
    }

    @Override
    public String toString() {
        return "A page of " + entries.size() + " entries" + (hasMore ? "" : ", the last one");
    }
}
