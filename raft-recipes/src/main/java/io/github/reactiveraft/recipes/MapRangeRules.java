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
