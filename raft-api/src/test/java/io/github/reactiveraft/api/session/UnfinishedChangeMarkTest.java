package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UnfinishedChangeMarkTest {

    static Stream<RaftException> refusals() {
        return Stream.of(
                new RaftException.Unavailable("no leader"),
                new RaftException.Overloaded("full"),
                new RaftException.SessionExpired("expired"),
                new RaftException.Closed("closed"),
                new RaftException.Fatal("broken", new IOException("the disk")));
    }

    static Stream<Throwable> otherFailures() {
        return Stream.of(
                new IllegalStateException("a bug"),
                new RaftException.OutcomeUnknown("lost", null),
                new RaftException.Compacted("gone", 5),
                UnfinishedChange.mark(new RaftException.Unavailable("no leader")),
                UnfinishedChange.markEvenRefusal(new RaftException.Rejected("wrong", null)));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void copyKeepsItsTypeAndCauseButNoLongerSaysThatNothingWasDone(RaftException failure) {
        RaftException marked = (RaftException) UnfinishedChange.mark(failure);

        assertThat(marked).hasSameClassAs(failure).hasMessageStartingWith(String.valueOf(failure.getMessage()));
        assertThat(marked.getCause()).isSameAs(failure.getCause());
        assertThat(marked.isDefinitelyNotDone()).isFalse();
        assertThat(failure.isDefinitelyNotDone()).isTrue();
    }

    @Test
    void nodeThatDoesNotLeadAnyMoreIsUnavailable() {
        Throwable marked = UnfinishedChange.mark(new RaftException.NotLeader(NodeId.of("n1"), null));

        assertThat(marked)
                .isInstanceOfSatisfying(
                        RaftException.Unavailable.class,
                        failure -> assertThat(failure.isDefinitelyNotDone()).isFalse());
    }

    @ParameterizedTest
    @MethodSource("otherFailures")
    void failureThatIsMarkedAlreadyOrIsNoRefusalOfAChangeStays(Throwable failure) {
        assertThat(UnfinishedChange.mark(failure)).isSameAs(failure);
        assertThat(UnfinishedChange.markEvenRefusal(failure)).isSameAs(failure);
    }
}
