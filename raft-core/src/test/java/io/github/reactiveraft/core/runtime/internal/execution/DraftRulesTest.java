package io.github.reactiveraft.core.runtime.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.runtime.internal.execution.DraftRules.LogEnd;
import io.github.reactiveraft.core.runtime.internal.execution.DraftRules.Writes;
import io.github.reactiveraft.core.runtime.internal.proposal.TicketKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each batch here has one command, whose writes take 100 bytes and whose number is its index. */
class DraftRulesTest {

    private static final long TERM = 2;

    private final DraftRules rules = new DraftRules(500);

    @Test
    void draftIsContinuedUponWritesThatAreInPlace() {
        executeInPlace(10);

        assertThat(rules.mayRunAhead()).isTrue();
        rules.onBatchBegun();
        assertThat(rules.hasDraft()).isTrue();
    }

    @ParameterizedTest(name = "appended in term {0} at index {1}")
    @CsvSource({"2, 11", "4, 10", "4, 7"})
    void nothingIsBuiltOnWritesThatAreNotWhereTheyWerePlanned(long term, long index) {
        begin();

        rules.onBatchEnded(new LogEnd(TERM, 10), new LogEnd(term, index), true, List.of(writes(10)));

        assertWaitsUntilApplied(index);
    }

    @Test
    void draftOfAnEarlierTermIsNotContinuedEvenIfAllItsCommandsWereRejected() {
        executeInPlace(10);
        rules.onBatchBegun();

        rules.onBatchEnded(new LogEnd(TERM, 10), new LogEnd(TERM + 2, 10), true, List.of());

        assertWaitsUntilApplied(10);
    }

    @Test
    void stateMachineMayForbidRunningAhead() {
        begin();

        rules.onBatchEnded(new LogEnd(TERM, 10), new LogEnd(TERM, 10), false, List.of(writes(10)));

        assertWaitsUntilApplied(10);
    }

    @Test
    void nothingRunsAheadOfABarrier() {
        rules.onBatchBegun();
        rules.onOfferingBarrier();

        rules.onBatchEnded(new LogEnd(TERM, 10), new LogEnd(TERM, 10), true, List.of());

        assertWaitsUntilApplied(10);
    }

    @Test
    void batchThatRunsWhileAnEarlierEntryFailsIsNotBuiltOn() {
        executeInPlace(10);
        begin();

        rules.onFailed();
        endInPlace(11);

        assertWaitsUntilApplied(11);
    }

    @Test
    void batchThatRunsWhileEarlierWritesAreLostIsNotBuiltOnEvenIfNothingElseWasAwaited() {
        executeInPlace(10);
        rules.onBatchBegun();

        rules.onApplied(10, true);
        rules.onOffering();
        endInPlace(11);

        assertWaitsUntilApplied(11);
    }

    @Test
    void draftIsGivenUpWhenItsAppliedWritesOutweighTheOthers() {
        executeInPlace(10);
        executeInPlace(11);
        executeInPlace(12);
        rules.onApplied(10, false);
        rules.onBatchBegun();
        assertThat(rules.hasDraft()).isTrue();
        rules.onOffering();
        endInPlace(13);

        rules.onApplied(11, false);
        rules.onBatchBegun();

        assertThat(rules.hasDraft()).isFalse();
        assertThat(rules.inFlight()).containsExactly(writes(12), writes(13));
    }

    @Test
    void writesThatFillTheWindowAreNotKept() {
        for (long index = 10; index < 14; index++) {
            executeInPlace(index);
        }
        assertThat(rules.inFlightBytes()).isEqualTo(400);

        executeInPlace(14);

        assertThat(rules.mayRunAhead()).isFalse();
        assertThat(rules.inFlightBytes()).isZero();
    }

    @Test
    void commandIsARepetitionOnlyWhileItsWritesAreInFlight() {
        executeInPlace(10);
        executeInPlace(11);

        rules.onApplied(10, false);

        assertThat(rules.repeats(List.of(command(10), command(11), command(12))).stream())
                .containsExactly(1);
    }

    private void assertWaitsUntilApplied(long index) {
        assertThat(rules.mayRunAhead()).isFalse();
        assertThat(rules.isIdle()).isFalse();
        assertThat(rules.hasDraft()).isFalse();

        rules.onApplied(index, false);

        assertThat(rules.isIdle()).isTrue();
        assertThat(rules.hasDraft()).isFalse();
        assertThat(rules.inFlight()).isEmpty();
        executeInPlace(index + 1);
        assertThat(rules.mayRunAhead()).isTrue();
    }

    private void executeInPlace(long index) {
        begin();
        endInPlace(index);
    }

    private void begin() {
        rules.onBatchBegun();
        rules.onOffering();
    }

    private void endInPlace(long index) {
        rules.onBatchEnded(new LogEnd(TERM, index), new LogEnd(TERM, index), true, List.of(writes(index)));
    }

    private static Writes writes(long index) {
        return new Writes(List.of(), index, 100, TicketKey.of(command(index)));
    }

    private static Proposal command(long sequence) {
        return Proposal.command(new Ticket(1, sequence, 0), Bytes.empty());
    }
}
