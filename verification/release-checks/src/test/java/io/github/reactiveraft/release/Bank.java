package io.github.reactiveraft.release;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A service in which a lost, doubled or changed command shows. It uses nothing that release 0.3 lacks. */
final class Bank {

    static final DurableConsumer<Paid> MAILER = DurableConsumer.of("mailer", Paid.class);

    /** Its events are never acknowledged, so every release delivers the same ones. */
    static final DurableConsumer<Paid> AUDITOR = DurableConsumer.of("auditor", Paid.class);

    private static final Duration DELAY = Duration.ofSeconds(2);
    private static final Table<String, Long> BALANCES = Table.of("balances", String.class, Long.class);
    private static final Table<String, Long> HOLDS = Table.of("holds", String.class, Long.class);
    private static final Table<String, Payment> PAYMENTS = Table.of("payments", String.class, Payment.class);
    private static final Index<String, Payment> BY_ACCOUNT = PAYMENTS.index("account");

    /** Returns the new balance. */
    record Pay(String id, String account) implements Command<Long> {}

    record Settle(String id) implements Command<Void> {}

    record Paid(String id) {}

    record Payment(String account, long amount, long balance, int settledCount) {}

    record GetBooks() implements Query<Books> {}

    /** @param indexed the ids of the payments, as the index has them */
    record Books(Map<String, Long> balances, Map<String, Payment> payments, List<String> indexed, long holdCount) {}

    private Bank() {}

    /** @param amount what the handler adds for each payment; another amount is a changed handler */
    static Service paying(long amount) {
        return Service.named("bank")
                .table(BALANCES, HOLDS, PAYMENTS, BY_ACCOUNT)
                .event(Paid.class)
                .consumer(MAILER)
                .consumer(AUDITOR)
                .command(Pay.class, (pay, tx) -> pay(pay, amount, tx))
                .voidCommand(Settle.class, Bank::settle)
                .query(GetBooks.class, (query, view) -> books(view))
                .build();
    }

    static RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> connect(String... seeds) {
        return Objects.requireNonNull(RSocketRaftClient.of(ServiceMessage.codecs(), "bank")
                .seeds(seeds)
                .timeout(Duration.ofMinutes(1))
                .connect()
                .block());
    }

    private static long pay(Pay pay, long amount, Transaction tx) {
        long balance = tx.get(BALANCES, pay.account()).orElse(0L) + amount;
        tx.put(PAYMENTS, pay.id(), new Payment(pay.account(), amount, balance, 0));
        tx.put(HOLDS, pay.id(), amount, DELAY);
        tx.schedule(pay.id(), DELAY, new Settle(pay.id()));
        tx.emit(new Paid(pay.id()));
        return tx.put(BALANCES, pay.account(), balance);
    }

    private static void settle(Settle settle, Transaction tx) {
        Payment old = tx.get(PAYMENTS, settle.id()).orElseThrow();
        tx.put(PAYMENTS, settle.id(), new Payment(old.account(), old.amount(), old.balance(), old.settledCount() + 1));
    }

    private static Books books(View view) {
        return new Books(
                view.scan(BALANCES, Range.all()).collect(Collectors.toMap(Row::key, Row::value)),
                view.scan(PAYMENTS, Range.all()).collect(Collectors.toMap(Row::key, Row::value)),
                view.scan(BY_ACCOUNT, Range.all()).map(Row::key).toList(),
                view.count(HOLDS, Range.all()));
    }
}
