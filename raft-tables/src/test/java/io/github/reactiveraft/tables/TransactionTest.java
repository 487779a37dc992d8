package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.reactiveraft.api.RaftException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** What a handler can do. Each test gives the code of the command {@code Run}. */
class TransactionTest {

    record Key(String show, long seat) {}

    record Seat(String customer, Optional<String> code) {
        Seat(String customer) {
            this(customer, Optional.empty());
        }
    }

    record Run() implements Command<Void> {}

    record Ring(String name, int again) implements Command<Void> {}

    record Rang(String name) {}

    record Sorry(int count) {}

    record Undeclared() {}

    static final Table<Key, Seat> SEATS = Table.of("seats", Key.class, Seat.class);
    static final Index<Key, Seat> BY_CUSTOMER = SEATS.index("customer", "seat");
    static final Index<Key, Seat> BY_CODE = SEATS.uniqueIndex("code");
    static final Key A1 = new Key("a", 1);
    static final Key A2 = new Key("a", 2);
    static final Duration MINUTE = Duration.ofMinutes(1);

    private Consumer<Transaction> code = tx -> {};

    private final ServiceBuilder builder = Service.named("s")
            .table(BY_CUSTOMER, BY_CODE)
            .event(Rang.class)
            .refusal(Sorry.class)
            .voidCommand(Run.class, (run, tx) -> code.accept(tx))
            .voidCommand(Ring.class, (ring, tx) -> {
                tx.emit(new Rang(ring.name()));
                if (ring.again() != 0) {
                    tx.schedule(
                            ring.name(),
                            Duration.ZERO,
                            new Ring(ring.name(), 1 / (ring.again() + 1) + ring.again() - 1));
                }
            });

    private Member member = Member.of(builder.build());

    private void run(Consumer<Transaction> next) {
        code = next;
        member.submit(new Run());
    }

    private <T> T ask(Function<View, T> question) {
        List<T> answer = new ArrayList<>();
        run(tx -> answer.add(question.apply(tx)));
        return answer.get(0);
    }

    private List<String> keys(RowSource<Key, Seat> source, Range range) {
        return ask(view -> {
            List<String> keys = view.scan(source, range)
                    .map(row -> row.key().show() + row.key().seat())
                    .toList();
            assertThat(view.count(source, range)).isEqualTo(keys.size());
            return keys;
        });
    }

    private void fill() {
        run(tx -> Stream.of("a", "ab", "b")
                .forEach(show -> LongStream.of(1, 2, 3)
                        .forEach(seat -> tx.put(SEATS, new Key(show, seat), new Seat("c" + seat % 2)))));
    }

    @Test
    void exceptionUndoesWritesEventsAndTimers() {
        run(tx -> tx.put(SEATS, A1, new Seat("ann")));
        long digest = member.machine.digest();
        member.changes.clear();

        assertThatThrownBy(() -> run(tx -> {
                    tx.remove(SEATS, A1);
                    tx.put(SEATS, A2, new Seat("bob"));
                    tx.emit(new Rang("x"));
                    tx.schedule("t", MINUTE, new Ring("t", 0));
                    throw new IllegalStateException("differs: " + new Object());
                }))
                .isInstanceOf(HandlerException.class)
                .hasMessage(
                        "The command Run has failed with java.lang.IllegalStateException at index 3, and has changed nothing. The members have logged the cause");

        assertThat(member.machine.digest()).isEqualTo(digest);
        assertThat(member.changes).isEmpty();
        assertThat(member.machine.nextWakeup()).isEmpty();
        assertThat(keys(BY_CUSTOMER, Range.all())).containsExactly("a1");
    }

    @Test
    void refusalCarriesItsRecordIfThatIsDeclared() {
        assertThatThrownBy(() -> run(tx -> {
                    throw new Refusal(new Sorry(3));
                }))
                .isInstanceOfSatisfying(Refusal.class, refusal -> {
                    assertThat(refusal.reason(Sorry.class)).contains(new Sorry(3));
                    assertThat(refusal.reason(Undeclared.class)).isEmpty();
                })
                .hasMessage("Sorry {\"count\":3}");
        assertThatThrownBy(() -> run(tx -> {
                    throw new Refusal(new Undeclared());
                }))
                .isInstanceOf(HandlerException.class);
    }

    @Test
    void errorStopsTheMember() {
        assertThatThrownBy(() -> run(tx -> {
                    throw new OutOfMemoryError();
                }))
                .isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void rangesSelectByParts() {
        fill();

        assertThat(keys(SEATS, Range.prefix("a"))).containsExactly("a1", "a2", "a3");
        assertThat(keys(SEATS, Range.prefix("a").from(2))).containsExactly("a2", "a3");
        assertThat(keys(SEATS, Range.prefix("a").before(2))).containsExactly("a1");
        assertThat(keys(SEATS, Range.prefix("b").upTo(2).descending())).containsExactly("b2", "b1");
        assertThat(keys(SEATS, Range.all().startingWith("a").from("a", 3))).containsExactly("a3", "ab1", "ab2", "ab3");
        assertThat(keys(SEATS, Range.all().from(A2).upTo("a"))).containsExactly("a2", "a3");
        assertThat(keys(SEATS, Range.prefix(A2))).containsExactly("a2");
        assertThat(keys(SEATS, Range.all().from("b").before("a"))).isEmpty();
        assertThat(keys(BY_CUSTOMER, Range.prefix("c1").from(2))).containsExactly("a3", "ab3", "b3");
        assertThat(this.<Throwable>ask(view -> catchThrowable(() -> view.scan(SEATS, Range.prefix(1)))))
                .hasMessage("part 1 of the key (String show, long seat) cannot be of the type Integer");
    }

    @Test
    void pagesCoverARangeOnceInBothDirections() {
        fill();

        for (RowSource<Key, Seat> source : List.of(SEATS, BY_CUSTOMER)) {
            for (Range range : List.of(Range.all(), Range.all().descending())) {
                List<Row<Key, Seat>> rows = new ArrayList<>();
                Optional<String> next = Optional.empty();
                do {
                    Range rest = range.after(next);
                    Page<Key, Seat> page = ask(view -> view.page(source, rest, 3));
                    assertThat(page.rows()).hasSize(3);
                    rows.addAll(page.rows());
                    next = page.next();
                } while (next.isPresent());
                assertThat(rows).isEqualTo(ask(view -> view.scan(source, range).toList()));
            }
        }
        assertThatThrownBy(() -> keys(SEATS, Range.all().after(Optional.of("%"))))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void handlerMayChangeWhatItScans() {
        fill();

        run(tx -> tx.scan(SEATS, Range.all()).forEach(row -> {
            tx.remove(SEATS, row.key());
            tx.put(SEATS, new Key("z" + row.key().show(), row.key().seat()), row.value());
        }));

        assertThat(keys(SEATS, Range.all())).hasSize(9).allMatch(key -> key.startsWith("z"));
    }

    @Test
    void indexFollowsUpdatesRemovalsExpiryAndARestore() {
        run(tx -> tx.put(SEATS, A1, new Seat("ann")));
        run(tx -> tx.put(SEATS, A1, new Seat("bob"), MINUTE));
        run(tx -> tx.put(SEATS, A2, new Seat("bob")));
        run(tx -> tx.put(SEATS, A2, new Seat("bob", Optional.of("x"))));
        assertThat(keys(BY_CUSTOMER, Range.prefix("ann"))).isEmpty();
        assertThat(this.<Optional<String>>ask(view ->
                        view.find(BY_CUSTOMER, "bob", 2).orElseThrow().value().code()))
                .contains("x");

        member = member.restartedAs(builder.build());
        assertThat(keys(BY_CUSTOMER, Range.prefix("bob"))).containsExactly("a1", "a2");
        member.advance(MINUTE.plusSeconds(1));
        run(tx -> tx.remove(SEATS, A2));

        assertThat(keys(BY_CUSTOMER, Range.all())).isEmpty();
    }

    @Test
    void uniqueIndexRefusesOnlyAnotherLiveRow() {
        Seat coded = new Seat("ann", Optional.of("x"));
        run(tx -> tx.put(SEATS, A1, coded, MINUTE));
        run(tx -> tx.put(SEATS, A1, coded, MINUTE));
        run(tx -> tx.put(SEATS, A2, new Seat("ann", Optional.of("xy"))));

        assertThatThrownBy(() -> run(tx -> tx.put(SEATS, A2, coded)))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reason(Refusal.Duplicate.class))
                                .contains(new Refusal.Duplicate("seats(code)")));
        member.skip(MINUTE);
        run(tx -> tx.put(SEATS, A2, coded));

        assertThat(keys(BY_CODE, Range.all())).containsExactly("a2");
    }

    @Test
    void indexHasTheValueThatIsReadBack() {
        record Task(@Default("inbox") String folder) {}
        Index<String, Task> byFolder =
                Table.of("tasks", String.class, Task.class).index("folder");
        member = Member.of(builder.table(byFolder).build());
        @SuppressWarnings("NullAway")
        Task withoutFolder = new Task(null);

        run(tx -> tx.put(byFolder.table(), "t", withoutFolder));

        assertThat(this.<Long>ask(view -> view.count(byFolder, Range.prefix("inbox"))))
                .isOne();
    }

    @Test
    void cursorFitsOnlyItsOwnRange() {
        fill();
        Optional<String> cursor =
                ask(view -> view.page(SEATS, Range.prefix("a"), 1).next());

        assertThat(keys(SEATS, Range.prefix("a").before(3).after(cursor))).containsExactly("a2");
        for (Range other : List.of(
                Range.prefix("b").after(cursor),
                Range.prefix("a").descending().after(cursor),
                Range.all().after(Optional.of("undefined1")))) {
            assertThatThrownBy(() -> keys(SEATS, other)).isInstanceOf(Refusal.class);
        }
    }

    @Test
    void timerThatTheQuotaRefusesIsTriedAgain() {
        member = Member.of(builder.quota(290).build());
        run(tx -> {
            tx.put(SEATS, A1, new Seat("ann"));
            tx.schedule("t", MINUTE, new Run());
        });
        code = tx -> tx.put(SEATS, A2, new Seat("b".repeat(50)));
        member.advance(MINUTE.plusSeconds(1));
        assertThat(member.rows(SEATS)).doesNotContain("bbb");

        run(tx -> tx.remove(SEATS, A1));
        code = tx -> tx.put(SEATS, A2, new Seat("b".repeat(50)));
        member.advance(Duration.ofSeconds(2));

        assertThat(member.rows(SEATS)).contains("bbb");
    }

    @Test
    void updateKeepsTheExpiryAndPutClearsIt() {
        run(tx -> tx.put(SEATS, A1, new Seat("ann"), MINUTE));
        Optional<Instant> expiry = ask(view -> view.expiry(SEATS, A1));
        member.skip(Duration.ofSeconds(1));

        run(tx -> tx.update(SEATS, A1, old -> new Seat("bob")));
        assertThat(this.<Optional<Instant>>ask(view -> view.expiry(SEATS, A1)))
                .isPresent()
                .isEqualTo(expiry);
        run(tx -> tx.put(SEATS, A1, new Seat("bob")));

        assertThat(member.machine.nextWakeup()).isEmpty();
    }

    @Test
    void extremeTimesNeitherOverflowNorExpireAtOnce() {
        run(tx -> tx.put(SEATS, A1, new Seat("ann"), ChronoUnit.FOREVER.getDuration()));
        run(tx -> tx.put(SEATS, A2, new Seat("ann"), Instant.MAX));
        run(tx -> tx.put(SEATS, new Key("b", 1), new Seat("ann"), Duration.ofNanos(1)));

        assertThat(keys(SEATS, Range.all())).containsExactly("a1", "a2", "b1");
    }

    @Test
    void manyRowsThatExpireTogetherAreGoneAtOnceAndRemovedInPortions() {
        run(tx ->
                LongStream.range(0, 3_500).forEach(seat -> tx.put(SEATS, new Key("a", seat), new Seat("ann"), MINUTE)));
        member.skip(MINUTE);
        member.changes.clear();

        assertThat(keys(BY_CUSTOMER, Range.all())).isEmpty();
        assertThat(member.changes).hasSize(1_000);
        member.advance(MINUTE);
        assertThat(member.changes).hasSize(3_500).allMatch(change -> change.endsWith("'expired':true}"));
    }

    @Test
    void timersRunInTheOrderOfTheirTimesAndSurviveARestore() {
        run(tx -> {
            tx.schedule("late", MINUTE, new Ring("replaced", 0));
            tx.schedule("late", MINUTE.plusSeconds(1), new Ring("late", 0));
            tx.schedule("soon", MINUTE, new Ring("soon", 0));
            tx.schedule("throws", MINUTE, new Ring("throws", -1));
            tx.schedule("never", MINUTE, new Ring("never", 0));
        });
        run(tx -> assertThat(tx.cancel("never")).isTrue());
        member = member.restartedAs(builder.build());

        member.advance(Duration.ofHours(1));

        assertThat(member.changes)
                .containsExactly(
                        "{'topic':'event/Rang','number':1,'value':{'name':'soon'}}",
                        "{'topic':'event/Rang','number':2,'value':{'name':'late'}}");
        assertThat(member.machine.nextWakeup()).isEmpty();
    }

    @Test
    void timerWithoutDelayWaitsForALaterEntry() {
        member.submit(new Ring("again", 5));
        member.submit(new Run());
        assertThat(member.changes).hasSize(1);

        member.advance(MINUTE);

        assertThat(member.changes).hasSize(6);
    }

    @Test
    void fullStateRefusesOnlyGrowth() {
        member = Member.of(builder.quota(200).build());
        run(tx -> tx.put(SEATS, A1, new Seat("ann")));

        assertThatThrownBy(() -> run(tx -> tx.put(SEATS, A2, new Seat("bob"))))
                .hasMessage("raft-QuotaExceeded {\"quotaBytes\":200}");
        member = member.restartedAs(builder.quota(1).build()).upgrade();
        run(tx -> {
            tx.put(SEATS, A2, new Seat("bob"));
            tx.remove(SEATS, A1);
        });

        assertThat(keys(SEATS, Range.all())).containsExactly("a2");
    }

    @Test
    void whatCannotBeStoredIsRolledBack() {
        List<Consumer<Transaction>> mistakes = List.of(
                tx -> tx.put(SEATS, A1, new Seat("x".repeat(1 << 20))),
                tx -> tx.put(SEATS, new Key("x".repeat(5_000), 1), new Seat("ann")),
                tx -> tx.put(Table.of("other", Key.class, Seat.class), A1, new Seat("ann")),
                tx -> tx.put(SEATS, A1, new Seat("ann"), Duration.ZERO),
                tx -> tx.emit(new Undeclared()),
                tx -> Stream.generate(() -> new Rang("x")).forEach(tx::emit));

        mistakes.forEach(mistake -> assertThatThrownBy(() -> run(mistake)).isInstanceOf(HandlerException.class));

        assertThat(member.changes).isEmpty();
    }

    record Few(List<String> names) implements Command<Void> {
        Few {
            if (!names.isEmpty()) {
                throw new IllegalArgumentException("Too many");
            }
        }
    }

    @Test
    void whatCannotBeReadBackIsRolledBack() {
        Table<String, Few> table = Table.of("few", String.class, Few.class);
        member = Member.of(builder.table(table)
                .event(Few.class)
                .voidCommand(Few.class, (few, tx) -> {})
                .build());
        Few changed = new Few(new ArrayList<>());
        changed.names().add("ann");

        List<Consumer<Transaction>> mistakes = List.of(
                tx -> tx.put(table, "k", changed), tx -> tx.emit(changed), tx -> tx.schedule("t", MINUTE, changed));

        mistakes.forEach(mistake -> assertThatThrownBy(() -> run(mistake)).isInstanceOf(HandlerException.class));
    }

    @Test
    void restoredStateAsksForOneTickToLearnItsCluster() {
        member = member.restartedAs(builder.build());
        assertThat(member.machine.nextWakeup()).isPresent();

        member.advance(MINUTE);

        assertThat(member.log).hasSize(1);
    }

    @Test
    void transactionEndsWithItsHandler() {
        Transaction kept = (Transaction) ask(view -> view);

        assertThatThrownBy(() -> kept.put(SEATS, A1, new Seat("ann"))).hasMessageContaining("only during the call");
    }

    @Test
    void snapshotIsOfTheMomentOfItsCall() {
        fill();
        byte[] before = member.snapshot();
        Publisher<ByteBuffer> captured = member.machine.snapshot();

        run(tx -> tx.remove(SEATS, A1));

        assertThat(Member.bytes(captured)).isEqualTo(before);
        assertThat(member.restartedAs(builder.build()).machine.digest()).isEqualTo(member.machine.digest());
    }

    @Test
    void incompleteOrForeignSnapshotIsRefused() {
        fill();
        byte[] whole = member.snapshot();

        for (byte[] bytes : List.of(
                Arrays.copyOf(whole, whole.length - 5),
                Arrays.copyOf(whole, whole.length + 1),
                new byte[8],
                new byte[0])) {
            StepVerifier.create(builder.build().machine().restore(Flux.just(ByteBuffer.wrap(bytes))))
                    .verifyError(IllegalStateException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"Run\":{}} x",
                "{\"Run\":{},\"Ring\":{}}",
                "{\"Walk\":{}}",
                "{\"raft-tick\":{}}",
                "{\"raft-set-schema\":{\"revision\":2,\"elements\":{},\"migrations\":[],\"quota\":1}}"
            })
    void clientsCanSendOnlyDeclaredCommands(String json) {
        assertThatThrownBy(() -> member.send(json)).isInstanceOf(RaftException.Rejected.class);
    }
}
