package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The releases of a shop that counts the orders of each account three times: in a table that no release changes, in one
 * that is migrated, and through a consumer. All three must agree in the end.
 */
final class Orders {

    /** Answers with its number within the account. */
    record Order(int account) implements Command<Long> {}

    record Charge(int account, long number) {}

    /** Answers with the number of charges of the account so far. */
    record Charged(int account) implements Command<Long> {}

    record GetCounts(int account) implements Query<Counts> {}

    record Counts(long ordered, long migrated, long charged) {}

    record Tally(long count, boolean isOpen) {}

    enum Release {
        FIRST,
        /** Moves the rows to another table, and fails for some by chance. */
        MIGRATING,
        /** Also fills a new table, and has a unique index that refuses every new account. */
        BAD
    }

    static final DurableConsumer<Charge> PAYMENTS = DurableConsumer.of("payments", Charge.class);
    static final String MIGRATION = "text-ids";

    private static final Table<Integer, Tally> ORDERED = Table.of("ordered", Integer.class, Tally.class);
    private static final Table<Integer, Long> OLD = Table.of("old", Integer.class, Long.class);
    private static final Table<String, Long> NEW = Table.of("new", String.class, Long.class);
    private static final Table<Integer, Long> CHARGED = Table.of("charged", Integer.class, Long.class);
    private static final Table<Long, String> TRACES = Table.of("traces", Long.class, String.class);

    private Orders() {}

    /** @param chance belongs to one process */
    static Service release(Release release, long quota, RandomGenerator chance) {
        ServiceBuilder service = Service.named("orders")
                .table(ORDERED, OLD, NEW, CHARGED)
                .consumer(PAYMENTS)
                .quota(quota)
                .idempotencyKeyRetention(Duration.ofSeconds(3))
                .command(Order.class, (order, tx) -> order(release, order.account(), tx))
                .command(Charged.class, (charged, tx) -> count(CHARGED, charged.account(), tx))
                .query(
                        GetCounts.class,
                        (query, view) -> new Counts(
                                view.get(ORDERED, query.account())
                                        .map(Tally::count)
                                        .orElse(0L),
                                view.get(OLD, query.account()).orElse(0L)
                                        + view.get(NEW, "u" + query.account()).orElse(0L),
                                view.get(CHARGED, query.account()).orElse(0L)));
        if (release != Release.FIRST) {
            service.migration(MIGRATION, OLD, List.of(NEW), (row, tx) -> {
                if (chance.nextBoolean()) {
                    throw new IllegalStateException("A migration has a bug");
                }
                tx.put(NEW, "u" + row.key(), row.value());
                tx.remove(OLD, row.key());
            });
        }
        return (release == Release.BAD ? service.table(TRACES, ORDERED.uniqueIndex("isOpen")) : service).build();
    }

    private static long order(Release release, int account, Transaction tx) {
        long number = tx.get(ORDERED, account).map(Tally::count).orElse(0L) + 1;
        tx.put(ORDERED, account, new Tally(number, true));
        if (release != Release.FIRST && tx.isEnabled(MIGRATION)) {
            count(NEW, "u" + account, tx);
        } else {
            count(OLD, account, tx);
        }
        if (release == Release.BAD) {
            tx.put(TRACES, tx.index(), "x".repeat(300), Duration.ofSeconds(40));
        }
        tx.emit(new Charge(account, number));
        return number;
    }

    private static <K> long count(Table<K, Long> table, K key, Transaction tx) {
        return tx.put(table, key, tx.get(table, key).orElse(0L) + 1);
    }
}
