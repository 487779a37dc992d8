package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Everything that clients must never see is seen by the checks of clients, in histories made by hand. */
class ClientChecksTest {

    private static final int KEY = 7;
    private static final long ANY = RegisterWrite.ANY;

    private final List<RegisterWrite> log = new ArrayList<>();
    private long now;
    private long committedCount;
    private boolean hasUncheckedNode;

    private final ClientChecks clientChecks = new ClientChecks(new ClientChecks.Witness() {
        @Override
        public Duration elapsed() {
            return Duration.ofNanos(++now);
        }

        @Override
        public List<RegisterWrite> applied() {
            return log;
        }

        @Override
        public long committedCount() {
            return Math.max(committedCount, log.size());
        }

        @Override
        public boolean hasUncheckedNode() {
            return hasUncheckedNode;
        }
    });

    private RegisterWrite begun(int client, int sequence, long expected) {
        RegisterWrite write = RegisterWrite.of(client, sequence, KEY, expected);
        clientChecks.writeBegins(write);
        return write;
    }

    private static RegisterAnswer done(RegisterWrite write) {
        return new RegisterAnswer(true, write.value());
    }

    /** A write that is in the log and was acknowledged. */
    private RegisterWrite written(int client, int sequence) {
        RegisterWrite write = begun(client, sequence, ANY);
        log.add(write);
        clientChecks.writeEnds(write, done(write));
        return write;
    }

    private void read(int client, int key, long value) {
        clientChecks.readEnds(clientChecks.readBegins(client, key), client, key, new RegisterAnswer(true, value));
    }

    private static void assertFound(String what, ThrowingCallable step) {
        assertThatExceptionOfType(Finding.class).isThrownBy(step).withMessageContaining(what);
    }

    @Test
    void soundHistoryPasses() {
        RegisterWrite first = written(1, 1);
        read(1, KEY, first.value());
        RegisterWrite swapped = begun(2, 1, first.value());
        log.add(swapped);
        clientChecks.writeEnds(swapped, done(swapped));
        RegisterWrite late = begun(1, 2, first.value());
        log.add(late);
        clientChecks.writeEnds(late, new RegisterAnswer(false, late.value()));
        clientChecks.writeRefused(begun(3, 1, ANY));
        read(3, KEY, swapped.value());
        read(3, KEY + 1, RegisterWrite.INITIAL);
        clientChecks.readFailed(clientChecks.readBegins(3, KEY));

        Verdict verdict = clientChecks.judge();

        assertThat(verdict.isLinearizable()).isTrue();
        assertThat(clientChecks.operationCount()).isEqualTo(7);
        assertThat(verdict.figures().operationCount()).isEqualTo(6);
    }

    @Test
    void writeOfUnknownOutcomeMayBeInTheLogOrNot() {
        begun(1, 1, ANY);
        RegisterWrite happened = begun(2, 1, ANY);
        log.add(happened);
        read(3, KEY, happened.value());

        assertThat(clientChecks.judge().isLinearizable()).isTrue();
        assertThat(clientChecks.operationCount()).isEqualTo(2);
    }

    @Test
    void acknowledgedWriteThatNobodyAppliedIsSeenAtOnce() {
        RegisterWrite write = begun(1, 1, ANY);

        assertFound("was acknowledged and is in no log", () -> clientChecks.writeEnds(write, done(write)));
    }

    @Test
    void refusedWriteInTheLogIsSeen() {
        RegisterWrite write = begun(1, 1, ANY);
        clientChecks.writeRefused(write);
        log.add(write);

        assertFound("was refused and is in the log", clientChecks::judge);
    }

    @Test
    void writeThatIsTwiceInTheLogIsSeenAtTheNextAnswer() {
        RegisterWrite write = written(1, 1);
        log.add(write);

        assertFound("is twice in the log", () -> written(2, 1));
    }

    @Test
    void writeThatIsTwiceInTheLogIsSeenInTheEnd() {
        log.add(written(1, 1));

        assertFound("is twice in the log", clientChecks::judge);
    }

    @Test
    void writeThatNobodySentIsSeen() {
        log.add(RegisterWrite.of(9, 9, KEY, ANY));

        assertFound("Nobody sent", clientChecks::judge);
    }

    @Test
    void answerToAnotherWriteIsSeen() {
        RegisterWrite write = begun(1, 1, ANY);
        log.add(write);

        assertFound("was answered with", () -> clientChecks.writeEnds(write, new RegisterAnswer(true, 5)));
    }

    @Test
    void phantomReadIsSeen() {
        RegisterWrite write = written(1, 1);

        assertFound("which nobody wrote there", () -> read(2, KEY, 12_345));
        assertFound("which nobody wrote there", () -> read(2, KEY + 1, write.value()));
    }

    @Test
    void readOfWhatIsNotCommittedIsSeen() {
        RegisterWrite write = begun(1, 1, ANY);

        assertFound("which is in no log", () -> read(2, KEY, write.value()));
    }

    @Test
    void uncheckedNodeMayShowACommittedValueFirst() {
        hasUncheckedNode = true;
        RegisterWrite write = begun(1, 1, ANY);
        committedCount = 1;
        clientChecks.localRead(2, KEY, done(write));
        log.add(write);

        assertThat(clientChecks.judge().isLinearizable()).isTrue();
    }

    @Test
    void dirtyReadIsSeenAlthoughItsValueIsCommittedLater() {
        hasUncheckedNode = true;
        RegisterWrite committed = begun(1, 1, ANY);
        RegisterWrite dirty = begun(3, 1, ANY);
        committedCount = 1;
        clientChecks.localRead(2, KEY, done(dirty));
        log.addAll(List.of(committed, dirty));

        assertFound("not among the 1 commands that were committed at that time", clientChecks::judge);
    }

    @Test
    void readThatGoesBackBehindAnEarlyOneIsSeen() {
        hasUncheckedNode = true;
        RegisterWrite older = written(1, 1);
        RegisterWrite newer = begun(1, 2, ANY);
        committedCount = 2;
        clientChecks.localRead(2, KEY, done(newer));
        clientChecks.localRead(2, KEY, done(older));
        log.add(newer);

        assertFound("and then, elsewhere, command 1", clientChecks::judge);
    }

    @Test
    void committedWriteThatNoCheckedMemberHasAppliedIsNotLost() {
        hasUncheckedNode = true;
        RegisterWrite write = begun(1, 1, ANY);
        committedCount = 1;
        clientChecks.writeEnds(write, done(write));

        assertThat(clientChecks.judge().isLinearizable()).isTrue();
    }

    @Test
    void readThatGoesBackIsSeen() {
        RegisterWrite older = written(1, 1);
        RegisterWrite newer = written(1, 2);
        read(2, KEY, newer.value());

        assertFound("knew of command 2", () -> read(2, KEY, older.value()));
    }

    @Test
    void readThatGoesBackToTheBeginningIsSeen() {
        RegisterWrite write = written(1, 1);
        read(2, KEY, write.value());

        assertFound("now sees command 0", () -> read(2, KEY, RegisterWrite.INITIAL));
    }

    @Test
    void readThatMissesTheClientsOwnWriteIsSeen() {
        RegisterWrite older = written(1, 1);
        written(2, 1);

        assertFound("c2 knew of command 2", () -> read(2, KEY, older.value()));
    }

    @Test
    void otherClientsMayLagWithRegardToOtherKeys() {
        RegisterWrite write = written(1, 1);

        read(1, KEY + 1, RegisterWrite.INITIAL);
        read(2, KEY, write.value());

        assertThat(clientChecks.judge().isLinearizable()).isTrue();
    }

    /** Nothing but time tells that this client should have known. */
    @Test
    void staleReadOfAClientThatKnewNothingIsNotLinearizable() {
        RegisterWrite older = written(1, 1);
        written(1, 2);

        read(2, KEY, older.value());

        assertThat(clientChecks.judge()).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void readOfASwapThatFailedIsNotLinearizable() {
        written(1, 1);
        RegisterWrite failed = begun(2, 1, 12_345);
        log.add(failed);
        clientChecks.writeEnds(failed, new RegisterAnswer(false, failed.value()));

        read(3, KEY, failed.value());

        assertThat(clientChecks.judge()).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void answerThatDiffersFromTheLogIsSeen() {
        written(1, 1);
        RegisterWrite failed = begun(2, 1, 12_345);
        log.add(failed);
        clientChecks.writeEnds(failed, done(failed));

        assertFound("was answered otherwise than the log has it", clientChecks::judge);
    }

    @Test
    void logThatContradictsTimeIsSeen() {
        RegisterWrite first = begun(1, 1, ANY);
        RegisterWrite second = RegisterWrite.of(2, 1, KEY + 1, ANY);
        log.add(second);
        log.add(first);
        clientChecks.writeEnds(first, done(first));
        clientChecks.writeBegins(second);

        assertFound("stands behind a write that was sent after its answer", clientChecks::judge);
    }

    @Test
    void writesAtTheSameTimeMayStandInAnyOrder() {
        RegisterWrite first = begun(1, 1, ANY);
        RegisterWrite second = begun(2, 1, ANY);
        log.add(second);
        log.add(first);
        clientChecks.writeEnds(first, done(first));
        clientChecks.writeEnds(second, done(second));
        read(3, KEY, first.value());

        assertThat(clientChecks.judge().isLinearizable()).isTrue();
    }
}
