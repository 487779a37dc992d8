package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a batch asks of the memory budget, and what its callers get if that says no. */
class BatchMemoryTest extends MachineFixture {

    record Echo(int length) implements Command<String> {}

    record Read(String padding, int length) implements Query<String> {}

    private static final String LARGE = "x".repeat(100_000);

    private final List<Long> wanted = new ArrayList<>();

    private void grant(LongPredicate isFree) {
        drawOn(new HeapBudget() {
            @Override
            public boolean tryHold(long batchBytes) {
                wanted.add(batchBytes);
                return isFree.test(batchBytes);
            }
        });
    }

    private void startEchoing() {
        member = Member.of(base().command(
                        Echo.class, (echo, tx) -> "x".repeat(tx.put(ROWS, 1, "").length() + echo.length()))
                .query(Read.class, (read, view) -> "x".repeat(read.length()))
                .build());
    }

    @Test
    void closedBatchNeitherTakesNorReturnsMemory() {
        grant(any -> true);
        LeaderExecution.Batch batch = member.begin(false);
        code = tx -> {
            tx.put(ROWS, 1, LARGE);
            batch.close();
            tx.put(ROWS, 2, LARGE);
        };

        assertThat(install(execute(batch, RUN))).isEqualTo(Outcomes.BUSY.json());
        assertThat(wanted).hasSize(1);
        assertThat(member.rows(ROWS)).isEqualTo("[]");
    }

    @Test
    void transactionThatGotNoMemoryHasNoneToReturnAndEndsTheRunAhead() {
        // The first command adds to the schema, which would end the run ahead too.
        run(tx -> {});
        grant(any -> false);
        LeaderExecution.Batch batch = member.begin(false);
        code = tx -> tx.put(ROWS, 1, LARGE);

        assertThat(install(execute(batch, RUN))).isEqualTo(Outcomes.BUSY.json());
        assertThat(wanted).hasSize(1);
        assertThat(batch.mayRunAhead()).isFalse();
    }

    @Test
    void memoryThatTheBudgetDoesNotTakeBackServesTheNextCommand() {
        grant(any -> wanted.size() == 1);
        LeaderExecution.Batch batch = member.begin(false);
        code = tx -> List.of(1, 2).forEach(n -> tx.put(ROWS, n, LARGE));
        assertThat(install(execute(batch, RUN))).isEqualTo(Outcomes.BUSY.json());

        code = tx -> tx.put(ROWS, 1, LARGE);

        assertThat(install(execute(batch, RUN))).contains("result");
        assertThat(wanted).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAnOpenBatchAssumesLargeWrites(boolean isOpen) {
        code = tx -> tx.put(ROWS, 1, LARGE);
        ServiceMessage writes = member.execute(Signature.message(RUN)).get(0);
        grant(any -> true);
        LeaderExecution.Batch batch = member.begin(false);
        if (!isOpen) {
            batch.close();
        }

        assertThat(batch.assume(
                        List.of(bytesOf(writes)),
                        member.term,
                        member.placeAfter(0).index()))
                .isEqualTo(isOpen);
        assertThat(wanted).hasSize(isOpen ? 1 : 0);
    }

    @Test
    void nothingRunsAheadOfAMigration() {
        beginMigration(base());

        assertThat(member.begin(false).mayRunAhead()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1000, 0, 60000", "50000, 100000, 99000"})
    void resultIsRefusedIfItIsLargeAndExceedsTheRoomAndHalfOfTheReserve(long room, long reserve, int fitting) {
        startEchoing();
        drawOn(new HeapBudget() {
            @Override
            public long room() {
                return room;
            }

            @Override
            public long reserve() {
                return reserve;
            }
        });

        assertThatThrownBy(() -> member.submit(new Echo(101_000)))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("result is too large");
        assertThat(member.rows(ROWS)).isEqualTo("[]");
        assertThat(member.submit(new Echo(fitting))).hasSize(fitting);
    }

    @Test
    void commandWhoseResultExceedsAnEntryChangesNothing() {
        startEchoing();

        assertThatThrownBy(() -> member.submit(new Echo(RaftLimits.MOST_ENTRY_BYTES)))
                .isInstanceOf(HandlerException.class);
        assertThat(member.rows(ROWS)).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource({"1200000, 1, rejected", "1, 1200000, rejected", "1090000, 1090000, result"})
    void queryOrAnswerBeyondTheBudgetIsRejected(int queryLength, int answerLength, String outcome) {
        startEchoing();
        drawOn(new HeapBudget() {
            @Override
            public long messageLimit() {
                return 1_100_000;
            }
        });

        ByteBuffer answer =
                member.begin(false).query(bytesOf(Signature.message(new Read("x".repeat(queryLength), answerLength))));

        assertThat(Json.tagOf(JsonMessage.bytesOf(member.machine.resultCodec().decode(answer))))
                .isEqualTo(outcome);
    }

    @Test
    void deliveryThatIsTooLargeIsRejectedSoThatItsConsumerTriesAgain() {
        drawOn(new HeapBudget() {
            @Override
            public long transactionLimit() {
                return 80_000;
            }
        });

        assertThatThrownBy(() -> run(foreignId(1), tx -> tx.put(ROWS, 1, LARGE)))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("The service is full");
        assertThatThrownBy(() -> run(foreignId(1), MachineFixture::fail)).isInstanceOf(HandlerException.class);
        assertThat(run(foreignId(1), tx -> {})).isPositive();
    }
}
