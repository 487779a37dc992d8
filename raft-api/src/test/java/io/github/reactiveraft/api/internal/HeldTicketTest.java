package io.github.reactiveraft.api.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Ticket;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldTicketTest {

    private final RaftException refusal = new RaftException.Unavailable("no leader");
    private final ClientSessions sessions = new ClientSessions(Tuning.PRODUCTION);
    private final HeldTicket held = new HeldTicket();

    @BeforeEach
    void open() {
        sessions.onOpened(7);
    }

    @Test
    void ticketCountsInTheLagAlsoWhenItsPlaceInTheWindowWasUsedBefore() {
        complete(Ticket.MAX_LAG + 1);
        held.forAttemptIn(sessions);

        complete(1);

        assertThat(next().lag()).isEqualTo(2);
    }

    @Test
    void attemptThatACancellationHasOvertakenHoldsNoTicket() {
        held.release();

        assertThat(held.forAttemptIn(sessions)).isEqualTo(new Ticket(7, 1, 0));
        assertThat(next().lag()).isZero();
    }

    @Test
    void ticketOfOneClusterIsNotSentToAnother() {
        ClientSessions other = new ClientSessions(Tuning.PRODUCTION);
        other.onOpened(9);
        held.forAttemptIn(sessions);

        assertThat(held.forAttemptIn(other)).isEqualTo(new Ticket(9, 1, 0));
        assertThat(next().lag()).isZero();
    }

    @Test
    void commandThatHasWaitedIsNoReasonForAnotherSessionOnceItIsOver() {
        HeldTicket heir = new HeldTicket();
        held.forAttemptIn(sessions);
        held.onFailure(refusal);
        held.onFailure(refusal);
        held.passTo(heir);
        heir.onFailure(refusal);
        heir.release();

        next();
        complete(Ticket.MAX_LAG);

        assertThatThrownBy(this::next).isInstanceOf(RaftException.Overloaded.class);
    }

    @Test
    void retryScopeThatIsClosedKeepsNoTicket() {
        RetryScope scope = new RetryScope();
        held.forAttemptIn(sessions);

        scope.close();
        scope.keep(held);

        assertThat(next().lag()).isZero();
    }

    /** Another thread may have chosen the session just before it ended. */
    @Test
    void sessionThatHasEndedGivesNoTicket() {
        OpenSession chosen = Objects.requireNonNull(sessions.current());
        held.forAttemptIn(sessions);

        held.onFailure(new RaftException.SessionExpired("has expired"));

        assertThat(chosen.next()).isNull();
    }

    private Ticket next() {
        return Objects.requireNonNull(new HeldTicket().forAttemptIn(sessions));
    }

    private void complete(int count) {
        for (int i = 0; i < count; i++) {
            HeldTicket other = new HeldTicket();
            assertThat(other.forAttemptIn(sessions)).isNotNull();
            other.release();
        }
    }
}
