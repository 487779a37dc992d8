package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.HEARTBEAT;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.protocol.ViewBuilder;
import io.github.reactiveraft.core.runtime.Bench;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** The stream of heartbeats (§5.2). */
class ReplicationHeartbeatTest extends PipelineFixture {

    @Test
    void heartbeatGoesOutWhenNothingWasSentForAnInterval() {
        log(1, 10);

        StepVerifier.Step<String> script = requestsAfterMatch(2, 10);
        for (int i = 0; i < 50; i++) {
            script = script.expectNoEvent(HEARTBEAT)
                    .expectNext("heartbeat after 10")
                    .then(() -> peer.last().accept());
        }
        script.expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);

        assertThat(events).hasSize(51).endsWith(new AppendAnswered(4, sender(N2), 10, new Appended(7, 10)));
    }

    @Test
    void heartbeatDoesNotWaitForTheWindow() {
        log(1, 20);

        requestsAfterMatch(1, 10)
                .expectNext("append 11..11", "append 12..12", "append 13..13", "append 14..14")
                .then(() -> assertThat(open()).isEqualTo(WINDOW))
                .expectNoEvent(HEARTBEAT)
                .expectNext("heartbeat after 10")
                .thenAwait(HEARTBEAT.multipliedBy(4))
                .expectNextSequence(Collections.nCopies(4, "heartbeat after 10"))
                .then(() -> assertThat(open()).isEqualTo(WINDOW))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void noHeartbeatWhileAppendsFlow() {
        log(1, 10);

        StepVerifier.Step<String> script = requestsAfterMatch(2, 10);
        for (int index : IntStream.rangeClosed(11, 200).toArray()) {
            script = script.expectNoEvent(ofMillis(90))
                    .then(() -> append(index, index))
                    .expectNext("append " + index + ".." + index)
                    .then(() -> peer.last().accept());
        }
        script.expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);
    }

    @Test
    void roundOfReadsGetsItsHeartbeatAtOnce() {
        log(1, 10);

        requestsAfterMatch(2, 10)
                .then(() -> view = ViewBuilder.from(view).readRound(1).build())
                .then(this::changed)
                .expectNext("heartbeat after 10")
                .then(this::changed)
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void silentPeerGetsNoMoreThanOneHeartbeatAnInterval() {
        log(1, 10);
        follow(2);

        bench.pass(ofSeconds(30));

        assertThat(peer.heartbeats()).hasSizeLessThanOrEqualTo(300);
        assertThat(peer.calls()).hasSizeBetween(290, 330);
        assertThat(bench.loop.runCount()).isLessThan(10L * peer.calls().size());
    }

    @Test
    void answerOfAMemberThatLostItsDiskCountsForNothing() {
        log(1, 10);

        requests(2)
                .expectNext("append 10..10")
                .then(() -> peer.last().answerAs(new Sender(N2, Incarnation.of(99)), new Appended(7, 10)))
                .expectNoEvent(HEARTBEAT)
                .expectNext("append 10..10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(events).isEmpty();
    }

    /** Heartbeats would keep it a quiet follower; without them it starts an election, and is told. */
    @Test
    void oldCopyOfAMemberGetsNoHeartbeatsUntilTheMemberAnswers() {
        log(1, 10);
        Incarnation known = sender(N2).incarnation().opened(5);

        requests(2)
                .expectNext("append 10..10")
                .then(() -> view = leaderThatMet(known))
                .then(() -> peer.last().answer(new Appended(7, 10)))
                .thenAwait(HEARTBEAT.multipliedBy(3))
                .expectNext("GetStatus", "GetStatus", "GetStatus")
                .then(() -> peer.last().answerAs(new Sender(N2, known), new Status(Role.FOLLOWER, 7, null, 10, 0, 0)))
                .expectNoEvent(HEARTBEAT)
                .expectNext("append 10..10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(events).isEmpty();
    }

    private RaftView leaderThatMet(Incarnation known) {
        SortedMap<NodeId, Incarnation> met = new TreeMap<>(view.incarnations());
        met.put(N2, known);
        return ViewBuilder.from(view).incarnations(met).build();
    }

    @Test
    void rejectedHeartbeatShowsWhatThePeerHasLostAndItIsSentAgain() {
        log(1, 20);

        requestsAfterMatch(2, 20)
                .expectNoEvent(HEARTBEAT)
                .expectNext("heartbeat after 20")
                .then(() -> peer.last().reject(3))
                .expectNext("append 4..4")
                .then(() -> peer.last().accept())
                .expectNext("append 5..6", "append 7..8", "append 9..10", "append 11..12")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }
}
