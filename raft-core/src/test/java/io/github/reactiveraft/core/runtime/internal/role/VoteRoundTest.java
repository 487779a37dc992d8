package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.HEARTBEAT;
import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static io.github.reactiveraft.core.runtime.Words.view;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Ballot;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.LogTerms;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.protocol.ViewBuilder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

class VoteRoundTest {

    private static final RaftView CANDIDATE = view(Role.CANDIDATE, null, 5);
    private static final NodeId N4 = NodeId.of("n4");
    private static final NodeId N5 = NodeId.of("n5");
    /** Too short for anybody to be asked again. */
    private static final Duration MOMENT = ofMillis(1);

    private final Bench bench = new Bench();
    private final List<ScriptedPeer> peers = new ArrayList<>();

    @Test
    void candidateAsksEverybodyAtOnceForAVoteInItsTerm() {
        round(CANDIDATE).expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);

        assertThat(peers)
                .hasSize(2)
                .allSatisfy(peer -> assertThat(peer.calls())
                        .extracting(ScriptedPeer.Call::request)
                        .containsExactly(new RequestVote(7, N1, new EntryId(7, 5))));
    }

    @Test
    void preCandidateAsksForTheTermItWouldHave() {
        round(view(Role.PRE_CANDIDATE, null, 0))
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(peer(N2).last().request()).isEqualTo(new PreVote(8, N1, EntryId.NONE));
    }

    @Test
    void closesAsSoonAsWonAndGivesUpTheSilentOnes() {
        round(CANDIDATE)
                .expectNoEvent(MOMENT)
                .then(() -> grant(N2))
                .expectNext(closed(yes(N2)))
                .expectComplete()
                .verify(Bench.TIMEOUT);

        assertThat(peer(N3).last().isCancelled()).isTrue();
    }

    @Test
    void majorityOfFiveTakesTwoMoreVotes() {
        round(of(5))
                .then(() -> grant(N2))
                .expectNoEvent(MOMENT)
                .then(() -> grant(N5))
                .expectNext(closed(yes(N2), yes(N5)))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void closesAsSoonAsLost() {
        round(of(5))
                .then(() -> deny(N2))
                .then(() -> deny(N3))
                .expectNoEvent(MOMENT)
                .then(() -> deny(N4))
                .expectNext(closed(no(N2), no(N3), no(N4)))
                .expectComplete()
                .verify(Bench.TIMEOUT);

        assertThat(peer(N5).last().isCancelled()).isTrue();
    }

    @Test
    void closesAtTheFirstSightOfALaterTerm() {
        round(of(5))
                .then(() -> answer(N2, new VoteReply(8, false)))
                .expectNext(closed(new Ballot(sender(N2), 8, false)))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void splitVoteClosesWithoutAMajorityWhenEverybodyHasAnswered() {
        round(of(4))
                .then(() -> grant(N2))
                .then(() -> deny(N3))
                .expectNoEvent(MOMENT)
                .then(() -> answer(N4, new Refused(Refused.Reason.NOT_RUNNING, "later")))
                .expectNext(closed(yes(N2), no(N3), new Ballot(sender(N4), 0, false)))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void asksAgainWhoeverDidNotAnswerForAHeartbeatInterval() {
        round(of(5))
                .then(() -> grant(N2))
                .then(() -> peer(N3).last().fail(true))
                .then(() -> peer(N4).last().fail(new IllegalStateException("not what the contract says")))
                .expectNoEvent(ofMillis(99))
                .then(() -> assertThat(askedTimes()).containsExactly(1, 1, 1, 1))
                .expectNoEvent(ofMillis(1))
                .then(() -> grant(N3))
                .expectNext(closed(yes(N2), yes(N3)))
                .expectComplete()
                .verify(Bench.TIMEOUT);

        assertThat(askedTimes()).containsExactly(1, 2, 2, 2);
    }

    /** A late answer to the first request is as good as one to the second, and no second one counts. */
    @Test
    void firstAnswerOfEachCounts() {
        round(of(5))
                .expectNoEvent(HEARTBEAT)
                .then(() -> peer(N2).calls().get(0).answer(new VoteReply(7, true)))
                .expectNoEvent(MOMENT)
                .then(() -> assertThat(peer(N2).last().isCancelled()).isTrue())
                .then(() -> grant(N3))
                .expectNext(closed(yes(N2), yes(N3)))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void keepsAsLittleAsItNeedsForAPeerThatNeverAnswers() {
        round(CANDIDATE)
                .expectNoEvent(ofSeconds(10))
                .then(() -> assertThat(peer(N3).calls())
                        .filteredOn(call -> !call.isCancelled())
                        .hasSizeBetween(1, 16))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void refusalIsNoVote() {
        round(CANDIDATE)
                .then(() -> answer(N2, new Refused(Refused.Reason.NOT_RUNNING, "later")))
                .then(() -> answer(N3, new PreVoteReply(7, true)))
                .expectNext(closed(new Ballot(sender(N2), 0, false), yes(N3)))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void yesOfWhoLostItsDataDoesNotEndTheRound() {
        Sender forgetful = new Sender(N2, Incarnation.of(99));

        round(CANDIDATE)
                .then(() -> peer(N2).last().answerAs(forgetful, new VoteReply(7, true)))
                .expectNoEvent(MOMENT)
                .then(() -> grant(N3))
                .expectNext(closed(new Ballot(forgetful, 7, true), yes(N3)))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void onlyMemberHasWonBeforeItAsks() {
        RaftView alone = ViewBuilder.from(CANDIDATE)
                .membership(Words.members(N1))
                .log(LogTerms.EMPTY, 0, 0)
                .build();

        round(alone).expectNext(closed()).expectComplete().verify(Bench.TIMEOUT);
    }

    @Test
    void cancelGivesUpAllCalls() {
        round(CANDIDATE).expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);

        assertThat(peers).hasSize(2).allMatch(peer -> peer.last().isCancelled());
    }

    private StepVerifier.Step<BallotClosed> round(RaftView view) {
        view.membership().voters().stream()
                .filter(voter -> !voter.equals(N1))
                .map(ScriptedPeer::new)
                .forEach(peers::add);
        return bench.script(() -> new VoteRound(bench.group(), () -> peers).collect(view));
    }

    private void grant(NodeId voter) {
        answer(voter, new VoteReply(7, true));
    }

    private void deny(NodeId voter) {
        answer(voter, new VoteReply(7, false));
    }

    private static Ballot yes(NodeId voter) {
        return new Ballot(sender(voter), 7, true);
    }

    private static Ballot no(NodeId voter) {
        return new Ballot(sender(voter), 7, false);
    }

    private static BallotClosed closed(Ballot... ballots) {
        return new BallotClosed(4, List.of(ballots));
    }

    private List<Integer> askedTimes() {
        return peers.stream().map(peer -> peer.calls().size()).toList();
    }

    private static RaftView of(int memberCount) {
        TreeSet<NodeId> voters = new TreeSet<>();
        for (int i = 1; i <= memberCount; i++) {
            voters.add(NodeId.of("n" + i));
        }
        return ViewBuilder.from(CANDIDATE).membership(new Membership(voters)).build();
    }

    private ScriptedPeer peer(NodeId node) {
        return peers.stream().filter(peer -> peer.id().equals(node)).findFirst().orElseThrow();
    }

    private void answer(NodeId node, RaftResponse response) {
        peer(node).last().answer(response);
    }
}
