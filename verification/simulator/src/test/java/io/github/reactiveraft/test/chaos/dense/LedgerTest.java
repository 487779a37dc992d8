package io.github.reactiveraft.test.chaos.dense;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private final RaftException refusal = new RaftException.Unavailable("No leader");

    private final Ledger ledger = new Ledger(1);
    private final Link first = Link.start(0).next(ledger.newId());
    private final Link second = first.next(ledger.newId());

    private static void assertFinds(String what, Runnable observation) {
        assertThatThrownBy(observation::run)
                .isInstanceOfSatisfying(
                        Finding.class, finding -> assertThat(finding.kind()).isEqualTo(Finding.Kind.SAFETY))
                .hasMessageContaining(what);
    }

    @Test
    void acceptsOneChainOnAllReplicasAndTheAnswersThatAgreeWithIt() {
        assertThat(Stream.of(first, first, second).map(ledger::onApplied)).containsExactly(true, false, true);
        ledger.onResult(second.id(), second, 1);
        ledger.onSeen("A read shows", first, 1);
        ledger.onNotDone(ledger.newId(), refusal);

        assertThat(ledger.judgedCount()).isEqualTo(3);
    }

    @Test
    void findsACommandThatRunsTwice() {
        ledger.onApplied(first);

        assertFinds("runs twice", () -> ledger.onApplied(first.next(first.id())));
    }

    @Test
    void findsACommandThatNobodySent() {
        assertFinds("Nobody has sent", () -> ledger.onApplied(Link.start(0).next(99)));
    }

    @Test
    void findsAReplicaThatHasLostALink() {
        ledger.onApplied(first);

        assertFinds("is committed", () -> ledger.onApplied(Link.start(0).next(second.id())));
    }

    @Test
    void findsWritesThatWereMadeFromAnotherState() {
        ledger.onApplied(first);

        assertFinds(
                "was not made from",
                () -> ledger.onApplied(Link.start(0).next(7).next(second.id())));
    }

    @Test
    void findsADirtyReadBeforeItsCommandCommits() {
        assertFinds("not committed", () -> ledger.onSeen("A read shows", first, 0));
    }

    @Test
    void findsAStaleRead() {
        Stream.of(first, second).forEach(ledger::onApplied);

        assertFinds("must have a number from 2", () -> ledger.onSeen("A read shows", first, ledger.length(0)));
    }

    @Test
    void findsTheResultOfAnotherCommand() {
        ledger.onApplied(first);

        assertFinds("is answered with", () -> ledger.onResult(second.id(), first, 0));
    }

    @Test
    void findsAFalseRefusalBeforeOrAfterTheCommit() {
        ledger.onApplied(first);
        ledger.onNotDone(second.id(), refusal);

        assertFinds("No leader", () -> ledger.onNotDone(first.id(), refusal));
        assertFinds("No leader", () -> ledger.onApplied(second));
    }
}
