package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * The releases of a service that keeps a journal of payments. Their handlers differ, and depend on chance that is not
 * in the log. Some add a table and a field.
 */
final class Payments {

    /** @param paddingCount how many large rows it also writes */
    record Pay(long id, int account, int paddingCount) implements Command<Receipt> {}

    /** Asks for a few receipts, from a number on. */
    record Journal(long from) implements Query<List<Receipt>> {}

    /**
     * A row of the journal, and the result of its payment.
     *
     * @param marks how many payments of the account a release with the additions has made; 0 from any other release
     * @param markedCount the same for all accounts, by the added table
     */
    record Receipt(
            long number, long id, int account, long amount, long balance, long index, long marks, long markedCount) {}

    record Account(long balance) {}

    @StoredAs("Account")
    record MarkedAccount(long balance, @Default("0") long marks) {}

    private static final Table<Long, Receipt> JOURNAL = Table.of("journal", Long.class, Receipt.class);
    private static final Table<Integer, String> PADDING = Table.of("padding", Integer.class, String.class);
    private static final Table<Integer, Account> ACCOUNTS = Table.of("accounts", Integer.class, Account.class);
    private static final Table<Integer, MarkedAccount> MARKED_ACCOUNTS =
            Table.of("accounts", Integer.class, MarkedAccount.class);
    private static final Table<Long, Boolean> MARKED = Table.of("marked", Long.class, Boolean.class);
    private static final int PAGE_COUNT = 6;

    private Payments() {}

    /** For a cluster that still logs commands. */
    static Service deterministic() {
        return service((pay, tx) -> pay(pay, tx.random().nextInt(100), tx))
                .table(ACCOUNTS)
                .build();
    }

    /**
     * @param fee changes what a payment does
     * @param hasAdditions whether it has the added table and field
     * @param chance belongs to one process
     */
    static Service release(int fee, boolean hasAdditions, RandomGenerator chance) {
        ServiceBuilder service = service((pay, tx) -> {
            long amount = (long) chance.nextInt(100) - fee;
            Receipt receipt = hasAdditions ? payAndMark(pay, amount, tx) : pay(pay, amount, tx);
            return switch (chance.nextInt(40)) {
                case 0 -> throw new StackOverflowError();
                case 1 -> throw new AssertionError("A handler has a bug");
                case 2 -> throw new IllegalStateException("A handler has a bug");
                case 3 -> throw new Refusal("Not today");
                default -> receipt;
            };
        });
        return (hasAdditions ? service.table(MARKED_ACCOUNTS, MARKED) : service.table(ACCOUNTS)).build();
    }

    private static ServiceBuilder service(BiFunction<Pay, Transaction, Receipt> handler) {
        return Service.named("payments")
                .table(JOURNAL, PADDING)
                .command(Pay.class, handler)
                .query(
                        Journal.class,
                        (page, view) -> LongStream.range(page.from(), page.from() + PAGE_COUNT)
                                .boxed()
                                .flatMap(number -> view.get(JOURNAL, number).stream())
                                .toList());
    }

    private static Receipt pay(Pay pay, long amount, Transaction tx) {
        long balance = tx.get(ACCOUNTS, pay.account()).map(Account::balance).orElse(0L) + amount;
        tx.put(ACCOUNTS, pay.account(), new Account(balance));
        return write(
                pay, tx, number -> new Receipt(number, pay.id(), pay.account(), amount, balance, tx.index(), 0, 0));
    }

    private static Receipt payAndMark(Pay pay, long amount, Transaction tx) {
        MarkedAccount old = tx.get(MARKED_ACCOUNTS, pay.account()).orElse(new MarkedAccount(0, 0));
        MarkedAccount now =
                tx.put(MARKED_ACCOUNTS, pay.account(), new MarkedAccount(old.balance() + amount, old.marks() + 1));
        tx.put(MARKED, pay.id(), true);
        long count = tx.count(MARKED, Range.all());
        return write(
                pay,
                tx,
                number -> new Receipt(
                        number, pay.id(), pay.account(), amount, now.balance(), tx.index(), now.marks(), count));
    }

    private static Receipt write(Pay pay, Transaction tx, LongFunction<Receipt> receipt) {
        for (int row = 0; row < pay.paddingCount(); row++) {
            tx.put(PADDING, row, pay.id() + "x".repeat(400));
        }
        long number = tx.count(JOURNAL, Range.all()) + 1;
        return tx.put(JOURNAL, number, receipt.apply(number));
    }
}
