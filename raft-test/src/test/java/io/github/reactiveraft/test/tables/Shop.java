package io.github.reactiveraft.test.tables;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.ToIntFunction;

/** Releases of a small service. */
final class Shop {

    record Item(int count) {}

    @StoredAs("Item")
    record PricedItem(int count, @Default("0") int price) {}

    record Stock(String name, int count) implements Command<Void> {}

    record Reserve(String name, int seconds) implements Command<Void> {}

    record Share(String name, int parts) implements Command<Integer> {}

    record Get(String name) implements Query<Item> {}

    @StoredAs("Get")
    record GetPriced(String name) implements Query<PricedItem> {}

    record Count() implements Query<Long> {}

    record Shared(String name, Instant at) {}

    record Unknown(String name) {}

    static final Table<String, Item> ITEMS = Table.of("items", String.class, Item.class);
    static final Table<String, PricedItem> PRICED = Table.of("items", String.class, PricedItem.class);
    static final Table<String, Boolean> RESERVED = Table.of("reserved", String.class, Boolean.class);

    static final Service FIRST = first(1).build();

    private Shop() {}

    /** @param factor anything but 1 changes what a command does */
    static ServiceBuilder first(int factor) {
        return common(ITEMS, Item::count)
                .voidCommand(Stock.class, (stock, tx) -> tx.put(ITEMS, stock.name(), new Item(factor * stock.count())))
                .query(Get.class, (get, view) -> view.get(ITEMS, get.name()).orElseThrow());
    }

    /** Adds a field and a query. */
    static ServiceBuilder priced() {
        return common(PRICED, PricedItem::count)
                .voidCommand(Stock.class, (stock, tx) -> tx.put(PRICED, stock.name(), new PricedItem(stock.count(), 5)))
                .query(
                        GetPriced.class,
                        (get, view) -> view.get(PRICED, get.name()).orElseThrow())
                .query(Count.class, (count, view) -> view.count(PRICED, Range.all()));
    }

    /** Also adds a migration, which fails for a count of 0. */
    static ServiceBuilder second() {
        return priced().migration(
                        "prices",
                        PRICED,
                        (row, tx) -> tx.put(
                                PRICED,
                                row.key(),
                                new PricedItem(
                                        row.value().count(), 100 / row.value().count())));
    }

    private static <V> ServiceBuilder common(Table<String, V> items, ToIntFunction<V> count) {
        return Service.named("shop")
                .table(items, RESERVED)
                .event(Shared.class)
                .refusal(Unknown.class)
                .validate(Stock.class, stock -> Objects.checkIndex(stock.count(), 1_000))
                .voidCommand(Reserve.class, (reserve, tx) -> {
                    Duration time = Duration.ofSeconds(reserve.seconds());
                    tx.put(RESERVED, reserve.name(), true, time);
                    tx.schedule(reserve.name(), time, new Share(reserve.name(), 1));
                })
                .command(Share.class, (share, tx) -> {
                    tx.emit(new Shared(share.name(), tx.now()));
                    V item = tx.get(items, share.name()).orElseThrow(() -> new Refusal(new Unknown(share.name())));
                    return count.applyAsInt(item) / share.parts();
                });
    }
}
