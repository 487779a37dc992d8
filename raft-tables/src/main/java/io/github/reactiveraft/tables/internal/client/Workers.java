package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** What a client knows of its workers in one group, beyond their own streams. For any thread. */
final class Workers {

    /** By the source of the events. Once an event is acknowledged, it stays so. Bounded by consumers and restores. */
    private final Map<String, Long> oldestBySource = new ConcurrentHashMap<>();

    private final Set<Mono<Void>> handOvers = ConcurrentHashMap.newKeySet();

    void noteOldest(String deliveryId, long oldest) {
        DeliveryKey id = oldest == 0 ? null : DeliveryKey.parse(deliveryId);
        if (id != null) {
            oldestBySource.put(id.source(), oldest);
        }
    }

    /** 0 unless a worker of this client has passed the window for the delivery's consumer. */
    long oldestFor(String deliveryId) {
        DeliveryKey id = DeliveryKey.parse(deliveryId);
        return id == null ? 0 : oldestBySource.getOrDefault(id.source(), 0L);
    }

    /** Lets others wait for the end of a lease. */
    Mono<Void> handingOver(Mono<Void> end) {
        Mono<Void> shared = end.cache();
        return shared.doFirst(() -> handOvers.add(shared)).doOnTerminate(() -> handOvers.remove(shared));
    }

    Stream<Mono<Void>> handOvers() {
        return handOvers.stream();
    }
}
