package io.github.reactiveraft.test.tables;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** A bank in shards. A transfer is a debit, and a credit that a durable consumer submits. */
final class ShardedBank {

    static final int SHARDS = 3;

    record Deposit(String account, long amount) implements Command<Long> {}

    record Debit(String account, String to, long amount) implements Command<Void> {}

    record Credit(String account, int fromShard, long amount) implements Command<Void> {}

    record Sent(int fromShard, String to, long amount) {}

    record Total() implements Query<Long> {}

    /** How many transfers a shard has sent ("sent"), or has received from another ("from 1"). */
    record Count(String name) implements Query<Long> {}

    static final Table<String, Long> ACCOUNTS = Table.of("accounts", String.class, Long.class);
    static final Table<String, Long> COUNTS = Table.of("counts", String.class, Long.class);
    static final DurableConsumer<Sent> COURIER = DurableConsumer.of("courier", Sent.class);

    final AtomicBoolean isCreditBroken = new AtomicBoolean();
    final Service service = builder().build();

    ServiceBuilder builder() {
        return Service.named("bank")
                .shards(SHARDS)
                .shardKey(ACCOUNTS)
                .shardLocal(COUNTS)
                .consumer(COURIER)
                .command(Deposit.class, (deposit, tx) -> add(tx, ACCOUNTS, deposit.account(), deposit.amount()))
                .shardKey(Deposit.class, "account")
                .voidCommand(Debit.class, this::debit)
                .shardKey(Debit.class, "account")
                .voidCommand(Credit.class, this::credit)
                .shardKey(Credit.class, "account")
                .query(
                        Total.class,
                        (total, view) -> view.values(ACCOUNTS, Range.all()).reduce(0L, Long::sum))
                .merge(Total.class, (total, parts) -> parts.stream().reduce(0L, Long::sum))
                .query(
                        Count.class,
                        (count, view) -> view.get(COUNTS, count.name()).orElse(0L))
                .merge(Count.class, (count, parts) -> parts.stream().reduce(0L, Long::sum));
    }

    private void debit(Debit debit, Transaction tx) {
        add(tx, ACCOUNTS, debit.account(), -debit.amount());
        add(tx, COUNTS, "sent", 1);
        tx.emit(new Sent(service.shardOf(debit.account()), debit.to(), debit.amount()));
    }

    private void credit(Credit credit, Transaction tx) {
        if (isCreditBroken.get()) {
            throw new IllegalStateException("a bug");
        }
        add(tx, ACCOUNTS, credit.account(), credit.amount());
        add(tx, COUNTS, "from " + credit.fromShard(), 1);
    }

    static long add(Transaction tx, Table<String, Long> table, String key, long amount) {
        return tx.put(table, key, tx.get(table, key).orElse(0L) + amount);
    }

    String accountIn(int shard) {
        return IntStream.range(0, 1_000)
                .mapToObj(n -> "a" + n)
                .filter(key -> service.shardOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }

    static Mono<Void> credit(ServiceClient bank, Delivery<Sent> delivery) {
        Sent sent = delivery.event();
        return bank.submit(new Credit(sent.to(), sent.fromShard(), sent.amount()), delivery.id());
    }
}
