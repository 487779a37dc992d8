package io.github.reactiveraft.test.tables;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Page;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A service that uses everything at once, in two releases. Each write of an account gets a stamp, an entry in a journal
 * and an event. So a test can work out afterwards which states the table has had.
 *
 * @param <V> the accounts of a release
 */
final class Bank<V> {

    record Account(long stamp, long balance, Optional<String> owner, Optional<String> badge) {}

    /** Its level is 1 in the end: written by the second release after the switch, or raised once by the migration. */
    @StoredAs("Account")
    record Leveled(
            long stamp,
            long balance,
            Optional<String> owner,
            Optional<String> badge,
            @Default("0") int level) {

        Account plain() {
            return new Account(stamp, balance, owner, badge);
        }
    }

    /** @param time rows that expire by then were removed before this write */
    record Entry(int id, boolean removed, Instant time, Optional<Instant> expiry) {}

    record Written(long stamp) {}

    record Declined(int id) {}

    record Fill() implements Command<Void> {}

    record Add(int id, long amount) implements Command<Long> {}

    record Fail(int id, boolean politely) implements Command<Void> {}

    record Rent(int id, String owner, String badge, int millis) implements Command<Void> {}

    record Close(int id) implements Command<Void> {}

    record Remind(int id, int millis) implements Command<Void> {}

    record Reminder(int id, Instant due) implements Command<Void> {}

    record Balance(int id) implements Query<Long> {}

    record Audit() implements Query<List<String>> {}

    record Journal(Optional<String> after) implements Query<Page<Long, Entry>> {}

    record Now() implements Query<Instant> {}

    record Levels() implements Query<Set<Integer>> {}

    /** The accounts that clients use. {@link Fill} adds those between, so that a follower needs three pages. */
    static final List<Integer> IDS =
            IntStream.range(0, 12).mapToObj(i -> 200 * i).toList();

    static final List<Integer> FILLERS =
            IntStream.range(0, 2_200).filter(id -> id % 200 != 0).boxed().toList();

    static final Table<Integer, Account> ACCOUNTS = Table.of("accounts", Integer.class, Account.class);
    static final DurableConsumer<Written> MAILER = DurableConsumer.of("mailer", Written.class);
    private static final Table<Integer, Leveled> LEVELED = Table.of("accounts", Integer.class, Leveled.class);
    private static final Table<Long, Entry> JOURNAL = Table.of("journal", Long.class, Entry.class);
    private static final Account EMPTY = new Account(0, 0, Optional.empty(), Optional.empty());

    static final Service FIRST =
            new Bank<>(ACCOUNTS, (same, view) -> same, same -> same).service().build();
    static final Service SECOND = second().build();
    static final Service SECOND_HELD = second().holdUpgrade(true).build();

    private final Table<Integer, V> accounts;
    private final Index<Integer, V> byOwner;
    private final Index<Integer, V> byBadge;
    private final BiFunction<Account, View, V> stored;
    private final Function<V, Account> plain;

    private Bank(Table<Integer, V> accounts, BiFunction<Account, View, V> stored, Function<V, Account> plain) {
        this.accounts = accounts;
        this.byOwner = accounts.index("owner");
        this.byBadge = accounts.uniqueIndex("badge");
        this.stored = stored;
        this.plain = plain;
    }

    private static ServiceBuilder second() {
        return new Bank<>(
                        LEVELED, (account, view) -> leveled(account, view.isEnabled("levels") ? 1 : 0), Leveled::plain)
                .service()
                .migration(
                        "levels",
                        LEVELED,
                        (row, tx) -> tx.update(LEVELED, row.key(), old -> leveled(old.plain(), old.level() + 1)))
                .query(
                        Levels.class,
                        (levels, view) -> view.values(LEVELED, Range.all())
                                .map(Leveled::level)
                                .collect(Collectors.toSet()));
    }

    private static Leveled leveled(Account account, int level) {
        return new Leveled(account.stamp(), account.balance(), account.owner(), account.badge(), level);
    }

    private ServiceBuilder service() {
        return Service.named("bank")
                .table(byOwner, byBadge, JOURNAL, BankImport.CARDS.uniqueIndex("number"))
                .refusal(Declined.class)
                .consumer(MAILER)
                .voidCommand(
                        Fill.class, (fill, tx) -> FILLERS.forEach(id -> tx.put(accounts, id, stored.apply(EMPTY, tx))))
                .command(Add.class, (add, tx) -> add(add.id(), add.amount(), tx.now(), tx))
                .voidCommand(Fail.class, this::fail)
                .voidCommand(Rent.class, this::rent)
                .voidCommand(Close.class, (close, tx) -> {
                    if (tx.remove(accounts, close.id())) {
                        record(new Entry(close.id(), true, tx.now(), Optional.empty()), tx);
                    }
                })
                .voidCommand(
                        Remind.class,
                        (remind, tx) -> tx.schedule(
                                "reminder " + remind.id(),
                                Duration.ofMillis(remind.millis()),
                                new Reminder(remind.id(), tx.now().plusMillis(remind.millis()))))
                .voidCommand(Reminder.class, (reminder, tx) -> add(reminder.id(), 1, reminder.due(), tx))
                .query(Balance.class, (balance, view) -> balance(balance.id(), view))
                .query(Now.class, (now, view) -> view.now())
                .query(Audit.class, this::audit)
                .query(
                        Journal.class,
                        (journal, view) -> view.page(JOURNAL, Range.all().after(journal.after()), 100));
    }

    private long balance(int id, View view) {
        return view.get(accounts, id).map(plain).orElse(EMPTY).balance();
    }

    private long add(int id, long amount, Instant time, Transaction tx) {
        long balance = balance(id, tx) + amount;
        long stamp = record(new Entry(id, false, time, Optional.empty()), tx);
        tx.put(accounts, id, stored.apply(new Account(stamp, balance, Optional.of("bank"), Optional.empty()), tx));
        return balance;
    }

    private void fail(Fail fail, Transaction tx) {
        add(fail.id(), 1_000_000, tx.now(), tx);
        throw fail.politely() ? new Refusal(new Declined(fail.id())) : new IllegalStateException("a bug");
    }

    /** If the badge is taken, the journal and the event must be rolled back. */
    private void rent(Rent rent, Transaction tx) {
        Instant expiry = tx.now().plusMillis(rent.millis());
        long stamp = record(new Entry(rent.id(), false, tx.now(), Optional.of(expiry)), tx);
        Account account = new Account(stamp, 0, Optional.of(rent.owner()), Optional.of(rent.badge()));
        tx.put(accounts, rent.id(), stored.apply(account, tx), expiry);
    }

    private static long record(Entry entry, Transaction tx) {
        long stamp = tx.count(JOURNAL, Range.all()) + 1;
        tx.put(JOURNAL, stamp, entry);
        tx.emit(new Written(stamp));
        return stamp;
    }

    /** Where the indexes disagree with the table. */
    private List<String> audit(Audit audit, View view) {
        List<Row<Integer, V>> rows = IDS.stream()
                .flatMap(id -> view.get(accounts, id).map(value -> new Row<>(id, value)).stream())
                .toList();
        List<String> problems = new ArrayList<>();
        for (Index<Integer, V> index : List.of(byOwner, byBadge)) {
            Function<Row<Integer, V>, String> field = plain.<Row<Integer, V>>compose(Row::value)
                    .andThen(account -> (index.isUnique() ? account.badge() : account.owner()).orElse(""));
            List<Row<Integer, V>> expected = rows.stream()
                    .filter(row -> !field.apply(row).isEmpty())
                    .sorted(Comparator.comparing(field))
                    .toList();
            List<Row<Integer, V>> found = view.scan(index, Range.all()).toList();
            if (!found.equals(expected)) {
                problems.add("The index " + index + " has " + found + ", but the table has " + expected);
            }
            if (index.isUnique() && expected.stream().map(field).distinct().count() < expected.size()) {
                problems.add("The unique index has duplicates: " + expected);
            }
        }
        return problems;
    }
}
