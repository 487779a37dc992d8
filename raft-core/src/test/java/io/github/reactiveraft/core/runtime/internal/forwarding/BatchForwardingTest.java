package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.protocol.ViewBuilder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Mono;

/** A follower's commands share requests if the leader knows how to take them. */
class BatchForwardingTest {

    private static final Bytes RESULT = Bytes.of(new byte[] {3});
    private static final BatchOutcome DONE = new BatchOutcome.Done(RESULT);

    private final Bench bench = new Bench();
    private final List<Object> heard = new ArrayList<>();
    private final StatusPublisher publisher =
            new StatusPublisher(view(Role.FOLLOWER, N2, 5), new NOPLoggerFactory(), "n1");
    private final LeaderForwarding forwarding;
    private int lastSequence;

    BatchForwardingTest() {
        bench.carriesMessages = true;
        bench.n2.isReliable = true;
        forwarding = new LeaderForwarding(bench.group(), bench.transport(), publisher, Mono::subscribe);
    }

    @Test
    void leaderThatDoesNotKnowBatchesIsAskedOnceAndGetsEachCommandAlone() {
        submit(1);
        bench.n2.calls().get(0).answer(ForwardedAnswers.failed(new RaftException.Rejected("unknown question", null)));

        submit(20);

        assertThat(bench.n2.calls().stream().skip(1).map(call -> ((Forward) call.request()).kind()))
                .hasSize(21)
                .containsOnly(Forward.Kind.SUBMIT_ONCE);
    }

    @Test
    void eachCommandOfABatchHasItsOwnOutcome() {
        ScriptedPeer.Call batch = batchOfThree();
        assertThat(ForwardedBatch.decode(
                        PeerMessage.in(batch.request()).orElseThrow().payload()))
                .extracting(BatchItem::ticket)
                .containsExactly(ticket(9), ticket(10), ticket(11));

        batch.answer(answer(
                new BatchOutcome.Failed(new RaftException.Rejected("two\nlines", null)),
                DONE,
                new BatchOutcome.Failed(new RaftException.NotLeader(N2, N3))));

        assertThat(heard.get(0))
                .isInstanceOfSatisfying(
                        RaftException.Rejected.class,
                        refused -> assertThat(refused).hasMessage("two\nlines"));
        assertThat(heard.get(1)).isEqualTo(RESULT);
        assertThat(heard.get(2))
                .isInstanceOfSatisfying(
                        RaftException.NotLeader.class,
                        hint -> assertThat(hint.leader()).contains(N3));
        assertThat(forwarding.acknowledgedIndex()).isEqualTo(77);
    }

    @Test
    void resultThatDidNotFitIsFetchedAloneAndARefusalOfThatIsNotDefinite() {
        BatchOutcome large = new BatchOutcome.Done(Bytes.of(new byte[5 << 20]));
        batchOfThree().answer(answer(DONE, large, large));
        List<ScriptedPeer.Call> again = bench.n2.calls().subList(10, 12);
        assertThat(again)
                .extracting(call -> ((Forward) call.request()).ticket())
                .containsExactly(ticket(10), ticket(11));

        again.get(0).answer(ForwardedAnswers.done(RESULT));
        again.get(1).answer(ForwardedAnswers.failed(new RaftException.NotLeader(N2, N3)));

        assertThat(heard).hasSize(3).startsWith(RESULT, RESULT).last().isInstanceOf(RaftException.OutcomeUnknown.class);
    }

    @Test
    void refusedBatchIsNotDoneAndLaterCommandsGoAlone() {
        batchOfThree().answer(new Refused(Refused.Reason.MALFORMED, "too large"));
        submit(3);

        assertThat(heard).hasSize(3).hasOnlyElementsOfType(RaftException.Unavailable.class);
        assertThat(bench.n2.calls()).hasSize(13);
    }

    @Test
    void batchThatIsRejectedAsAWholeRejectsNoneOfItsCommands() {
        batchOfThree().answer(ForwardedAnswers.failed(new RaftException.Rejected("too large", null)));
        submit(3);

        assertThat(heard).hasSize(3).hasOnlyElementsOfType(RaftException.Unavailable.class);
        assertThat(bench.n2.calls()).hasSize(13);
    }

    @Test
    void fetchOfAResultKeepsOnlyAFailureThatDoesNotDenyTheExecution() {
        BatchOutcome tooLarge = new BatchOutcome.Failed(BatchOutcome.TOO_LARGE);
        batchOfThree().answer(answer(tooLarge, tooLarge, tooLarge));

        bench.n2.calls().get(10).answer(ForwardedAnswers.failed(new RaftException.ResultLost("forgotten", null)));
        bench.n2.calls().get(11).answer(ForwardedAnswers.failed(new RaftException.Overloaded("busy")));
        bench.n2.calls().get(12).fail(false);

        assertThat(heard)
                .extracting(Object::getClass)
                .containsExactly(
                        RaftException.ResultLost.class,
                        RaftException.OutcomeUnknown.class,
                        RaftException.OutcomeUnknown.class);
    }

    @Test
    void unreadableAnswerLeavesTheOutcomesOpen() {
        batchOfThree().answer(answer(DONE, DONE));

        assertThat(heard).hasSize(3).hasOnlyElementsOfType(RaftException.OutcomeUnknown.class);
    }

    @Test
    void malformedBatchIsRejected() {
        Bytes whole = PeerMessage.in(batchOfThree().request()).orElseThrow().payload();

        assertThatThrownBy(() -> ForwardedBatch.decode(whole.slice(0, whole.length() - 1)))
                .isInstanceOf(RaftException.Rejected.class);
    }

    @Test
    void leaderOfANewTermIsAskedAgainWhetherItKnowsBatches() {
        submit(1);
        bench.n2.calls().get(0).answer(ForwardedAnswers.failed(new RaftException.Rejected("unknown question", null)));

        publisher.stepped(
                ViewBuilder.from(view(Role.FOLLOWER, N2, 5)).term(8, N2).build());
        submit(1);

        assertThat(bench.n2.calls()).hasSize(4);
        assertThat(bench.n2.calls().get(2).request())
                .isEqualTo(bench.n2.calls().get(0).request());
    }

    @Test
    void isBlockedOnlyWhileTheLinkIsFull() {
        submit(1);
        assertThat(forwarding.isBlocked()).isFalse();

        forwarding
                .submit(N2, ticket(2), Bytes.of(new byte[64 * 1024]), () -> true)
                .subscribe();

        assertThat(forwarding.isBlocked()).isTrue();
    }

    private ScriptedPeer.Call batchOfThree() {
        submit(1);
        bench.n2.calls().get(0).answer(ForwardedAnswers.done(Bytes.empty()));
        submit(10);
        bench.n2.calls().get(1).answer(ForwardedAnswers.done(RESULT));
        heard.clear();
        return bench.n2.last();
    }

    private static Forwarded answer(BatchOutcome... outcomes) {
        return ForwardedAnswers.done(
                ForwardedBatch.encodeOutcomes(List.of(outcomes), Tuning.PRODUCTION.intOf(Limit.FORWARDED_ANSWER_BYTES)),
                77);
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            forwarding.submit(N2, ticket(++lastSequence), RESULT, () -> true).subscribe(heard::add, heard::add);
        }
    }

    /** An earlier command is still under way, so none is urgent. */
    private static Ticket ticket(int number) {
        return new Ticket(7, number + 1, number);
    }
}
