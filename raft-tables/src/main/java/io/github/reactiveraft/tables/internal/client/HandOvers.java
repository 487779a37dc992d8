package io.github.reactiveraft.tables.internal.client;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** The leases that a client's workers are ending in one group, so that others can wait for that. For any thread. */
final class HandOvers {

    private final Set<Mono<Void>> underWay = ConcurrentHashMap.newKeySet();

    Mono<Void> track(Mono<Void> end) {
        Mono<Void> shared = end.cache();
        return shared.doFirst(() -> underWay.add(shared)).doOnTerminate(() -> underWay.remove(shared));
    }

    Stream<Mono<Void>> underWay() {
        return underWay.stream();
    }
}
