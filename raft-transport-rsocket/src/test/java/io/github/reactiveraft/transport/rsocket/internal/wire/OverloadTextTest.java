package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.LegacyOverload;
import org.junit.jupiter.api.Test;

/** A client tells by an overload's text whether its renewals keep their priority while the command keeps its ticket. */
class OverloadTextTest {

    private final RaftException overload = new RaftException.Overloaded("is full");

    @Test
    void onlyAClientThatAsksForReasonsIsToldToKeepItsTicket() {
        assertThat(ClientErrors.text(overload, true)).isEqualTo("OVERLOADED:KEEP_TICKET is full");
        assertThat(ClientErrors.text(overload, false)).isEqualTo("OVERLOADED is full");
    }

    @Test
    void overloadWithoutAReasonIsFromAnEarlierRelease() {
        assertThat(ClientErrors.decode("n1", "OVERLOADED is full", null))
                .hasMessage("n1: is full")
                .matches(LegacyOverload::is);
        assertThat(ClientErrors.decode("n1", "OVERLOADED:KEEP_TICKET is full", null))
                .isInstanceOf(RaftException.Overloaded.class)
                .hasMessage("n1: is full")
                .matches(failure -> !LegacyOverload.is(failure));
    }

    @Test
    void refusalForALongWaitKeepsItsReasonAndItsTicket() {
        RaftException shed = FailureReason.LONG_WAIT.attachTo(new RaftException.Overloaded("waits"));

        RaftException decoded = ClientErrors.decode("n1", ClientErrors.text(shed, true), null);

        assertThat(decoded).isInstanceOf(RaftException.Overloaded.class);
        assertThat(FailureReason.of(decoded)).isEqualTo(FailureReason.LONG_WAIT);
        assertThat(LegacyOverload.is(decoded)).isFalse();
        assertThat(ClientErrors.text(shed, false)).isEqualTo("OVERLOADED waits");
    }
}
