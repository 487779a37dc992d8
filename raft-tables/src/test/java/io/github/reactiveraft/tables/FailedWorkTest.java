package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** Timers, events and rows of migrations that have failed are listed until an operator retries or discards them. */
class FailedWorkTest {

    record Run() implements Command<Void> {}

    record Divide(String name) implements Command<Void> {}

    record Mail(int number) {}

    record Peek(boolean isOfNumbers) implements Query<Long> {}

    static final Table<String, Long> NUMBERS = Table.of("numbers", String.class, Long.class);
    static final Table<String, String> NOTES = Table.of("notes", String.class, String.class);

    private long divisor;
    private Consumer<Transaction> code = tx -> {};

    private ServiceBuilder release() {
        return Service.named("s")
                .table(NUMBERS, NOTES)
                .consumer(DurableConsumer.of("mailer", Mail.class))
                .query(Peek.class, (peek, view) -> view.count(peek.isOfNumbers() ? NUMBERS : NOTES, Range.all()))
                .voidCommand(Run.class, (run, tx) -> code.accept(tx))
                .voidCommand(Divide.class, (divide, tx) -> tx.put(NUMBERS, divide.name(), 10 / divisor));
    }

    private final ServiceBuilder builder = release();

    private Member member = Member.of(builder.build());

    private void run(Consumer<Transaction> handler) {
        code = handler;
        member.submit(new Run());
    }

    private List<String> ids() {
        List<String> ids = member.failed().stream().map(BuiltIn.Failed::id).toList();
        assertThat(member.status().failed()).isEqualTo(ids.size());
        return ids;
    }

    private void failTimer() {
        run(tx -> tx.schedule("t", Duration.ZERO, new Divide("a")));
        member.advance(Duration.ofSeconds(1));
    }

    @Test
    void failedTimerIsKeptAndRunsOnlyWhenItIsRetried() {
        failTimer();
        member = member.restartedAs(builder.build());
        BuiltIn.Failed failed = member.failed().get(0);
        assertThat(failed.id()).startsWith("timer/t@");
        assertThat(failed.cause()).contains("ArithmeticException");
        assertThatThrownBy(() -> member.submit(new BuiltIn.RetryFailed(failed.id(), false)))
                .hasMessageContaining("failed again");

        divisor = 2;
        member.advance(Duration.ofDays(1));
        assertThat(member.rows(NUMBERS)).isEqualTo("[]");

        assertThat(member.submit(new BuiltIn.RetryFailed(failed.id(), false))).isTrue();
        assertThat(member.submit(new BuiltIn.RetryFailed(failed.id(), false))).isFalse();
        assertThat(member.rows(NUMBERS)).contains("'value':5");
    }

    @Test
    void nextTimerOfTheSameNameDoesNotHideIt() {
        failTimer();
        failTimer();
        List<String> both = ids();

        assertThat(member.submit(new BuiltIn.DiscardFailed(both.get(0)))).isTrue();

        assertThat(ids()).containsExactly(both.get(1));
    }

    @Test
    void cancelledOrReplacedTimerStaysListedButIsNotRetried() {
        failTimer();
        failTimer();
        divisor = 1;

        run(tx -> tx.cancel("t"));

        assertThat(ids())
                .hasSize(2)
                .allSatisfy(id -> assertThatThrownBy(() -> member.submit(new BuiltIn.RetryFailed(id, false)))
                        .hasMessageContaining("cancelled"));
    }

    @Test
    void exceptionThatCannotBeDescribedFailsOnlyItsTimer() {
        run(tx -> tx.schedule("t", Duration.ZERO, new Run()));
        code = tx -> {
            throw new IndescribableException();
        };

        member.advance(Duration.ofSeconds(1));

        assertThat(member.failed())
                .singleElement()
                .extracting(BuiltIn.Failed::cause)
                .isEqualTo(IndescribableException.class.getName());
    }

    private static final class IndescribableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException("No message");
        }
    }

    @Test
    void releaseWithoutARunningMigrationDoesNotStart() {
        run(tx -> IntStream.range(0, 1_500).forEach(n -> tx.put(NUMBERS, "n" + n, 1L)));
        Member migrating = member.restartedAs(
                release().migration("m", NUMBERS, (row, tx) -> {}).build());
        migrating.apply(migrating.machine.upgradeCommand().orElseThrow());

        StepVerifier.create(release()
                        .requireFeature("m")
                        .build()
                        .machine()
                        .restore(Flux.from(migrating.machine.snapshot())))
                .verifyErrorMessage("The migration m is not over: run a release that still has it");
    }

    @Test
    void timersThatAreDueTogetherAreCutByWhatTheyWrite() {
        run(tx -> IntStream.range(0, 20).forEach(n -> tx.schedule("t" + n, Duration.ofSeconds(1), new Run())));
        code = tx -> tx.put(NOTES, "n" + tx.count(NOTES, Range.all()), "x".repeat(400_000));

        member.advance(Duration.ofSeconds(2));

        assertThat(member.read(new Peek(false))).isEqualTo(20);
        assertThat(member.log).allMatch(entry -> JsonMessage.bytesOf(entry).length < 1_500_000);
    }

    @Test
    void reportedEventIsListedUntilItIsAcknowledgedOrDiscarded() {
        run(tx -> IntStream.of(1, 2, 3).forEach(number -> tx.emit(new Mail(number))));
        long lease = member.submit(new BuiltIn.Claim("mailer")).lease();
        member.submit(new BuiltIn.Report("mailer", lease + 1, 1, "Another worker's"));
        assertThat(ids()).isEmpty();

        member.submit(new BuiltIn.Report("mailer", lease, 1, "No address"));
        member.submit(new BuiltIn.Acknowledge("mailer", lease, 0, false));
        assertThat(ids()).containsExactly("event/mailer@1");
        member.submit(new BuiltIn.Acknowledge("mailer", lease, 1, false));
        assertThat(ids()).isEmpty();

        member.submit(new BuiltIn.Report("mailer", lease, 2, "No address"));
        assertThat(member.submit(new BuiltIn.DiscardFailed("event/mailer@1"))).isFalse();
        member.submit(new BuiltIn.DiscardFailed("event/mailer@2"));
        assertThat(member.submit(new BuiltIn.Acknowledge("mailer", lease, 0, false)))
                .isFalse();
        member.advance(BuiltIn.LEASE);
        assertThat(member.submit(new BuiltIn.Claim("mailer")).events())
                .extracting(BuiltIn.Waiting::number)
                .containsExactly(3L);
    }

    @Test
    void failedRowIsMigratedByARetryUnlessItHasChanged() {
        run(tx -> Stream.of("a", "b/c").forEach(name -> tx.put(NUMBERS, name, 10L)));
        member = member.restartedAs(builder.migration(
                                "divide",
                                NUMBERS,
                                List.of(),
                                (row, tx) -> tx.put(NUMBERS, row.key(), row.value() / divisor))
                        .build())
                .upgrade();
        List<String> ids = ids();
        assertThat(ids).containsExactly("migration/divide/\"a\"", "migration/divide/\"b/c\"");
        run(tx -> tx.put(NUMBERS, "a", 4L));
        divisor = 2;

        assertThatThrownBy(() -> member.submit(new BuiltIn.RetryFailed(ids.get(0), false)))
                .hasMessageContaining("written or removed since");
        assertThat(member.submit(new BuiltIn.RetryFailed(ids.get(1), false))).isTrue();

        assertThat(member.rows(NUMBERS)).isEqualTo("[{'key':'a','value':4},{'key':'b/c','value':5}]");
    }

    @Test
    void laterMigrationsAndRetirementsWaitForAFailedRow() {
        run(tx -> tx.put(NUMBERS, "a", 10L));
        member = member.restartedAs(builder.migration(
                                "divide",
                                NUMBERS,
                                List.of(),
                                (row, tx) -> tx.put(NUMBERS, row.key(), row.value() / divisor))
                        .migration("fee", NUMBERS, List.of(), (row, tx) -> tx.put(NUMBERS, row.key(), row.value() - 1))
                        .retire("table notes")
                        .build())
                .upgrade();
        List<String> ids = ids();
        divisor = 2;
        assertThat(member.status().schema()).containsKey("table notes");
        assertThatThrownBy(() -> member.submit(new BuiltIn.RetryFailed(ids.get(1), false)))
                .hasMessageContaining("retry or discard that first");

        ids.forEach(id -> member.submit(new BuiltIn.RetryFailed(id, false)));

        assertThat(member.rows(NUMBERS)).isEqualTo("[{'key':'a','value':4}]");
        assertThat(member.upgrade().status().schema()).doesNotContainKey("table notes");
    }

    @Test
    void handlerDoesNotInheritAnInterruption() {
        run(tx -> Thread.currentThread().interrupt());

        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void migrationMayWriteOnlyTheTablesThatItNames() {
        run(tx -> tx.put(NUMBERS, "a", 1L));

        member = member.restartedAs(builder.migration("note", NUMBERS, List.of(), (row, tx) -> tx.put(NOTES, "a", ""))
                        .build())
                .upgrade();

        assertThat(member.failed())
                .singleElement()
                .extracting(BuiltIn.Failed::cause)
                .asString()
                .contains("name that among its targets");
    }

    @Test
    void migrationHoldsUpOnlyWhatTouchesIt() {
        divisor = 1;
        run(tx -> IntStream.range(0, 2_500).forEach(n -> tx.put(NUMBERS, "n" + n, 1L)));
        run(tx -> tx.schedule("t", Duration.ZERO, new Divide("timer")));
        member = member.restartedAs(
                builder.migration("negate", NUMBERS, List.of(), (row, tx) -> tx.put(NUMBERS, row.key(), -row.value()))
                        .build());
        member.apply(member.machine.upgradeCommand().orElseThrow());
        member.skip(Duration.ofMillis(1));

        run(tx -> tx.put(NOTES, "a", "served"));
        assertThat(member.read(new Peek(false))).isEqualTo(1);
        assertThatThrownBy(() -> member.read(new Peek(true))).isInstanceOf(RaftException.Unavailable.class);
        assertThatThrownBy(() -> run(tx -> tx.isEnabled("negate"))).isInstanceOf(RaftException.Unavailable.class);
        assertThatThrownBy(() -> run(tx -> {
                    tx.put(NOTES, "b", "half");
                    assertThatThrownBy(() -> tx.get(NUMBERS, "n1")).isInstanceOf(RuntimeException.class);
                }))
                .isInstanceOf(RaftException.Unavailable.class);

        member.advance(Duration.ZERO);
        member.advance(Duration.ofSeconds(2));
        run(tx -> {
            assertThat(tx.get(NOTES, "b")).isEmpty();
            assertThat(tx.get(NUMBERS, "timer")).contains(10L);
        });
        assertThat(ids()).isEmpty();
    }
}
