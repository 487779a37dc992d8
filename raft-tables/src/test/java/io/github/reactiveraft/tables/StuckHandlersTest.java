package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member stops running a handler of which two runs have never returned. Work that has no caller then waits. */
class StuckHandlersTest extends MachineFixture {

    /** Its constructor stands for any code of the user that an import runs. */
    record Slow(int number) {
        Slow {
            IN_CONSTRUCTOR.getAndSet(() -> {}).run();
        }
    }

    record Other() implements Command<Long> {}

    private static final AtomicReference<Runnable> IN_CONSTRUCTOR = new AtomicReference<>(() -> {});

    private final List<String> seen = new ArrayList<>();

    /** Runs the action from within two overdue runs, so that these have not ended and no thread is needed. */
    private void whileStuck(int runCount, Function<Integer, Object> command, Runnable action) {
        if (runCount == 0) {
            code = tx -> tx.put(OTHERS, 1, "ran");
            action.run();
            return;
        }
        LeaderExecution.Batch batch = member.begin(false);
        Runnable hang = () -> {
            batch.isOverdueAfter(Duration.ZERO);
            batch.isOverdueAfter(Duration.ofHours(1));
            batch.close();
            whileStuck(runCount - 1, command, action);
        };
        Object next = command.apply(runCount);
        code = tx -> hang.run();
        IN_CONSTRUCTOR.set(next instanceof Import ? hang : () -> {});
        execute(batch, next);
    }

    private String apply(Object command) {
        LeaderExecution.Batch batch = member.begin(false);
        ByteBuffer writes = execute(batch, command);
        batch.close();
        return install(writes);
    }

    private Optional<String> restartReason() {
        return member.machine.leaderExecution().orElseThrow().restartReason();
    }

    @Test
    void onlyThatHandlerIsDisabledAndOnlyUntilItsRunsEnd() {
        deploy(base().command(Other.class, (other, tx) -> 7L));

        whileStuck(
                2,
                Run::new,
                () -> seen.addAll(
                        List.of(apply(RUN), apply(new Other()), restartReason().orElse(""))));

        assertThat(seen)
                .satisfiesExactly(
                        disabled -> assertThat(disabled).contains("failed", "not run any more"),
                        other -> assertThat(other).isEqualTo("{\"result\":7}"),
                        reason -> assertThat(reason).contains("command Run"));
        assertThat(restartReason()).isEmpty();
    }

    @Test
    void timerWaitsInsteadOfFailing() {
        run(tx -> tx.schedule("t", SECOND, RUN));

        whileStuck(2, Run::new, () -> {
            member.skip(SECOND);
            apply(new BuiltIn.Tick());
            seen.add(member.rows(OTHERS));
        });

        assertThat(seen).containsExactly("[]");
        assertThat(failedIds()).isEmpty();
        member.advance(Duration.ofSeconds(2));
        assertThat(member.rows(OTHERS)).contains("ran");
    }

    @Test
    void migrationSlowsDownSoThatItCannotFillTheLog() {
        beginMigration(base());
        Supplier<Instant> wakeup =
                () -> member.machine.nextWakeup().orElseThrow().at();
        Instant atOnce = wakeup.get();

        whileStuck(2, Run::new, () -> seen.add(wakeup.get().toString()));

        assertThat(seen).containsExactly(atOnce.plus(SECOND).toString());
    }

    @Test
    void importStopsInsteadOfBlamingItsRows() {
        deploy(base().table(Table.of("slow", Integer.class, Slow.class)));
        Function<Integer, Object> importOf = key -> new Import(
                "slow",
                List.of(new Import.Row(key.toString(), "{\"number\":1}", Optional.empty())),
                false,
                false,
                Optional.empty());

        whileStuck(2, importOf, () -> seen.add(apply(importOf.apply(3))));

        assertThat(seen).singleElement().asString().contains("STOPPED", "not run any more");
    }

    @ParameterizedTest
    @CsvSource({"0, 'of 60000 ms, or has touched no row for 5000 ms, and'", "20, 'of 20000 ms, and'"})
    void callerOfAnOverdueRunLearnsItsLimits(int ownTimeout, String limits) {
        deploy(ownTimeout == 0 ? base() : base().handlerTimeout(Duration.ofSeconds(ownTimeout)));

        whileStuck(1, Run::new, () -> seen.add(apply(new Run(1))));

        assertThat(seen).singleElement().asString().contains("failed", limits);
    }
}
