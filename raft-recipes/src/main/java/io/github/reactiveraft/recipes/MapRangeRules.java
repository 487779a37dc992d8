package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.List;

/** Reads and counts a range of a map's keys. */
final class MapRangeRules {

    private MapRangeRules() {}

    /** @param limit the most entries in the answer */
    record Read(String map, KeyRange range, int limit) implements Query<MapRules.Page> {
        Read {
            Limits.check("The size of a page", limit, 1, Limits.PAGE_ENTRIES);
        }

        @Override
        public MapRules.Page answer(RecipeState store) {
            return MapRules.Page.of(store, range.least(), range.rowsOf(store, map), limit);
        }

        /** A wider query, for a member that knows only command version 1. {@link #cut} narrows its answer. */
        MapRules.Scan asScan() {
            return new MapRules.Scan(map, range.least());
        }

        MapRules.Page cut(MapRules.Page scanned) {
            List<MapRules.Stored> all = scanned.entries();
            List<MapRules.Stored> kept = all.stream()
                    .takeWhile(stored -> range.contains(stored.text()))
                    .limit(limit)
                    .toList();
            boolean hasMore = kept.size() == all.size()
                    ? scanned.hasMore()
                    : range.contains(all.get(kept.size()).text());
            return new MapRules.Page(scanned.index(), scanned.from(), kept, hasMore);
        }

        @Override
        public List<String> touched() {
            return List.of(map);
        }
    }

    record Count(String map, KeyRange range) implements Query<Numeric> {
        @Override
        public Numeric answer(RecipeState store) {
            long overdueCount = store.table(MapRules.Stored.class)
                    .overdue(store.now())
                    .filter(stored -> stored.map().equals(map) && range.contains(stored.text()))
                    .count();
            return new Numeric(range.rowsOf(store, map).size() - overdueCount);
        }

        @Override
        public List<String> touched() {
            return List.of(map);
        }
    }
}
