package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.view;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.Fatal;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded.Outcome;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingTickets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Mono;

class LeaderForwardingTest {

    private static final Bytes COMMAND = Bytes.of(new byte[] {1, 2});
    private static final Bytes RESULT = Bytes.of(new byte[] {3});
    private static final Refused HANDSHAKE_FIRST =
            new Refused(Refused.Reason.SENDER, "The receiver has had no handshake from this start of the sender yet");

    private final Bench bench = new Bench();
    private final StatusPublisher publisher =
            new StatusPublisher(view(Role.FOLLOWER, N2, 5), new NOPLoggerFactory(), "n1");
    private final List<Object> heard = new ArrayList<>();

    @Test
    void asksTheLeaderAndAnswersWithItsResult() {
        LeaderForwarding forwarding = forwarding();

        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));
        bench.n2.calls().get(0).answer(ForwardedAnswers.done(RESULT));
        bench.n2.calls().get(1).answer(ForwardedAnswers.done(5_000_000_000L));

        assertThat(bench.n2.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(
                        new Forward(Forward.Kind.SUBMIT, COMMAND), new Forward(Forward.Kind.READ_INDEX, Bytes.empty()));
        assertThat(heard).containsExactly(RESULT, 5_000_000_000L);
    }

    /** Pings may wait behind forwarded commands, so that only these show that the connection works. */
    @Test
    void answerProvesTheConnectionToTheLeader() {
        GroupContext group = bench.group();
        BooleanSupplier isProven = group.oneWay().outgoingProof(N2);
        LeaderForwarding forwarding = new LeaderForwarding(group, bench.transport(), publisher, Mono::subscribe);
        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        assertThat(isProven.getAsBoolean()).isFalse();

        bench.n2.last().answer(ForwardedAnswers.done(RESULT));

        assertThat(isProven.getAsBoolean()).isTrue();
    }

    @Test
    void onlyCommandOfASessionPassesAFullWindowWhateverItsLag() {
        LeaderForwarding forwarding = forwarding();
        hear(forwarding.submit(N2, new Ticket(1, 1, 0), Bytes.of(new byte[bench.limits.windowBytes()]), () -> true));

        hear(forwarding.submit(N2, new Ticket(1, 2, 1), COMMAND, () -> true));
        hear(forwarding.submit(N2, new Ticket(2, 5, 3), COMMAND, () -> true));
        forwarding
                .submit(N2, new Ticket(2, 6, 4), COMMAND, () -> true)
                .subscribe()
                .dispose();
        bench.n2.last().answer(ForwardedAnswers.done(RESULT));
        hear(forwarding.submit(N2, new Ticket(2, 7, 5), COMMAND, () -> true));

        assertThat(bench.n2.calls())
                .extracting(call -> call.request() instanceof Forward forward ? forward.ticket() : null)
                .filteredOn(Objects::nonNull)
                .containsExactly(new Ticket(1, 1, 0), new Ticket(2, 5, 3), new Ticket(2, 7, 5));
    }

    static Stream<Arguments> failures() {
        NodeId leader = NodeId.of("leader");
        return Stream.of(
                Arguments.of(new NotLeader(N2, N3), Outcome.NOT_LEADER, NotLeader.class, NotLeader.class),
                Arguments.of(new NotLeader(N2, null), Outcome.NOT_LEADER, NotLeader.class, NotLeader.class),
                Arguments.of(new Unavailable("x"), Outcome.UNAVAILABLE, Unavailable.class, Unavailable.class),
                Arguments.of(new Overloaded("x"), Outcome.OVERLOADED, Overloaded.class, Overloaded.class),
                Arguments.of(new Rejected("x", null), Outcome.REJECTED, Rejected.class, Rejected.class),
                Arguments.of(new OutcomeUnknown("x", null), Outcome.UNKNOWN, OutcomeUnknown.class, Unavailable.class),
                Arguments.of(new Closed(leader), Outcome.CLOSED, Unavailable.class, Unavailable.class),
                Arguments.of(new Fatal("x", null), Outcome.CLOSED, Unavailable.class, Unavailable.class));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void failureTravelsWithoutBecomingMoreOrLessCertain(
            RaftException cause, Outcome outcome, Class<?> ofSubmit, Class<?> ofRead) {
        LeaderForwarding forwarding = forwarding();
        Forwarded sent = ForwardedAnswers.failed(cause);

        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));
        bench.n2.calls().forEach(call -> call.answer(sent));

        assertThat(sent.outcome()).isEqualTo(outcome);
        assertThat(heard).extracting(Object::getClass).containsExactly(ofSubmit, ofRead);
        assertThat(((RaftException) heard.get(0)).isDefinitelyNotDone()).isEqualTo(cause.isDefinitelyNotDone());
        if (cause instanceof NotLeader hint) {
            assertThat(((NotLeader) heard.get(0)).leader()).isEqualTo(hint.leader());
        }
    }

    @Test
    void reasonTravelsAsDataAndOnlyAnOlderLeaderIsJudgedByItsWords() {
        String words = "The members have changed: read them again";
        Forwarded reworded = ForwardedAnswers.failed(FailureReason.CONCURRENT_CHANGE.attachTo(new Rejected("x", null)));
        Forwarded ofUser = ForwardedAnswers.failed(new Rejected(words, null));
        Forwarded ofOlderLeader = new Forwarded(Outcome.REJECTED, Bytes.empty(), words, null);

        assertThat(Stream.of(reworded, ofUser, ofOlderLeader))
                .extracting(answer -> FailureReason.of(catchThrowable(() -> ForwardedAnswers.result(N2, answer))))
                .containsExactly(
                        FailureReason.CONCURRENT_CHANGE, FailureReason.UNSPECIFIED, FailureReason.CONCURRENT_CHANGE);
    }

    @Test
    void requestThatNeverLeftWasDefinitelyNotDone() {
        hear(forwarding().submit(N2, null, COMMAND, () -> true));

        bench.n2.last().fail(false);

        assertThat(heard).singleElement().isInstanceOf(Unavailable.class);
    }

    @Test
    void lostAnswerLeavesTheOutcomeOfACommandUnknownButNotOfARead() {
        LeaderForwarding forwarding = forwarding();

        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));
        bench.n2.calls().forEach(call -> call.fail(true));

        assertThat(heard).extracting(Object::getClass).containsExactly(OutcomeUnknown.class, Unavailable.class);
    }

    @Test
    void transportThatBreaksItsContractLeavesTheOutcomeUnknown() {
        LeaderForwarding forwarding = forwarding();

        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));
        bench.n2.calls().forEach(call -> call.fail(new IllegalStateException("not what the contract says")));

        assertThat(heard).extracting(Object::getClass).containsExactly(OutcomeUnknown.class, Unavailable.class);
    }

    @ParameterizedTest
    @MethodSource("noAnswers")
    void whoDoesNotServeDidNotDoIt(RaftResponse response) {
        hear(forwarding().submit(N2, null, COMMAND, () -> true));

        bench.n2.last().answer(response);

        assertThat(heard).singleElement().isInstanceOf(Unavailable.class);
    }

    @Test
    void commandIsSentAgainUntilTheLeaderHasTheHandshake() {
        hear(forwarding().submit(N2, null, COMMAND, () -> true));

        bench.n2.last().answer(HANDSHAKE_FIRST);
        bench.pass(bench.group().timing().heartbeat());
        bench.n2.last().answer(ForwardedAnswers.done(RESULT));

        assertThat(bench.n2.calls()).hasSize(2);
        assertThat(heard).containsExactly(RESULT);
    }

    @Test
    void leaderThatNeverGetsTheHandshakeIsUnavailable() {
        RaftTiming timing = bench.group().timing();
        hear(forwarding().submit(N2, null, COMMAND, () -> true));

        for (long beat = 0; beat <= timing.electionTimeoutMax().dividedBy(timing.heartbeat()); beat++) {
            bench.n2.last().answer(HANDSHAKE_FIRST);
            bench.pass(timing.heartbeat());
        }

        assertThat(heard).singleElement().isInstanceOf(Unavailable.class);
    }

    static Stream<RaftResponse> noAnswers() {
        return Stream.of(new Refused(Refused.Reason.NOT_RUNNING, "stopping"), new Appended(1, 1));
    }

    @ParameterizedTest
    @MethodSource("newLeaders")
    void waitsOnlyAsLongAsTheLeaderIsBelievedIn(@Nullable NodeId next) {
        LeaderForwarding forwarding = forwarding();
        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));

        publisher.stepped(view(Role.FOLLOWER, N2, 9));
        List<Object> still = List.copyOf(heard);
        publisher.stepped(view(Role.FOLLOWER, next, 9));

        assertThat(still).isEmpty();
        assertThat(heard).extracting(Object::getClass).containsExactly(OutcomeUnknown.class, Unavailable.class);
        assertThat(bench.n2.calls()).allMatch(ScriptedPeer.Call::isCancelled);
    }

    static Stream<Arguments> newLeaders() {
        return Stream.of(Arguments.of(N3), Arguments.of((NodeId) null));
    }

    /** Another thread may ask between the publication of the status and that of the leader. */
    @Test
    void doesNotGiveUpForTheTimeBeforeTheLeaderWasKnown() {
        LeaderForwarding forwarding = forwarding();
        publisher.stepped(view(Role.PRE_CANDIDATE, null, 5));
        publisher
                .roles()
                .skip(1)
                .subscribe(change ->
                        hear(forwarding.submit(publisher.status().leader().orElseThrow(), null, COMMAND, () -> true)));

        publisher.stepped(view(Role.FOLLOWER, N2, 5));
        bench.n2.last().answer(ForwardedAnswers.done(RESULT));

        assertThat(heard).containsExactly(RESULT);
    }

    /** A lost answer of one must not hold up all reads that come after it. */
    @Test
    void indexIsAskedForAgainAndACommandIsNot() {
        LeaderForwarding forwarding = forwarding();
        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));

        bench.passMillis(100);
        bench.n2.last().answer(ForwardedAnswers.done(7));

        assertThat(bench.n2.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(
                        new Forward(Forward.Kind.SUBMIT, COMMAND),
                        new Forward(Forward.Kind.READ_INDEX, Bytes.empty()),
                        new Forward(Forward.Kind.READ_INDEX, Bytes.empty()));
        assertThat(heard).containsExactly(7L);
        assertThat(bench.n2.calls().get(1).isCancelled()).isTrue();
    }

    @Test
    void commandIsSentAgainOnlyWhenTheLeaderSaysThatItLacksIt() {
        Ticket ticket = new Ticket(7, 1, 0);
        Bytes payload = Bytes.of(new byte[1_000]);
        Forward command = new Forward(Forward.Kind.SUBMIT_ONCE, ticket, payload);
        RaftRequest question = PendingTickets.question(ticket).toRequest();
        bench.carriesMessages = true;
        hear(forwarding().submit(N2, ticket, payload, () -> true));

        bench.passMillis(1_000);
        bench.n2.last().answer(ForwardedAnswers.done(Bytes.of(new byte[] {1})));
        bench.passMillis(2_000);
        bench.n2.last().answer(ForwardedAnswers.done(Bytes.empty()));
        bench.n2.last().answer(ForwardedAnswers.done(RESULT));

        assertThat(bench.n2.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(command, question, question, command);
        assertThat(heard).containsExactly(RESULT);
    }

    @Test
    void refusalOfARepeatedCommandLeavesTheOutcomeUnknown() {
        bench.carriesMessages = true;
        hear(forwarding().submit(N2, new Ticket(7, 1, 0), Bytes.of(new byte[1_000]), () -> true));
        bench.passMillis(1_000);
        bench.n2.last().answer(ForwardedAnswers.done(Bytes.empty()));

        bench.n2.last().answer(ForwardedAnswers.failed(new NotLeader(N2, N3)));

        assertThat(heard).singleElement().isInstanceOf(OutcomeUnknown.class);
    }

    @Test
    void nothingIsSentAgainOverAReliableTransport() {
        bench.n2.isReliable = true;
        LeaderForwarding forwarding = forwarding();

        hear(forwarding.submit(N2, new Ticket(7, 1, 0), COMMAND, () -> true));
        hear(forwarding.openSession(N2));
        hear(forwarding.readIndex(N2));
        hear(forwarding.read(N2, COMMAND));
        bench.passMillis(60_000);

        assertThat(bench.n2.calls()).hasSize(4).noneMatch(ScriptedPeer.Call::isCancelled);
    }

    @Test
    void commandsThatWaitedInTheWindowWereDefinitelyNotDoneWhenTheLeaderIsGone() {
        LeaderForwarding forwarding = forwarding();
        Bytes large = Bytes.of(new byte[100_000]);
        hear(forwarding.submit(N2, null, large, () -> true));
        hear(forwarding.submit(N2, null, large, () -> true));

        publisher.stepped(view(Role.FOLLOWER, N3, 5));

        assertThat(heard).extracting(Object::getClass).containsExactly(OutcomeUnknown.class, Unavailable.class);
    }

    @Test
    void closeOfThisNodeLeavesTheOutcomeUnknown() {
        hear(forwarding().submit(N2, null, COMMAND, () -> true));

        publisher.close(new Closed(Words.N1));

        assertThat(heard).singleElement().isInstanceOf(OutcomeUnknown.class);
    }

    @Test
    void failureOfThisNodeLeavesTheOutcomeUnknown() {
        LeaderForwarding forwarding = forwarding();
        hear(forwarding.submit(N2, null, COMMAND, () -> true));
        hear(forwarding.readIndex(N2));

        publisher.close(new Fatal("disk full", null));

        assertThat(heard).extracting(Object::getClass).containsExactly(OutcomeUnknown.class, Unavailable.class);
    }

    private LeaderForwarding forwarding() {
        return new LeaderForwarding(bench.group(), bench.transport(), publisher, Mono::subscribe);
    }

    private void hear(Mono<?> answer) {
        answer.subscribe(heard::add, heard::add);
    }
}
