package io.github.reactiveraft.test.records;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.CommandContext;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Immutables;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.RecordMachineBuilder;
import io.github.reactiveraft.tables.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Two releases of a state machine with accounts. The second one adds to every kind of record. */
@SuppressWarnings("SameNameButDifferent") // Releases are matched by the names of their records.
final class Ledger {

    private Ledger() {}

    static final class First {

        record Account(long balance) {}

        record State(Map<String, Account> accounts) {}

        record Add(String account, long amount) implements Command<Account> {}

        record Names() implements Query<List<String>> {}

        record Total() implements Query<Long> {}

        record Changed(String account) {}

        record Overdrawn(long balance) {}

        static final RecordMachine RELEASE = RecordMachine.of(State.class, new State(Map.of()))
                .command(Add.class, First::add)
                .query(
                        Names.class,
                        (names, state) -> List.copyOf(state.accounts().keySet()))
                .query(
                        Total.class,
                        (total, state) -> state.accounts().values().stream()
                                .mapToLong(Account::balance)
                                .sum())
                .event(Changed.class)
                .refusal(Overdrawn.class)
                .build();

        private First() {}

        private static Account add(Add add, CommandContext<State> context) {
            Account before = context.state().accounts().getOrDefault(add.account(), new Account(0));
            Account after = new Account(before.balance() + add.amount());
            context.update(new State(Immutables.with(context.state().accounts(), add.account(), after)));
            context.emit(new Changed(add.account()));
            if (after.balance() < 0) {
                throw new Refusal(new Overdrawn(before.balance()));
            }
            return after;
        }
    }

    static final class Second {

        record Account(long balance, @Default("0") int addCount) {}

        record State(
                Map<String, Account> accounts,
                @Default("[]") List<String> notes) {}

        record Add(String account, long amount, Optional<String> note) implements Command<Account> {}

        record Close(String account) implements Command<Void> {}

        record Total() implements Query<Long> {}

        record Notes() implements Query<List<String>> {}

        record Changed(String account, @Default("0") long balance) {}

        record Counted(int count) {}

        record Overdrawn(long balance, @Default("0") long lacking) {}

        static final RecordMachine RELEASE = builder().build();

        private Second() {}

        static RecordMachineBuilder<State> builder() {
            return RecordMachine.of(State.class, new State(Map.of(), List.of("new cluster")))
                    .command(Add.class, Second::add)
                    .voidCommand(
                            Close.class,
                            (close, context) -> context.update(new State(
                                    Immutables.without(context.state().accounts(), close.account()),
                                    context.state().notes())))
                    .query(
                            Total.class,
                            (total, state) -> state.accounts().values().stream()
                                    .mapToLong(Account::balance)
                                    .sum())
                    .query(Notes.class, (notes, state) -> state.notes())
                    .event(Changed.class, Counted.class)
                    .refusal(Overdrawn.class)
                    .feature("overdraft");
        }

        private static Account add(Add add, CommandContext<State> context) {
            State state = context.state();
            Account before = state.accounts().getOrDefault(add.account(), new Account(0, 0));
            Account after = new Account(before.balance() + add.amount(), before.addCount() + 1);
            if (after.balance() < (context.isEnabled("overdraft") ? -100 : 0)) {
                throw new Refusal(new Overdrawn(before.balance(), -after.balance()));
            }
            context.update(new State(
                    Immutables.with(state.accounts(), add.account(), after),
                    add.note().map(note -> Immutables.with(state.notes(), note)).orElse(state.notes())));
            context.emit(new Changed(add.account(), after.balance()));
            context.emit(new Counted(after.addCount()));
            return after;
        }
    }
}
