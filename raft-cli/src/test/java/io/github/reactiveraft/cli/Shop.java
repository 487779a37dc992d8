package io.github.reactiveraft.cli;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The service of docs/operate/rows.md, in two shards, and with a table of many types. */
final class Shop {

    record Order(
            String customer, long cents, @Default("EUR") String currency, LocalDate placed) {
        Order {
            if (cents < 0) {
                throw new IllegalArgumentException("an order cannot cost less than nothing");
            }
        }
    }

    enum Size {
        SMALL,
        LARGE
    }

    record Place(String shelf, int row, Size size) {}

    record Part(String name, @Default("1") int count) {}

    sealed interface Origin {}

    record Made(@Default("here") String place) implements Origin {}

    record Item(
            String text,
            Optional<String> note,
            @Default("none") String label,
            long serial,
            Optional<BigDecimal> price,
            @Default("[]") List<Part> parts,
            Optional<Map<String, Origin>> origins,
            Optional<Instant> seen) {}

    record Cancel(String id) implements Command<Void> {}

    record Remind(String id, long millis) implements Command<Void> {}

    record Reminder(String id) implements Command<Void> {}

    record Mail(String id) {}

    static final Table<String, Order> ORDERS = Table.of("orders", String.class, Order.class);
    static final Table<Place, Item> ITEMS = Table.of("items", Place.class, Item.class);

    static final Service SERVICE = Service.named("shop")
            .shards(2)
            .quota(1 << 20)
            .shardKey(ORDERS)
            .table(ITEMS, ITEMS.uniqueIndex("shelf", "serial"))
            .shardKey(ITEMS, "shelf")
            .consumer(DurableConsumer.of("mailer", Mail.class))
            .voidCommand(Cancel.class, (cancel, tx) -> tx.remove(ORDERS, cancel.id()))
            .shardKey(Cancel.class, "id")
            .voidCommand(
                    Remind.class,
                    (order, tx) -> tx.schedule(order.id(), Duration.ofMillis(order.millis()), new Reminder(order.id())))
            .shardKey(Remind.class, "id")
            .voidCommand(Reminder.class, (reminder, tx) -> tx.emit(new Mail(reminder.id())))
            .shardKey(Reminder.class, "id")
            .build();

    private Shop() {}
}
