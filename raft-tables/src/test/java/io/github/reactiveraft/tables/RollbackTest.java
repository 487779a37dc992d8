package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A release that only adds things, and the one before it, on the same data. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class RollbackTest {

    record Run() implements Command<Void> {}

    record Paid(long amount) {}

    interface Old {
        enum State {
            OPEN
        }

        record Line(String item) {}

        record Address(String city) {}

        record Account(String name, State state, Address address, List<Line> lines) {}

        Table<String, Account> ACCOUNTS = Table.of("accounts", String.class, Account.class);
        Table<State, Long> BY_STATE = Table.of("by-state", State.class, Long.class);
    }

    interface New {
        enum State {
            OPEN,
            FROZEN
        }

        record Line(String item, Optional<String> note) {}

        record Address(String city, Optional<String> zip) {}

        record Account(String name, State state, Address address, List<Line> lines, Optional<String> email) {}

        record Remind() implements Command<Void> {}

        Table<String, Account> ACCOUNTS = Table.of("accounts", String.class, Account.class);
        Table<State, Long> BY_STATE = Table.of("by-state", State.class, Long.class);
        Table<String, Long> LEDGER = Table.of("ledger", String.class, Long.class);
    }

    private static final New.Account ANN = new New.Account(
            "ann",
            New.State.OPEN,
            new New.Address("Oslo", Optional.of("0150")),
            List.of(new New.Line("tea", Optional.of("green"))),
            Optional.of("a@example.com"));

    private Consumer<Transaction> code = tx -> {};

    private ServiceBuilder common() {
        return Service.named("bank").event(Paid.class).voidCommand(Run.class, (run, tx) -> code.accept(tx));
    }

    private ServiceBuilder old() {
        return common().table(Old.ACCOUNTS.index("state"), Old.BY_STATE);
    }

    private ServiceBuilder next() {
        return common().table(
                        New.ACCOUNTS.uniqueIndex("name"), New.ACCOUNTS.uniqueIndex("email"), New.BY_STATE, New.LEDGER)
                .consumer(DurableConsumer.of("payer", Paid.class))
                .voidCommand(New.Remind.class, (remind, tx) -> tx.put(New.LEDGER, "reminded", 1L));
    }

    private Member member = Member.of(old().build());

    private void run(Consumer<Transaction> handler) {
        code = handler;
        member.submit(new Run());
    }

    private void deploy(ServiceBuilder release) {
        member = member.restartedAs(release.build()).upgrade();
    }

    private static Old.Account account(String name, String city, String item) {
        return new Old.Account(name, Old.State.OPEN, new Old.Address(city), List.of(new Old.Line(item)));
    }

    @Test
    void newLeaderStoresAllOfATransactionOnOldMembersBeforeTheSwitch() {
        member = member.replayedBy(next().build());
        run(tx -> {
            tx.put(New.ACCOUNTS, "a", new New.Account("a", New.State.FROZEN, ANN.address(), List.of(), ANN.email()));
            tx.put(New.LEDGER, "a", 1L);
            tx.emit(new Paid(1));
        });

        Member follower = member.replayedBy(old().build());

        assertThat(follower.changes).isEqualTo(member.changes).hasSize(3);
        assertThat(follower.machine.digest()).isEqualTo(member.machine.digest());
        assertThat(follower.restartedAs(old().build()).snapshot()).isEqualTo(member.snapshot());
    }

    @Test
    void oldReleaseKeepsTheTablesAndFieldsThatItDoesNotKnow() {
        deploy(next());
        run(tx -> tx.put(New.LEDGER, tx.put(New.ACCOUNTS, "a", ANN).name(), 7L));

        deploy(old());
        run(tx -> tx.put(Old.ACCOUNTS, "a", account("anne", "Bergen", "tea")));
        assertThat(member.status().pending()).contains("keep unknown table ledger");

        deploy(next());
        run(tx -> {
            assertThat(tx.get(New.ACCOUNTS, "a"))
                    .contains(new New.Account(
                            "anne",
                            New.State.OPEN,
                            new New.Address("Bergen", Optional.of("0150")),
                            ANN.lines(),
                            ANN.email()));
            assertThat(tx.find(New.ACCOUNTS.uniqueIndex("name"), "anne")).isPresent();
            assertThat(tx.get(New.LEDGER, "ann")).contains(7L);
        });
    }

    @Test
    void oldReleaseRefusesToLoseAFieldWithinAList() {
        deploy(next());
        run(tx -> tx.put(New.ACCOUNTS, "a", ANN));
        deploy(old());

        assertThatThrownBy(() -> run(tx -> tx.put(Old.ACCOUNTS, "a", account("ann", "Oslo", "coffee"))))
                .isInstanceOf(HandlerException.class);
        assertThat(member.rows(Old.ACCOUNTS)).contains("green");
    }

    @Test
    void oldReleaseServesLaterUniqueIndexesAndConsumers() {
        deploy(next());
        run(tx -> tx.put(New.ACCOUNTS, "a", ANN));
        for (Member rolledBack : List.of(
                member.restartedAs(old().build()),
                member.restartedAs(old().build()).restartedAs(old().build()))) {
            member = rolledBack;
            assertThatThrownBy(() -> run(tx -> tx.put(Old.ACCOUNTS, "b", account("ann", "Oslo", "tea"))))
                    .isInstanceOf(Refusal.class)
                    .hasMessageContaining("accounts(name)");
            run(tx -> tx.emit(new Paid(tx.put(Old.ACCOUNTS, "b", account("bob", "Oslo", "tea"))
                    .lines()
                    .size())));
            assertThat(member.status().consumers()).containsEntry("payer", 1L);
        }
    }

    @Test
    void oldReleaseExpiresAKeyThatItCannotRead() {
        deploy(next());
        run(tx -> tx.put(New.BY_STATE, New.State.FROZEN, 1L, Duration.ofSeconds(1)));
        deploy(old());

        member.advance(Duration.ofSeconds(2));

        assertThat(member.changes).singleElement().asString().contains("'key':'FROZEN','expired':true");
    }

    @Test
    void timerWaitsForAReleaseThatKnowsItsCommand() {
        deploy(next());
        run(tx -> tx.schedule("t", Duration.ofSeconds(1), new New.Remind()));
        deploy(old());
        member.advance(Duration.ofSeconds(2));
        assertThat(member.failed()).extracting(BuiltIn.Failed::id).containsExactly("timer/t@waiting");

        deploy(next());
        member.advance(Duration.ofSeconds(2));

        assertThat(member.rows(New.LEDGER)).contains("reminded");
        assertThat(member.failed()).isEmpty();
    }

    @Test
    void releaseThatHasNeverRunMustNotLackAnything() {
        member = member.replayedBy(next().build()).upgrade();

        EvolutionTest.assertRefused(
                member,
                old().table(Table.of("renamed", String.class, Long.class)).build(),
                "table ledger is missing here");
    }

    @Test
    void abandonedAdditionKeepsItsType() {
        member = member.replayedBy(next().build());
        run(tx -> tx.put(New.LEDGER, "a", 1L));

        EvolutionTest.assertRefused(
                member,
                old().table(Table.of("ledger", String.class, String.class)).build(),
                "table ledger is String -> long");
    }

    @Test
    void releaseBetweenTwoSchemasMayRun() {
        deploy(next());

        deploy(old().table(New.LEDGER));

        assertThat(member.status().pending()).contains("keep unknown consumer payer");
    }

    @Test
    void oldMemberKeepsATableThatASkippedReleaseHasAdded() {
        member =
                member.replayedBy(old().table(New.LEDGER).retire("table ledger").build());
        run(tx -> tx.put(New.LEDGER, "a", 1L));

        assertThat(member.replayedBy(old().build()).snapshot()).isEqualTo(member.snapshot());
    }

    @Test
    void abandonedFieldIsShownAndCanBeRetired() {
        member = member.restartedAs(next().build());
        run(tx -> tx.put(New.ACCOUNTS, "a", ANN));
        assertThat(member.restartedAs(old().build()).status().pending()).contains("keep unknown Line.note");

        deploy(common().table(New.ACCOUNTS, New.BY_STATE).retire("Line.note", "Account.email", "Address.zip"));

        assertThat(member.status().schema()).doesNotContainKey("Line.note");
        assertThat(member.status().pending()).doesNotContain("retire Line.note");
    }

    @Test
    void retiredTableFailsTheWholeTransaction() {
        deploy(old().retire("table by-state"));

        assertThatThrownBy(() -> run(tx -> {
                    tx.put(Old.ACCOUNTS, "a", account("ann", "Oslo", "tea"));
                    tx.put(Old.BY_STATE, Old.State.OPEN, 1L);
                }))
                .isInstanceOf(HandlerException.class);
    }

    interface Lower {
        record Account(String name, Old.State state, Old.Address address, List<Old.Line> lines) {
            public Account {
                name = name.toLowerCase(Locale.ROOT);
            }
        }
    }

    @Test
    void indexHasAFieldAsTheConstructorNormalizesIt() {
        run(tx -> tx.put(Old.ACCOUNTS, "a", account("Ann", "Oslo", "tea")));
        Index<String, Lower.Account> byName =
                Table.of("accounts", String.class, Lower.Account.class).index("name");

        deploy(common().table(byName, Old.BY_STATE));

        run(tx -> assertThat(tx.find(byName, "ann")).isPresent());
    }

    @Test
    void migrationIsFinal() {
        member = member.replayedBy(
                        next().migration("m", New.LEDGER, (row, tx) -> {}).build())
                .upgrade();

        EvolutionTest.assertRefused(member, old().build(), "feature m is missing here");
    }
}
