package io.github.reactiveraft.recipes;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * One page of the entries of a map, all read at the same moment. See {@link ReplicatedMap#page}. Immutable.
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

    /** The entries of this page, sorted by key. There may be fewer than requested, even if more pages follow. */
    public NavigableMap<String, Versioned<V>> entries() {
        return entries;
    }

    /**
     * Returns the key to pass to {@link ReplicatedMap#after} for the next page, or empty if this is the last page. The
     * cursor is simply the last key of this page. So it uses no resources in the cluster, and stays valid in any
     * process and after any change.
     */
    public Optional<String> cursor() {
        return hasMore ? Optional.of(entries.lastKey()) : Optional.empty();
    }

    @Override
    public String toString() {
        return "A page of " + entries.size() + " entries" + (hasMore ? "" : ", the last one");
    }
}
