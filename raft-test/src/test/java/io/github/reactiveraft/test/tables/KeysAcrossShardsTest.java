package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.HostCluster;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class KeysAcrossShardsTest {

    record Place(UUID order) implements Command<UUID> {}

    record Count() implements Query<Long> {}

    private static final Table<UUID, Long> ORDERS = Table.of("orders", UUID.class, Long.class);

    private static Service service(boolean keysHold) {
        return Service.named("orders")
                .shards(3)
                .idempotencyKeysAcrossShards(keysHold)
                .shardKey(ORDERS)
                .command(Place.class, (place, tx) -> {
                    tx.put(ORDERS, place.order(), tx.get(ORDERS, place.order()).orElse(0L) + 1);
                    return place.order();
                })
                .shardKey(Place.class, "order")
                .query(
                        Count.class,
                        (count, view) -> view.values(ORDERS, Range.all())
                                .mapToLong(n -> n)
                                .sum())
                .merge(Count.class, (count, parts) -> parts.stream().reduce(0L, Long::sum))
                .build();
    }

    private final HostCluster hosts =
            HostCluster.simulated(Map.of("orders", service(false)::machineFor), spec -> spec.seed(1));
    private final ServiceClient plain = client(false);
    private final ServiceClient holding = client(true);

    KeysAcrossShardsTest() {
        hosts.createGroup(service(false).groupSpec()).block();
    }

    private ServiceClient client(boolean keysHold) {
        return service(keysHold).client(hosts.backgroundClient(), "orders", hosts.scheduler());
    }

    private static Place placeIn(int shard) {
        return IntStream.range(0, 100)
                .mapToObj(n -> new UUID(0, n))
                .filter(id -> service(false).shardOf(id) == shard)
                .map(Place::new)
                .findFirst()
                .orElseThrow();
    }

    private String outcome(Mono<?> call) {
        return String.valueOf(hosts.drive(
                        call.thenReturn("done").onErrorResume(Refusal.class, refusal -> Mono.just(refusal.type())))
                .block());
    }

    private void assertOrders(long count) {
        assertThat(hosts.drive(plain.read(new Count())).block()).isEqualTo(count);
    }

    @Test
    void repetitionForAnotherShardIsRefused() {
        String longKey = "k".repeat(255);
        List<Function<Place, Mono<UUID>>> forms = List.of(
                place -> holding.submit(place, "k"),
                place -> holding.submit(place, longKey),
                place -> holding.shardFor(place.order()).submit(place, "chosen"),
                place -> holding.withIdempotencyKey("k").named("part").submit(place));

        for (Function<Place, Mono<UUID>> form : forms) {
            assertThat(IntStream.of(0, 1, 2, 0).mapToObj(shard -> outcome(form.apply(placeIn(shard)))))
                    .containsExactly("done", "raft-KeyReused", "raft-KeyReused", "done");
        }
        assertOrders(forms.size());
    }

    @Test
    void requestFromBeforeTheSettingDoesNotRunAgain() {
        for (ServiceClient client : List.of(plain, holding, holding, plain)) {
            ServiceClient once = client.withIdempotencyKey("k");
            assertThat(outcome(Flux.just(0, 1, 0, 2)
                            .flatMap(shard -> once.submit(placeIn(shard)))
                            .then()))
                    .isEqualTo("done");
        }
        assertOrders(4);
    }

    @Test
    void idsDependOnTheKeyTheNameAndThePurpose() {
        ServiceClient once = plain.withIdempotencyKey("k");

        // Stored rows have these ids, so no release may derive others.
        assertThat(once.idFor("order"))
                .hasToString("a6677a12-1d1d-8c4d-9259-13fa6285db60")
                .isEqualTo(holding.withIdempotencyKey("k").shard(1).idFor("order"));
        assertThat(List.of(
                        once.idFor("order"),
                        once.idFor("line"),
                        once.named("1").idFor("order"),
                        plain.withIdempotencyKey("l").idFor("order")))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.version() == 8 && id.variant() == 2);
        assertThatThrownBy(() -> plain.idFor("order")).isInstanceOf(IllegalStateException.class);
    }
}
