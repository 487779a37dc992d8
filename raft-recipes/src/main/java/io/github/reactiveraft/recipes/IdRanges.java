package io.github.reactiveraft.recipes;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A generator of unique ids, which it reserves in ranges. Get it from {@link Recipes#ids}. Ids that a process reserves
 * but does not use are never given out again, so there can be gaps.
 */
public final class IdRanges {

    private final AtomicCounter lastId;

    /**
     * A range of consecutive ids.
     *
     * @param first the smallest id, inclusive
     * @param last the largest id, inclusive
     */
    public record Range(long first, long last) {}

    IdRanges(AtomicCounter lastId) {
        this.lastId = lastId;
    }

    /**
     * Reserves a range of consecutive ids, which are greater than all that were reserved before. The first id ever is
     * 1.
     *
     * @param count the number of ids, at least 1
     */
    public Mono<Range> reserve(long count) {
        return Mono.defer(() -> {
                    Limits.check("The number of ids", count, 1, Long.MAX_VALUE);
                    return lastId.add(count).map(last -> new Range(last - count + 1, last));
                })
                .as(UserCodeBoundary::around);
    }

    /**
     * Emits an endless stream of increasing ids. It reserves {@code rangeSize} ids at a time, with one command to the
     * cluster for each range.
     */
    public Flux<Long> stream(int rangeSize) {
        return reserve(rangeSize)
                .flatMapMany(range -> Flux.range(0, rangeSize).map(offset -> range.first() + offset))
                .repeat()
                .as(UserCodeBoundary::around);
    }
}
