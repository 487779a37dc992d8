package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.protocol.Effect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedAttemptsTest {
    private static final Ticket TICKET = new Ticket((1L << 52) + 5, 1, 0);
    private final RaftException refusal = new RaftException.Unavailable("A transfer is under way");

    private final List<Throwable> failures = new ArrayList<>();
    private final RefusedAttempts attempts = new RefusedAttempts(failures::add);
    private final RefusedAttempts.OfGroup group = attempts.new OfGroup();

    private EntryId append(long term) {
        group.onAccepted(new Effect.Accepted(term, 7, List.of(Proposal.command(TICKET, Bytes.empty()))));
        return new EntryId(term, 7);
    }

    @Test
    void entryOfARefusedAttemptMustNotBeExecutedLater() {
        EntryId first = append(1);
        attempts.onRefused(TICKET, refusal);
        append(2);

        group.onExecuted(first);

        assertThat(failures).singleElement().asString().contains("1/7 is executed", "A transfer is under way");
    }

    @Test
    void executedCommandMustNotBeRefused() {
        group.onExecuted(append(1));

        attempts.onRefused(TICKET, refusal);

        assertThat(failures).hasSize(1);
    }

    @Test
    void entryOfALaterAttemptMayBeExecuted() {
        append(1);
        attempts.onRefused(TICKET, refusal);

        group.onExecuted(append(2));

        assertThat(failures).isEmpty();
    }
}
