package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import java.util.List;
import reactor.core.publisher.Mono;

/** Reads a range of a map from a member of release 0.2. It rejects that query, but answers one that returns more. */
final class LegacyMapRanges {

    private LegacyMapRanges() {}

    /** The answer to a query that has failed, if a wider query can give it; else the failure. */
    static Mono<MapRules.Page> instead(RecipeClient client, MapRangeRules.Read query, Throwable failure) {
        return failure.getClass() == RaftException.Rejected.class
                ? client.read(() -> wider(query)).map(scanned -> cut(scanned, query))
                : Mono.error(failure);
    }

    static MapRules.Scan wider(MapRangeRules.Read query) {
        return new MapRules.Scan(query.map(), query.range().least());
    }

    static MapRules.Page cut(MapRules.Page scanned, MapRangeRules.Read query) {
        List<MapRules.Stored> all = scanned.entries();
        List<MapRules.Stored> kept = all.stream()
                .takeWhile(stored -> query.range().contains(stored.text()))
                .limit(query.limit())
                .toList();
        boolean hasMore = kept.size() == all.size()
                ? scanned.hasMore()
                : query.range().contains(all.get(kept.size()).text());
        return new MapRules.Page(scanned.index(), scanned.from(), kept, hasMore);
    }
}
