package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingTickets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Mono;

/** How certain the outcome of a command with a ticket is. */
class ForwardedOutcomesTest {

    private final Bench bench = new Bench();
    private final List<Object> heard = new ArrayList<>();

    private void submit(NodeId leader) {
        StatusPublisher publisher = new StatusPublisher(Words.view(Role.FOLLOWER, N2, 5), new NOPLoggerFactory(), "n1");
        new LeaderForwarding(bench.group(), bench.transport(), publisher, Mono::subscribe)
                .submit(leader, new Ticket(7, 1, 0), Bytes.of(new byte[1]), () -> true)
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));
    }

    @Test
    void urgentCommandIsNotSentToAFormerLeader() {
        submit(N3);

        assertThat(heard).containsExactly(RaftException.Unavailable.class);
        assertThat(bench.n3.calls()).isEmpty();
    }

    @Test
    void lostResultOfARepeatedCommandStillSaysThatItWasExecuted() {
        submit(N2);
        bench.pass(Words.MAX);

        bench.n2.calls().get(1).answer(ForwardedAnswers.failed(new RaftException.ResultLost("of the test", null)));

        assertThat(heard).containsExactly(RaftException.ResultLost.class);
    }

    @Test
    void refusedQuestionDoesNotMeanThatACommandIsPending() {
        Bytes some = Bytes.of(new byte[1]);

        assertThat(PendingTickets.isYes(ForwardedAnswers.done(some))).isTrue();
        assertThat(PendingTickets.isYes(
                        new RaftResponse.Forwarded(RaftResponse.Forwarded.Outcome.REJECTED, some, "", null)))
                .isFalse();
    }
}
