package io.github.reactiveraft.tables.internal.client;

import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;

/** A value, and the shard that it came from. */
record FromShard<T>(int shard, T value) {

    /** There may be a thousand shards, a value may be large, and each shard's stream reads ahead by itself. */
    private static final int PREFETCH = 1;

    /**
     * Subscribes to all shards at once, and fails with the first that fails. Errors travel as values, because shards
     * often fail together, and Reactor would log all but the first as dropped.
     */
    static <T> Flux<FromShard<T>> merge(int shardCount, IntFunction<Publisher<T>> source) {
        return Flux.range(0, shardCount)
                .flatMap(
                        shard -> Flux.defer(() -> source.apply(shard))
                                .map(value -> Signal.next(new FromShard<>(shard, value)))
                                .onErrorResume(failure -> Mono.just(Signal.error(failure))),
                        shardCount,
                        PREFETCH)
                .dematerialize();
    }

    /** The values of {@link #merge}, in the order of the shards. */
    static <T> Mono<List<T>> collect(int shardCount, IntFunction<Publisher<T>> source) {
        return merge(shardCount, source)
                .sort(Comparator.comparingInt(FromShard::shard))
                .map(FromShard::value)
                .collectList();
    }
}
