package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which rows of a migration are listed as failed, and when their retry is refused. */
class FailedRowsTest extends MachineFixture {

    private static final Table<Integer, String> THIRD = Table.of("third", Integer.class, String.class);

    private boolean hasBug = true;

    private ServiceBuilder migrating(BiConsumer<Row<Integer, String>, Transaction> function) {
        return base().migration("move", ROWS, List.of(OTHERS), (row, tx) -> {
            if (hasBug) {
                throw new Refusal("It has a bug");
            }
            function.accept(row, tx);
        });
    }

    private ServiceBuilder moving() {
        return migrating((row, tx) -> tx.put(OTHERS, row.key(), "moved"));
    }

    private void failFor(int rowCount, ServiceBuilder release) {
        fill(rowCount);
        deploy(release);
        hasBug = false;
    }

    private void assertRetryRefused(String id, String why) {
        assertThatThrownBy(() -> retry(id)).isInstanceOf(Refusal.class).hasMessageContaining(why);
        assertThat(failedIds()).contains(id);
    }

    @Test
    void removalIsNotedWhenNoMoreWritesAre() {
        failFor(2, moving());
        run(tx -> IntStream.rangeClosed(1, 20_000).forEach(n -> tx.put(OTHERS, -n, "")));

        run(tx -> tx.put(OTHERS, 0, "new"));
        run(tx -> tx.remove(OTHERS, 0));

        assertRetryRefused("migration/move/0", "--unsafe-overwrite");
        assertThat(retry("migration/move/1")).isTrue();
    }

    @Test
    void rowIsNotedOnlyOnce() {
        failFor(1, moving());
        code = tx -> tx.put(OTHERS, 0, "new");

        assertThat(member.execute(Signature.message(RUN), Signature.message(RUN)))
                .map(writes -> Json.text(JsonMessage.bytesOf(writes)).contains("raft-written"))
                .containsExactly(true, false);
    }

    @Test
    void laterFailureDoesNotPassOffTheNotesAsCompleteForARowThatFailedBeforeTheyWereKept() {
        fill(1);
        member = member.restartedAs(moving().build());
        switchOn(2);
        member.upgrade();
        run(tx -> tx.put(OTHERS, 0, "new"));

        deploy(moving().migration("next", ROWS, List.of(), (row, tx) -> {}));
        hasBug = false;

        assertThat(failedIds()).containsExactly("migration/move/0", "migration/next/0");
        assertRetryRefused("migration/move/0", "--unsafe-overwrite");
    }

    @Test
    void removalBeyondTheLimitOfATransactionStillRefusesTheRetry() {
        failFor(1, moving());

        run(tx -> IntStream.rangeClosed(-100_000, 0).forEach(key -> tx.remove(OTHERS, key)));

        assertRetryRefused("migration/move/0", "--unsafe-overwrite");
    }

    @Test
    void retryDoesNotReplaceATimerThatACommandHasSet() {
        failFor(2, migrating((row, tx) -> tx.schedule("t" + row.key(), Duration.ofDays(1), RUN)));

        run(tx -> tx.schedule("t0", Duration.ofDays(2), RUN));

        assertRetryRefused("migration/move/0", "raft-timers");
        assertThat(retry("migration/move/1")).isTrue();
        assertThat(member.status().timers()).isEqualTo(2);
    }

    @Test
    void retryDoesNotUndoWhatAnotherMigrationHasCarriedIntoItsTarget() {
        deploy(base().table(THIRD));
        run(tx -> tx.put(THIRD, 0, "carried"));
        failFor(
                2,
                moving().migration(
                                "carry", THIRD, List.of(OTHERS), (row, tx) -> tx.put(OTHERS, row.key(), row.value())));

        assertRetryRefused("migration/move/0", "--unsafe-overwrite");
        assertThat(retry("migration/move/1")).isTrue();
    }

    @Test
    void retryIsRefusedForARowThatWasRemoved() {
        failFor(1, moving());

        run(tx -> tx.remove(ROWS, 0));

        assertRetryRefused("migration/move/0", "written or removed since");
    }

    @Test
    void retryIsRefusedByAReleaseWithoutTheMigration() {
        failFor(1, moving());

        deploy(base().requireFeature("move"));

        assertRetryRefused("migration/move/0", "cannot run for this any more");
    }

    @Test
    void retryWaitsForAnotherMigration() {
        run(tx -> List.of(1, 2).forEach(key -> tx.put(OTHERS, key, "")));
        failFor(1, moving());
        member = member.restartedAs(
                moving().migration("next", OTHERS, List.of(), (row, tx) -> {}).build());
        step(member.machine.upgradeCommand().orElseThrow());

        assertRetryRefused("migration/move/0", "A migration is running");

        member.advance(SECOND);
        assertThat(retry("migration/move/0")).isTrue();
    }

    @Test
    void retryDoesNotHideFromALaterMigrationThatItsRowHasChanged() {
        failFor(1, moving());
        run(tx -> tx.put(ROWS, 0, "changed"));
        deploy(moving().migration("next", ROWS, List.of(), (row, tx) -> {}));
        run(tx -> tx.put(ROWS, 0, "old"));

        assertThat(retry("migration/move/0")).isTrue();

        assertRetryRefused("migration/next/0", "written or removed since");
    }

    @Test
    void rowsBeyondTenThousandAreListedOnlyWhileThereIsRoom() {
        fill(10_003);
        member = member.restartedAs(moving().build());
        ServiceMessage tick = Signature.message(new BuiltIn.Tick());
        member.apply(member.machine.upgradeCommand().orElseThrow());
        limitHeap(0);
        IntStream.range(0, 9).forEach(portion -> member.apply(tick));
        assertThat(member.status().failed()).isEqualTo(10_000);

        step(tick);
        assertThat(member.failed().get(0))
                .extracting(BuiltIn.Failed::id, BuiltIn.Failed::work)
                .containsExactly("migration/move/", "10000");

        limitHeap(Long.MAX_VALUE);
        step(tick);
        assertThat(member.status().failed()).isEqualTo(10_002);

        step(Signature.message(new BuiltIn.SetLimits(2_000_000, 1_000)));
        assertThat(member.status().failed()).isEqualTo(10_002);
        assertThat(member.failed().get(0).work()).isEqualTo("10002");
        assertRetryRefused("migration/move/", "cannot run for this any more");
    }

    @Test
    void failedWorkIsReadAfterAnId() {
        failFor(3, moving());

        assertThat(member.read(new BuiltIn.GetFailed("migration/move/1")))
                .extracting(BuiltIn.Failed::id)
                .containsExactly("migration/move/2");
    }
}
