package io.github.reactiveraft.recipes;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Numbers that are given out once, in ranges. Those that a process does not use are lost. */
public final class IdRanges {

    private final AtomicCounter lastId;

    /**
     * Consecutive numbers.
     *
     * @param first the least
     * @param last the greatest
     */
    public record Range(long first, long last) {}

    IdRanges(AtomicCounter lastId) {
        this.lastId = lastId;
    }

    /** The next so many numbers, from 1. They are greater than all that were given out before. */
    public Mono<Range> reserve(long count) {
        return Mono.defer(() -> {
                    Limits.check("The number of ids", count, 1, Long.MAX_VALUE);
                    return lastId.add(count).map(last -> new Range(last - count + 1, last));
                })
                .as(UserCodeBoundary::around);
    }

    /** Endless, growing numbers, at one command for each range of this size. */
    public Flux<Long> stream(int rangeSize) {
        return reserve(rangeSize)
                .flatMapMany(range -> Flux.range(0, rangeSize).map(offset -> range.first() + offset))
                .repeat()
                .as(UserCodeBoundary::around);
    }
}
