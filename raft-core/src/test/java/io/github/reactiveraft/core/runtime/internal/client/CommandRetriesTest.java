package io.github.reactiveraft.core.runtime.internal.client;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.SessionExpired;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.Forward.Kind;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.LabLoop;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Commands that are executed once, whoever leads (thesis §6.3). */
class CommandRetriesTest {

    private static final Forward OPEN = new Forward(Kind.OPEN_SESSION, Bytes.empty());

    private final LabLoop lab = new LabLoop();
    private final Bench bench = new Bench();
    private final StatusPublisher publisher = new StatusPublisher(lab.view(), new NOPLoggerFactory(), "n1");
    private final List<Object> heard = new ArrayList<>();

    @Test
    void leaderOpensASessionAndNumbersCommands() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        hear(frontend.submit(4L));
        lab.commitAll();
        lab.commitAll();
        hear(frontend.submit(5L));
        lab.commitAll();

        assertThat(heard).containsExactly(40L, 50L);
        assertThat(lab.logged())
                .containsExactly("noop", "session", "4 of " + new Ticket(2, 1, 0), "5 of " + new Ticket(2, 2, 0));
    }

    @Test
    void commandThatIsWithdrawnBeforeTheSessionIsOpenIsNotSent() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        Disposable waiting = hear(frontend.submit(4L));

        waiting.dispose();
        lab.commitAll();
        hear(frontend.submit(5L));
        lab.commitAll();

        assertThat(lab.logged()).last().isEqualTo("5 of " + new Ticket(2, 2, 0));
        assertThat(lab.logged()).hasSize(3);
    }

    @Test
    void followerSendsTheTicketAlong() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);

        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));
        Forward command = once(new Ticket(70, 1, 0), 4);
        assertThat(bench.n2.calls()).extracting(ScriptedPeer.Call::request).containsExactly(OPEN, command);
        bench.n2.last().answer(ForwardedAnswers.done(bytes(40)));

        assertThat(heard).containsExactly(40L);
    }

    @Test
    void refusedCommandKeepsItsTicket() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));

        bench.n2.last().answer(ForwardedAnswers.failed(new NotLeader(N2, N3)));
        publish(N3);
        bench.pass(Words.HEARTBEAT);
        bench.n3.last().answer(ForwardedAnswers.done(bytes(40)));
        hear(frontend.submit(5L));

        assertThat(bench.n3.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(once(new Ticket(70, 1, 0), 4), once(new Ticket(70, 2, 0), 5));
        assertThat(heard).containsExactly(40L);
    }

    @Test
    void commandWhoseLeaderIsGoneGoesToTheNextOne() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));

        publish(N3);
        bench.pass(Words.HEARTBEAT);
        bench.n3.last().answer(ForwardedAnswers.failed(new NotLeader(N3, null)));
        bench.pass(Words.HEARTBEAT);
        bench.n3.last().answer(ForwardedAnswers.done(bytes(40)));

        assertThat(bench.n3.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(once(new Ticket(70, 1, 0), 4), once(new Ticket(70, 1, 0), 4));
        assertThat(heard).containsExactly(40L);
    }

    @Test
    void commandWithoutAnAnswerIsAskedForAgainAndSeldomer() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));

        bench.pass(Words.MAX.minusMillis(1));
        assertThat(bench.n2.calls()).hasSize(2);
        bench.passMillis(1);
        assertThat(bench.n2.calls()).hasSize(3);
        bench.pass(Words.MAX.multipliedBy(2).minusMillis(1));
        assertThat(bench.n2.calls()).hasSize(3);
        bench.passMillis(1);
        assertThat(bench.n2.calls()).hasSize(4);
        bench.n2.calls().get(1).answer(ForwardedAnswers.done(bytes(40)));

        assertThat(heard).containsExactly(40L);
    }

    /** What was asked for first may have been taken. */
    @Test
    void refusalOfASecondQuestionIsNoDefiniteAnswer() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));
        bench.pass(Words.MAX);

        bench.n2.last().answer(ForwardedAnswers.failed(new NotLeader(N2, N3)));
        bench.pass(Words.HEARTBEAT);
        List<Object> early = List.copyOf(heard);
        ScriptedPeer.Call third = bench.n2.last();
        third.answer(ForwardedAnswers.done(bytes(40)));

        assertThat(early).isEmpty();
        assertThat(third.request()).as("still the same command").isEqualTo(once(new Ticket(70, 1, 0), 4));
        assertThat(heard).containsExactly(40L);
    }

    @Test
    void refusalOfTheOnlyQuestionIsOne() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));

        bench.n2.last().answer(ForwardedAnswers.failed(new Rejected("not this one", null)));

        assertThat(heard).singleElement().isInstanceOf(Rejected.class);
    }

    @Test
    void commandThatWasRefusedGoesToTheNextLeader() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));

        bench.n2.last().answer(ForwardedAnswers.failed(new NotLeader(N2, N3)));
        publish(N3);
        bench.n3.last().answer(ForwardedAnswers.done(bytes(40)));

        assertThat(heard).containsExactly(40L);
    }

    @Test
    void sessionThatHasEndedIsFollowedByAnother() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));

        bench.n2.last().answer(ForwardedAnswers.failed(new SessionExpired("ended")));
        bench.n2.last().answer(ForwardedAnswers.done(90L));
        bench.n2.last().answer(ForwardedAnswers.done(bytes(40)));

        assertThat(bench.n2.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(OPEN, once(new Ticket(70, 1, 0), 4), OPEN, once(new Ticket(90, 1, 0), 4));
        assertThat(heard).containsExactly(40L);
    }

    @Test
    void commandsThatWaitForASessionCountAgainstTheLimits() {
        bench.limits = bench.limits.withPending(2, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = following(N2);

        for (long command = 1; command <= 3; command++) {
            hear(frontend.submit(command));
        }

        assertThat(heard).singleElement().isInstanceOf(Overloaded.class);
        bench.n2.last().answer(ForwardedAnswers.failed(new Rejected("no session", null)));
        assertThat(heard).hasSize(3);
        hear(frontend.submit(4L));
        assertThat(heard).as("there is room again").hasSize(3);
    }

    @Test
    void nodeThatStopsAnswersWhoAsksAgain() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));
        bench.n2.last().answer(ForwardedAnswers.failed(new OutcomeUnknown("who knows", null)));

        frontend.close(new Closed(N1));

        assertThat(heard).singleElement().isInstanceOf(OutcomeUnknown.class);
    }

    /** It still knows who led when it ended. */
    @Test
    void nodeThatHasEndedPassesNothingOn() {
        ClientFrontend<Long, Long, Long> frontend = following(N2);
        hear(frontend.submit(4L));
        bench.n2.last().answer(ForwardedAnswers.done(70L));
        bench.n2.last().answer(ForwardedAnswers.done(bytes(40)));

        publisher.close(new Closed(N1));
        hear(frontend.submit(5L));
        hear(Mono.defer(frontend::openSession));

        assertThat(heard).hasSize(3).startsWith(40L);
        assertThat(heard.subList(1, 3)).allSatisfy(answer -> assertThat(answer).isInstanceOf(Closed.class));
        assertThat(bench.n2.calls()).hasSize(2);
    }

    @Test
    void commandThatFindsNobodyIsNotDone() {
        hear(frontend().submit(4L));
        assertThat(heard).isEmpty();

        bench.pass(SessionPolicy.defaults().requestTimeout());

        assertThat(heard).singleElement().isInstanceOf(Unavailable.class);
    }

    @Test
    void memberGetsASessionAndItsCommandsAreTold() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        frontend.forwarded(OPEN).subscribe(heard::add);
        lab.commitAll();
        frontend.forwarded(once(new Ticket(2, 1, 0), 4)).subscribe(heard::add);
        lab.commitAll();

        assertThat(heard).containsExactly(ForwardedAnswers.done(2L), ForwardedAnswers.done(bytes(40), 3));
        assertThat(lab.logged()).containsExactly("noop", "session", "4 of " + new Ticket(2, 1, 0));
    }

    private ClientFrontend<Long, Long, Long> leading() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        lab.lead();
        return frontend;
    }

    private ClientFrontend<Long, Long, Long> following(NodeId leader) {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        publish(leader);
        return frontend;
    }

    private void publish(NodeId leader) {
        publisher.stepped(view(Role.FOLLOWER, leader, 9));
    }

    private ClientFrontend<Long, Long, Long> frontend() {
        Adder machine = new Adder();
        ClientFrontend<Long, Long, Long> frontend = new ClientFrontend<>(
                lab.loop,
                machine,
                bench.group(),
                bench.transport(),
                publisher,
                bench.time::wallMillis,
                Mono.never(),
                new RequestObserver() {});
        lab.connect(frontend.proposals());
        lab.connect(frontend.reads().requests(), frontend.reads().waiters());
        return frontend;
    }

    private Disposable hear(Mono<Long> answer) {
        return answer.subscribe(heard::add, heard::add);
    }

    private static Forward once(Ticket ticket, long value) {
        return new Forward(Kind.SUBMIT_ONCE, ticket, bytes(value));
    }

    private static Bytes bytes(long value) {
        return Bytes.of(Codec.int64().encode(value));
    }
}
