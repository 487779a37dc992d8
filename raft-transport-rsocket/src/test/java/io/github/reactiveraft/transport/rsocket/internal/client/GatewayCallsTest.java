package io.github.reactiveraft.transport.rsocket.internal.client;

import static io.github.reactiveraft.transport.rsocket.internal.client.ScriptedCluster.callsOver;
import static io.github.reactiveraft.transport.rsocket.internal.client.ScriptedCluster.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.TraceContext;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.util.context.Context;

/** What a remote client's gateway makes of a member's answers. */
class GatewayCallsTest {

    private static final String SEVEN = "\0\0\0\0\0\0\0\7";
    private static final String NINE = "\0\0\0\0\0\0\0\11";

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ScriptedMember first = cluster.first;
    private final ScriptedMember second = cluster.second;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void sessionNumberOfAnotherLengthOpensNoSession() {
        ClientCalls calls = callsOver(cluster.connect(first));

        first.answers(Operation.SESSION, SEVEN + "x");
        assertThat(failureOf(calls.openSession())).isInstanceOf(RaftException.Unavailable.class);

        first.answers(Operation.SESSION, SEVEN);
        assertThat(calls.openSession().block(Peers.SOON)).isEqualTo(7);
    }

    @Test
    void commandsThatCannotJoinABatchAreSentAloneAndAtOnce() {
        first.answers(Operation.SUBMIT, command -> command.equals("held") ? Mono.never() : Mono.just("done"));
        ClientCalls calls = callsOver(cluster.connect(first));
        Disposable held = Flux.range(1, 2)
                .flatMap(number -> calls.submit(new Ticket(1, number, 0), MembersTextCodec.bytes("held")))
                .subscribe();

        Flux<Bytes> results = Flux.concat(
                calls.submit(null, Bytes.empty()),
                calls.submit(new Ticket(1, 3, 2), Bytes.of(new byte[Batch.MAX_BYTES / 4])),
                calls.submit(new Ticket(1, 4, 3), Bytes.empty())
                        .contextWrite(Context.of(TraceContext.class, TraceContext.parse("traceparent:1"))));

        StepVerifier.create(results.map(MembersTextCodec::text).doOnTerminate(held::dispose))
                .expectNext("done", "done", "done")
                .expectComplete()
                .verify(Peers.SOON);
    }

    @ParameterizedTest
    @CsvSource({"OVERLOADED, Overloaded", "UNKNOWN, Unavailable", "REJECTED, Rejected"})
    void questionAboutTheMembersNeverHasAnUnknownOutcome(String code, String expected) {
        first.refuses(Operation.MEMBERS, code + " not now");

        Throwable failure = failureOf(callsOver(cluster.connect(first)).members());

        assertThat(failure.getClass().getSimpleName()).isEqualTo(expected);
    }

    @Test
    void unreadableMembersAreLikeAMemberThatDoesNotServe() {
        first.answers(Operation.MEMBERS, "no members");

        assertThat(failureOf(callsOver(cluster.connect(first)).members()))
                .isInstanceOf(RaftException.Unavailable.class);
    }

    @Test
    void diagnosisComesFromTheLeaderIfOneIsKnown() {
        first.answers(Operation.IDENTITY, "n1 " + ScriptedMember.ID + " 3 member led");
        first.reports("1 n2 " + second.endpoint(), "");
        ClusterLinks links = cluster.connect(first, second);
        links.tracker().leaders().blockFirst(Peers.SOON);

        assertThat(authorOfDiagnosis(links)).isEqualTo("n2");
    }

    @Test
    void diagnosisComesFromTheBestInformedNodeIfNoLeaderIsKnown() {
        second.answers(Operation.IDENTITY, "n2 " + ScriptedMember.ID + " 3 member led");

        assertThat(authorOfDiagnosis(cluster.connect(first, second))).isEqualTo("n2");
    }

    @Test
    void operatorReachesALearnerAtItsAddressAndAMemberWithoutOneThroughTheLeader() {
        first.reports("1 n1 " + first.endpoint(), "1\nn1 voter\nn2 learner " + second.endpoint());
        first.answers(Operation.SNAPSHOT, SEVEN);
        second.answers(Operation.SNAPSHOT, NINE);
        ClientCalls calls = callsOver(cluster.connect(first));

        assertThat(calls.snapshot(NodeId.of("n1")).block(Peers.SOON)).isEqualTo(7);
        assertThat(calls.snapshot(NodeId.of("n2")).block(Peers.SOON)).isEqualTo(9);
        assertThat(failureOf(calls.snapshot(NodeId.of("n3")))).isInstanceOf(RaftException.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource({
        "OVERLOADED, Overloaded, false",
        "UNAVAILABLE, Unavailable, true",
        "SESSION_EXPIRED, SessionExpired, true",
        "UNKNOWN, Unavailable, true"
    })
    void operatorsRequestCanBeRepeatedAndSkipsAMemberUnlessItIsOverloaded(
            String code, String expected, boolean isSkipped) {
        first.refuses(Operation.SNAPSHOT, code + " not now");
        second.answers(Operation.SNAPSHOT, NINE);
        ClientCalls calls = callsOver(cluster.connect(first, second));

        Throwable failure = failureOf(calls.snapshot(null));
        first.answers(Operation.SNAPSHOT, SEVEN);

        assertThat(failure.getClass().getSimpleName()).isEqualTo(expected);
        assertThat(calls.snapshot(null).block(Peers.SOON)).isEqualTo(isSkipped ? 9 : 7);
    }

    private String authorOfDiagnosis(ClusterLinks links) {
        first.answers(Operation.CLUSTER, "HEALTHY\t\tn1");
        second.answers(Operation.CLUSTER, "HEALTHY\t\tn2");
        return callsOver(links)
                .diagnose()
                .map(Diagnosis::sentence)
                .blockOptional(Peers.SOON)
                .orElseThrow();
    }
}
