package io.github.reactiveraft.tables.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.ServiceMessage;
import org.junit.jupiter.api.Test;

class RejectedOutcomeTest {

    private static final String TEXT = "Not here yet: send it again when all members are upgraded and run";

    @Test
    void requestThatNeedsAnUpgradeHasTheOutcomeThatReleasedClientsKnow() {
        ServiceMessage outcome = Outcomes.rejected(Outcomes.notYet(FailureReason.NOT_IN_SCHEMA_YET, "Not here"));

        assertThat(outcome.json()).isEqualTo("{\"rejected\":\"" + TEXT + "\"}");
        assertThatThrownBy(() -> Outcomes.open(outcome, null))
                .isExactlyInstanceOf(RaftException.NewerVersion.class)
                .hasMessage(TEXT);
    }

    @Test
    void textOfAUserIsNotTakenForThat() {
        ServiceMessage outcome = Outcomes.rejected(new IllegalArgumentException(TEXT));

        assertThatThrownBy(() -> Outcomes.open(outcome, null))
                .isExactlyInstanceOf(RaftException.Rejected.class)
                .hasMessage(TEXT);
    }
}
