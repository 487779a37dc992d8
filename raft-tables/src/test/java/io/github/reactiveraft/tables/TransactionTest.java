package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** What a handler can write, and what happens if it fails. */
class TransactionTest extends TransactionFixture {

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
                        "The command Run has failed with java.lang.IllegalStateException at index 3, and has changed nothing. The leader has logged the cause");

        assertThat(member.machine.digest()).isEqualTo(digest);
        assertThat(member.changes).isEmpty();
        assertThat(member.machine.nextWakeup().orElseThrow().at()).isEqualTo(Instant.MAX);
        assertThat(keys(BY_CUSTOMER, Range.all())).containsExactly("a1");
    }

    @Test
    void handlerMayReadInParallel() {
        run(tx -> {
            tx.put(SEATS, A1, new Seat("ann"));
            tx.put(SEATS, A2, new Seat("bob"));
        });

        long wrongCount = this.<Long>ask(view -> IntStream.range(0, 50_000)
                .parallel()
                .filter(i -> !view.get(SEATS, i % 2 == 0 ? A1 : A2)
                        .equals(Optional.of(new Seat(i % 2 == 0 ? "ann" : "bob"))))
                .count());

        assertThat(wrongCount).isZero();
    }

    @Test
    void handlerSeesEachOfItsWritesToOneKey() {
        run(tx -> tx.put(SEATS, A1, new Seat("ann")));
        List<Optional<Seat>> seen = new ArrayList<>();

        run(tx -> {
            seen.clear();
            seen.add(tx.get(SEATS, A1));
            seen.add(tx.get(SEATS, A2));
            tx.put(SEATS, A1, new Seat("bob"));
            seen.add(tx.get(SEATS, A1));
            tx.remove(SEATS, A1);
            seen.add(tx.get(SEATS, A1));
        });

        assertThat(seen)
                .containsExactly(
                        Optional.of(new Seat("ann")), Optional.empty(), Optional.of(new Seat("bob")), Optional.empty());
        assertThat(keys(BY_CUSTOMER, Range.all())).isEmpty();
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
    void errorFailsOnlyItsCommand() {
        for (Error error : List.of(new OutOfMemoryError(), new StackOverflowError(), new NoClassDefFoundError())) {
            assertThatThrownBy(() -> run(tx -> {
                        tx.put(SEATS, A1, new Seat("ann"));
                        throw error;
                    }))
                    .isInstanceOf(HandlerException.class)
                    .hasMessageContaining(error.getClass().getName());
        }

        assertThat(keys(SEATS, Range.all())).isEmpty();
    }

    @Test
    void errorFailsOnlyItsQuery() {
        record Deep() implements Query<Long> {}
        member = Member.of(builder.query(Deep.class, (deep, view) -> {
                    throw new StackOverflowError();
                })
                .build());

        assertThatThrownBy(() -> member.read(new Deep())).isInstanceOf(HandlerException.class);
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

        assertThat(member.machine.nextWakeup().orElseThrow().at()).isEqualTo(Instant.MAX);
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
        assertThat(member.machine.nextWakeup().orElseThrow().at()).isEqualTo(Instant.MAX);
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
