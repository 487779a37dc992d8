package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a rollback ends, what waits during a deploy, and what the retry of a migration leaves alone. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class BadReleaseTest {

    record Run() implements Command<Void> {}

    record Remind() implements Command<Void> {}

    record Paid(long amount) {}

    record Seat(String holder) {}

    interface Later {
        record Seat(Optional<String> holder) {}
    }

    enum Level {
        HIGH
    }

    record Place(Level level, long row) {}

    record TraceKey(String user, Place place) {}

    private static final Table<Integer, Seat> SEATS = Table.of("seats", Integer.class, Seat.class);
    private static final Table<String, String> MOVED = Table.of("moved", String.class, String.class);
    private static final Table<TraceKey, String> TRACES = Table.of("traces", TraceKey.class, String.class);

    private Consumer<Transaction> code = tx -> {};
    private boolean hasBug = true;
    private Member member = Member.of(former().build());

    private ServiceBuilder common() {
        return Service.named("shop").event(Paid.class).voidCommand(Run.class, (run, tx) -> code.accept(tx));
    }

    private ServiceBuilder former() {
        return common().table(SEATS);
    }

    private ServiceBuilder bad() {
        return former().table(SEATS.uniqueIndex("holder"), TRACES)
                .feature("fees")
                .consumer(DurableConsumer.of("payer", Paid.class))
                .voidCommand(Remind.class, (remind, tx) -> {});
    }

    private void run(Consumer<Transaction> handler) {
        code = handler;
        member.submit(new Run());
    }

    private void deploy(ServiceBuilder release) {
        member = member.restartedAs(release.build()).upgrade();
    }

    private static TraceKey trace(String user) {
        return new TraceKey(user, new Place(Level.HIGH, 7));
    }

    @Test
    void uniqueIndexAndFeatureAreSuspendedUntilTheNextSwitch() {
        deploy(bad());
        run(tx -> tx.put(SEATS, 1, new Seat("ann")));
        member = member.restartedAs(former().build());
        code = tx -> tx.put(SEATS, 2, new Seat("ann"));
        assertThatThrownBy(() -> member.submit(new Run(), "key")).isInstanceOf(RaftException.NewerVersion.class);

        member.upgrade().submit(new Run(), "key");
        assertThat(member.status().warnings().orElseThrow())
                .filteredOn(text -> text.contains("is suspended"))
                .hasSize(2);

        member = member.restartedAs(bad().build());
        run(tx -> assertThat(tx.isEnabled("fees")).isFalse());
        run(tx -> tx.put(SEATS, 4, new Seat("ann")));
        member.upgrade();
        run(tx -> assertThat(tx.isEnabled("fees")).isTrue());
        assertThatThrownBy(() -> run(tx -> tx.put(SEATS, 3, new Seat("ann")))).isInstanceOf(Refusal.class);
    }

    @Test
    void rowsOfAnUnknownTableExpireOrStayOutsideTheQuota() {
        deploy(bad());
        run(tx -> tx.put(TRACES, trace("brief"), tx.put(TRACES, trace("lasting"), "x"), Duration.ofSeconds(5)));
        deploy(former());
        member.advance(Duration.ofSeconds(6));

        assertThat(member.changes)
                .singleElement()
                .asString()
                .contains("'key':{'place':{'level':'HIGH','row':7},'user':'brief'},'expired':true");
        assertThat(member.status().usedBytes()).isZero();
        deploy(bad());
        assertThat(member.rows(TRACES)).contains("lasting");
    }

    @Test
    void operatorDropsOnlyWhatNoReleaseDeclares() {
        deploy(bad());
        run(tx -> tx.schedule(tx.put(TRACES, trace("ann"), "x"), Duration.ofDays(1), new Remind()));
        member = member.restartedAs(former().build());
        for (String inForce : List.of("table traces", "table seats", "")) {
            assertThatThrownBy(() -> member.submit(new BuiltIn.Drop(inForce))).isInstanceOf(Refusal.class);
        }
        member.upgrade();
        run(tx -> tx.emit(new Paid(1)));

        for (String element : List.of("table traces", "consumer payer", "command Remind")) {
            assertThat(member.status().warnings().orElseThrow())
                    .anyMatch(text -> text.endsWith("--unsafe-drop '" + element + "'"));
            assertThat(member.submit(new BuiltIn.Drop(element))).isTrue();
        }
        run(tx -> tx.emit(new Paid(1)));

        deploy(bad());
        assertThat(member.status().usedBytes()).isZero();
    }

    @Test
    void workWaitsUntilAFieldIsOptionalForAllMembers() {
        Table<Integer, Later.Seat> seats = Table.of("seats", Integer.class, Later.Seat.class);
        run(tx -> tx.schedule("free", Duration.ofSeconds(1), new Run()));
        member = member.restartedAs(common().table(seats).build());
        code = tx -> tx.put(seats, (int) tx.index(), new Later.Seat(Optional.empty()));

        assertThatThrownBy(() -> member.submit(new Run(), "key")).isInstanceOf(RaftException.NewerVersion.class);
        member.advance(Duration.ofMinutes(1));
        member.advance(Duration.ofMinutes(1));
        member.upgrade().advance(Duration.ofMillis(50));
        member.submit(new Run(), "key");

        assertThat(member.status().tables()).containsEntry("seats", 2L);
        assertThat(member.failed()).isEmpty();
    }

    private void failToMoveThreeRows() {
        run(tx -> List.of(1, 2, 3).forEach(seat -> tx.put(SEATS, seat, new Seat("old"))));
        deploy(moving());
        hasBug = false;
    }

    private ServiceBuilder moving() {
        return former().migration("move", SEATS, List.of(MOVED), (row, tx) -> {
            assertThat(hasBug).isFalse();
            tx.put(MOVED, "s" + row.key(), row.value().holder());
            tx.remove(SEATS, row.key());
        });
    }

    @Test
    void retryOfARowThatFailedBeforeRemovalsWereNotedIsRefused() {
        run(tx -> tx.put(SEATS, 1, new Seat("old")));
        member = member.restartedAs(moving().build());
        member.executions().forEach(execution -> execution.switchedOn(2));
        member.upgrade().executions().forEach(execution -> execution.switchedOn(3));
        hasBug = false;
        run(tx -> tx.remove(MOVED, "s1"));

        assertThatThrownBy(() -> retry(1, false)).hasMessageContaining("--unsafe-overwrite");
    }

    private boolean retry(int seat, boolean mayOverwrite) {
        return member.submit(new BuiltIn.RetryFailed("migration/move/" + seat, mayOverwrite));
    }

    @Test
    void retryUndoesNeitherAWriteNorARemoval() {
        failToMoveThreeRows();
        run(tx -> tx.put(MOVED, "s1", "new"));
        run(tx -> tx.remove(MOVED, "s2"));

        assertThatThrownBy(() -> retry(1, false)).hasMessageContaining("\"s1\" of the table moved");
        assertThatThrownBy(() -> retry(2, false)).hasMessageContaining("--unsafe-overwrite");
        assertThat(List.of(retry(3, false), retry(2, true))).containsOnly(true);
        member.submit(new BuiltIn.DiscardFailed("migration/move/1"));
        member.advance(Duration.ofSeconds(1));

        assertThat(member.rows(MOVED)).contains("'s1','value':'new'", "'s3','value':'old'");
        assertThat(Json.text(member.snapshot())).doesNotContain("raft-written");
    }

    @Test
    void retryIsRefusedForAWriteThatCameTooLateToBeNoted() {
        failToMoveThreeRows();
        run(tx -> IntStream.range(0, 20_000).forEach(n -> tx.put(MOVED, "other " + n, "")));
        run(tx -> tx.put(MOVED, "s1", "new"));

        assertThatThrownBy(() -> retry(1, false)).isInstanceOf(Refusal.class);
        assertThat(retry(2, false)).isTrue();
    }

    @Test
    void retryIsRefusedIfACommandHasWrittenTheSameValueAgain() {
        failToMoveThreeRows();
        run(tx -> tx.put(SEATS, 1, new Seat("old")));

        assertThatThrownBy(() -> retry(1, false)).isInstanceOf(Refusal.class);
    }
}
