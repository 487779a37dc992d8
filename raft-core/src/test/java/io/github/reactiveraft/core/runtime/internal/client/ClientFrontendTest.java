package io.github.reactiveraft.core.runtime.internal.client;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.ResultLost;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.Forward.Kind;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded.Outcome;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class ClientFrontendTest extends FrontendFixture {

    private final List<Forwarded> answers = new ArrayList<>();

    ClientFrontendTest() {
        machine = fragile();
    }

    /** 13 cannot be encoded, 14 is too large, 15 is a result that cannot be encoded. */
    private static Adder fragile() {
        return new Adder() {
            @Override
            public Codec<Long> commandCodec() {
                return Codec.of(
                        value -> {
                            if (value == 13) {
                                throw new IllegalArgumentException("13 brings bad luck");
                            }
                            return value == 14
                                    ? new byte[16 * 1024 * 1024 + 1]
                                    : Codec.int64().encode(value);
                        },
                        Codec.int64()::decode);
            }

            @Override
            public Codec<Long> resultCodec() {
                return Codec.of(
                        value -> {
                            if (value == 150 || value == 15) {
                                throw new IllegalArgumentException("no encoding");
                            }
                            return Codec.int64().encode(value);
                        },
                        Codec.int64()::decode);
            }
        };
    }

    @Test
    void leaderPutsCommandsIntoItsOwnLog() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        hear(frontend.submit(4L));
        lab.commitAll();

        assertThat(heard).containsExactly(40L);
        assertThat(lab.logged()).containsExactly("noop", "4");
        assertThat(bench.n2.calls()).isEmpty();
    }

    @Test
    void leaderAnswersReadsWhenItIsSureToLead() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        lab.commitAll();

        read(frontend, 4);
        List<Object> early = List.copyOf(heard);
        lab.hear(1);

        assertThat(early).isEmpty();
        assertThat(heard).containsExactly(4L);
        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void replicaAnswersLocalReadsWhoeverLeads() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        ReadToken token = ReadToken.start();

        hear(frontend.reads().read(4L, ReadMode.local(token)));
        lab.scheduler.runAll();

        assertThat(heard).containsExactly(4L);
    }

    @Test
    void followerPassesOnToTheLeader() {
        ClientFrontend<Long, Long, Long> frontend = following();

        hear(frontend.submit(4L));
        read(frontend, 5);
        bench.n2.calls().forEach(call -> call.answer(ForwardedAnswers.done(bytes(77))));
        bench.passMillis(1);
        List<Object> early = List.copyOf(heard);
        frontend.reads().waiters().applied(77);

        assertThat(early).containsExactly(77L);
        assertThat(bench.n2.calls())
                .extracting(ScriptedPeer.Call::request)
                .containsExactly(new Forward(Kind.SUBMIT, bytes(4)), new Forward(Kind.READ_INDEX, Bytes.empty()));
        assertThat(heard).as("its own state answers").containsExactly(77L, 5L);
        assertThat(lab.logged()).isEmpty();
    }

    @Test
    void nobodyKnownToLeadIsADefiniteAnswer() {
        ClientFrontend<Long, Long, Long> frontend = frontend();

        hear(frontend.submit(4L));
        read(frontend, 4);

        assertThat(heard)
                .extracting(Object::getClass)
                .containsOnly(Unavailable.class)
                .hasSize(2);
    }

    @Test
    void commandThatFoundNoLeaderFindsItLater() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        Mono<Long> command = frontend.submit(4L);
        hear(command);

        lab.lead();
        hear(command);
        lab.commitAll();
        hear(command);

        assertThat(heard).hasSize(3).endsWith(40L, 40L);
        assertThat(lab.logged()).containsExactly("noop", "4");
    }

    @Test
    void withoutForwardingTheLeaderIsNamed() {
        isForwarding = false;
        sessions = SessionPolicy.unsafeNone();
        ClientFrontend<Long, Long, Long> frontend = following();

        hear(frontend.submit(4L));
        read(frontend, 4);

        assertThat(heard)
                .hasSize(2)
                .allSatisfy(answer -> assertThat(answer)
                        .isInstanceOfSatisfying(
                                NotLeader.class,
                                cause -> assertThat(cause.leader()).contains(N2)));
        assertThat(bench.n2.calls()).isEmpty();
    }

    @Test
    void commandsWithoutAnEncodingOrTooLargeAreRejectedBeforeTheLog() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        hear(frontend.submit(13L));
        hear(frontend.submit(14L));
        lab.scheduler.runAll();

        assertThat(heard).extracting(Object::getClass).containsExactly(Rejected.class, Rejected.class);
        assertThat(heard.get(0)).asString().contains("13 brings bad luck");
        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void unreadableResultOfACommandThatWasDoneIsNotDefinitelyNotDone() {
        ClientFrontend<Long, Long, Long> frontend = following();

        hear(frontend.submit(4L));
        read(frontend, 4);
        bench.n2.calls().forEach(call -> call.answer(ForwardedAnswers.done(Bytes.of(new byte[3]))));
        bench.passMillis(1);

        assertThat(heard).extracting(Object::getClass).containsExactly(ResultLost.class, Unavailable.class);
    }

    @Test
    void leaderThatWasHeardButIsNotYetPublishedLeavesNoOutcomeUnknown() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        lab.follow();

        hear(frontend.submit(4L));

        assertThat(heard).allSatisfy(answer -> assertThat(answer).isInstanceOf(Unavailable.class));
    }

    @Test
    void commandOfAMemberIsDoneAndAnswered() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        ask(frontend, Kind.SUBMIT, bytes(4));
        ask(frontend, Kind.READ_INDEX, Bytes.empty());
        lab.commitAll();
        lab.hear(1);

        assertThat(answers).containsExactly(ForwardedAnswers.done(bytes(40), 2), ForwardedAnswers.done(1));
    }

    @Test
    void commandOfAMemberIsNotPassedOnAgain() {
        ClientFrontend<Long, Long, Long> frontend = following();

        ask(frontend, Kind.SUBMIT, bytes(4));

        assertThat(answers).singleElement().satisfies(answer -> {
            assertThat(answer.outcome()).isEqualTo(Outcome.NOT_LEADER);
            assertThat(answer.leader()).isEqualTo(N2);
        });
        assertThat(bench.n2.calls()).isEmpty();
    }

    @Test
    void whatAMemberSendsIsCheckedBeforeItReachesTheLog() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        ask(frontend, Kind.SUBMIT, Bytes.of(new byte[3]));
        ask(frontend, Kind.SUBMIT, Bytes.of(new byte[16 * 1024 * 1024 + 1]));
        lab.scheduler.runAll();

        assertThat(answers)
                .extracting(Forwarded::outcome)
                .containsOnly(Outcome.REJECTED)
                .hasSize(2);
        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void resultThatCannotBeSentIsNotDefinitelyNotDone() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        ask(frontend, Kind.SUBMIT, bytes(15));
        lab.commitAll();

        assertThat(answers).extracting(Forwarded::outcome).containsExactly(Outcome.RESULT_LOST);
    }

    @Test
    void lostLeadershipLeavesACommandOfAMemberUnknownAndItsReadNot() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        ask(frontend, Kind.SUBMIT, bytes(4));
        ask(frontend, Kind.READ_INDEX, Bytes.empty());
        lab.scheduler.runAll();

        lab.follow();

        assertThat(answers).extracting(Forwarded::outcome).containsExactly(Outcome.UNKNOWN, Outcome.UNAVAILABLE);
    }

    @Test
    void closeAnswersMembersToo() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        ask(frontend, Kind.SUBMIT, bytes(4));
        lab.scheduler.runAll();
        ask(frontend, Kind.SUBMIT, bytes(5));

        frontend.proposals().close(new Closed(Words.N1));

        assertThat(answers).extracting(Forwarded::outcome).containsExactly(Outcome.UNKNOWN, Outcome.CLOSED);
    }

    @Test
    void memberThatGivesUpInTimeWithdrawsItsCommand() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        Disposable asked =
                frontend.forwarded(new Forward(Kind.SUBMIT, bytes(4))).subscribe();

        asked.dispose();
        lab.commitAll();

        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void leaderWhoseDiskGetsNowhereTakesNoCommandsAndSaysWhatToDo() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        publisher.stepped(lab.view());
        publisher.disk(StorageHealth.FULL);

        hear(frontend.submit(4L));
        read(frontend, 4);

        assertThat(heard)
                .hasSize(2)
                .allSatisfy(refused -> assertThat(refused)
                        .isInstanceOfSatisfying(
                                RaftException.Unavailable.class,
                                unavailable -> assertThat(unavailable)
                                        .hasMessageContaining("nothing was done")
                                        .hasMessageContaining("its own disk is full")
                                        .matches(RaftException::isDefinitelyNotDone)));
        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void followerThatKnowsNoLeaderBecauseOfItsDiskSaysSo() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        publisher.disk(StorageHealth.STALLED);

        hear(frontend.submit(4L));

        assertThat(heard)
                .singleElement()
                .satisfies(refused -> assertThat(refused)
                        .isInstanceOfSatisfying(
                                RaftException.Unavailable.class,
                                unavailable -> assertThat(unavailable)
                                        .hasMessageContaining("knows no leader")
                                        .hasMessageContaining("its own disk has stalled")));
    }

    private void ask(ClientFrontend<Long, Long, Long> frontend, Kind kind, Bytes payload) {
        frontend.forwarded(new Forward(kind, payload)).subscribe(this::answered);
    }

    private void answered(RaftResponse response) {
        answers.add((Forwarded) response);
    }

    private static Bytes bytes(long value) {
        return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }
}
