package io.github.reactiveraft.test.tables;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** Two releases of a sharded shop. The later one adds a method of payment, whose events the former cannot read. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
final class ShopReleases {

    /** @param shard that of the order */
    record Place(UUID order, int shard, int request, String merchant, String method) implements Command<Void> {}

    /** Emits more events than the delivery window holds. */
    record Flood(UUID order) implements Command<Void> {}

    record Credit(String merchant) implements Command<Void> {}

    /** How often each request has placed an order, and how many orders and credits each merchant has. */
    record Counts() implements Query<List<Row<String, Long>>> {}

    /** An event of either release. Those of a merchant and a shard count from 1. */
    record Payment(String merchant, int shard, long number, boolean isWallet) {}

    static final String NOISE = "noise";
    static final Duration RETENTION = Duration.ofSeconds(60);

    private static final Table<String, Long> COUNTS = Table.of("counts", String.class, Long.class);

    interface Former {
        enum Method {
            CARD
        }

        record Charge(String merchant, int shard, long number, Method method) {}

        DurableConsumer<Charge> PAYMENTS =
                DurableConsumer.of("payments", Charge.class).orderedBy("merchant");
        Service SERVICE = service(
                PAYMENTS,
                (place, number) -> new Charge(place.merchant(), place.shard(), number, Method.valueOf(place.method())));
    }

    interface Later {
        enum Method {
            CARD,
            WALLET
        }

        record Charge(String merchant, int shard, long number, Method method) {}

        DurableConsumer<Charge> PAYMENTS =
                DurableConsumer.of("payments", Charge.class).orderedBy("merchant");
        Service SERVICE = service(
                PAYMENTS,
                (place, number) -> new Charge(place.merchant(), place.shard(), number, Method.valueOf(place.method())));
    }

    private ShopReleases() {}

    private static <E> Service service(DurableConsumer<E> payments, BiFunction<Place, Long, E> charge) {
        return Service.named("shop")
                .shards(3)
                .idempotencyKeysAcrossShards(true)
                .idempotencyKeyRetention(RETENTION)
                .shardLocal(COUNTS)
                .consumer(payments)
                .voidCommand(Place.class, (place, tx) -> {
                    count("request " + place.request(), tx);
                    tx.emit(charge.apply(place, count("orders " + place.merchant() + " " + place.shard(), tx)));
                })
                .shardKey(Place.class, "order")
                .voidCommand(
                        Flood.class,
                        (flood, tx) -> IntStream.rangeClosed(0, BuiltIn.DELIVERY_WINDOW)
                                .forEach(n -> tx.emit(charge.apply(new Place(flood.order(), 0, 0, NOISE, "CARD"), 0L))))
                .shardKey(Flood.class, "order")
                .voidCommand(Credit.class, (credit, tx) -> count("credits " + credit.merchant(), tx))
                .shardKey(Credit.class, "merchant")
                .query(
                        Counts.class,
                        (counts, view) -> view.scan(COUNTS, Range.all()).toList())
                .merge(
                        Counts.class,
                        (counts, parts) -> parts.stream().flatMap(List::stream).toList())
                .build();
    }

    private static long count(String name, Transaction tx) {
        return tx.put(COUNTS, name, tx.get(COUNTS, name).orElse(0L) + 1);
    }

    static Mono<Void> consume(
            ServiceClient shop, boolean isLater, int concurrency, BiFunction<String, Payment, Mono<?>> effect) {
        return isLater
                ? shop.consume(Later.PAYMENTS, concurrency, delivery -> {
                    Later.Charge charge = delivery.event();
                    boolean isWallet = charge.method() == Later.Method.WALLET;
                    return effect.apply(
                            delivery.id(), new Payment(charge.merchant(), charge.shard(), charge.number(), isWallet));
                })
                : shop.consume(Former.PAYMENTS, concurrency, delivery -> {
                    Former.Charge charge = delivery.event();
                    return effect.apply(
                            delivery.id(), new Payment(charge.merchant(), charge.shard(), charge.number(), false));
                });
    }
}
