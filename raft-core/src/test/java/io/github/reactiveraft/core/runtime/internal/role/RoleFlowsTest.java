package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.MAX;
import static io.github.reactiveraft.core.runtime.Words.MIN;
import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.entries;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ContactLapsed;
import io.github.reactiveraft.core.protocol.Event.DiskStalled;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.protocol.ViewBuilder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.HookedStorage;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

class RoleFlowsTest {

    private final Bench bench = new Bench();
    private final LogCache tail = bench.logCache(1024 * 1024);
    private final List<Event> events = new ArrayList<>();
    private final Sinks.Many<RaftView> views = Sinks.many().multicast().directBestEffort();
    private RaftView view = Words.view(Role.FOLLOWER, null, 5);
    private final DiskHealth disk = new DiskHealth(bench.group());
    private final RoleFlows roles = roles();

    @Test
    void followerIsItsElectionTimer() {
        as(Role.FOLLOWER, 1)
                .expectNoEvent(MIN)
                .expectNext(new ContactLapsed(1))
                .thenAwait(MAX.minus(MIN))
                .expectNext(new ElectionTimeout(1))
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(bench.n2.calls()).isEmpty();
    }

    @Test
    void voteThatWaitsForTheDiskHoldsBackAnElection() {
        as(Role.FOLLOWER, 1)
                .then(roles.candidacy()::onVoteWaits)
                .thenAwait(MAX)
                .expectNext(new ContactLapsed(1), new ElectionTimeout(1, false))
                .then(roles::onVoteSent)
                .thenAwait(MAX)
                .expectNext(new ContactLapsed(1), new ElectionTimeout(1))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void contactRestartsTheTimer() {
        StepVerifier.Step<Event> script = as(Role.FOLLOWER, 1);
        for (int i = 0; i < 20; i++) {
            script = script.expectNoEvent(ofMillis(400)).then(roles.electionTimer()::contact);
        }
        script.thenCancel().verify(Bench.TIMEOUT);
    }

    @Test
    void enteringTheRoleOfAFollowerRestartsTheTimer() {
        as(Role.LEADER, 1)
                .expectNoEvent(ofMillis(450))
                .then(() -> enter(Role.FOLLOWER, 2))
                .expectNoEvent(MIN)
                .expectNext(new ContactLapsed(2))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void candidateIsItsVoteRoundBesideTheTimer() {
        as(Role.CANDIDATE, 2)
                .then(() -> assertThat(bench.n2.last().request()).isInstanceOf(RequestVote.class))
                .expectNoEvent(MIN)
                .thenAwait(MAX.minus(MIN))
                .expectNext(new ElectionTimeout(2))
                .then(() -> bench.n3.last().answer(new VoteReply(7, true)))
                .expectNextMatches(BallotClosed.class::isInstance)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void preCandidateIsItsPreVoteRound() {
        runAs(Role.PRE_CANDIDATE, 2);

        assertThat(bench.n3.last().request()).isInstanceOf(PreVote.class);
    }

    @Test
    void firstPreVoteGivesWayToALongerLog() {
        runAs(Role.FOLLOWER, 1);
        enter(Role.PRE_CANDIDATE, 2);

        roles.onPreVoted(rival(0), true);
        boolean isCancelledByEqual = bench.n3.last().isCancelled();
        roles.onPreVoted(rival(1), true);

        assertThat(isCancelledByEqual).as("whose name comes later").isFalse();
        assertThat(bench.n3.last().isCancelled()).isTrue();
    }

    @Test
    void secondPreVoteGivesWayToNobody() {
        runAs(Role.FOLLOWER, 1);
        enter(Role.PRE_CANDIDATE, 2);
        enter(Role.PRE_CANDIDATE, 3);

        roles.onPreVoted(rival(1), true);

        assertThat(bench.n3.last().isCancelled()).isFalse();
    }

    private PreVote rival(int moreEntries) {
        EntryId last = view.log().lastEntry();
        return new PreVote(view.term() + 1, N2, new EntryId(last.term(), last.index() + moreEntries));
    }

    @Test
    void nextRoundEndsTheBallotsOfTheLast() {
        as(Role.CANDIDATE, 2)
                .then(() -> enter(Role.PRE_CANDIDATE, 3))
                .then(() -> assertThat(bench.n2.calls().get(0).isCancelled()).isTrue())
                .then(() -> bench.n2.calls().get(0).answer(new VoteReply(7, true)))
                .thenAwait(MAX)
                .expectNext(new ElectionTimeout(3))
                .expectNoEvent(Duration.ofNanos(1))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void leaderReplicatesToEveryPeerAndWatchesItsMajority() {
        as(Role.LEADER, 4)
                .then(() -> assertThat(List.of(bench.n2.last(), bench.n3.last()))
                        .allMatch(call -> call.range().equals("5..5")))
                .then(() -> bench.n2.last().accept())
                .expectNext(accepted(4))
                .expectNoEvent(MAX)
                .thenAwait(MIN)
                .expectNext(new QuorumLost(4))
                .expectNoEvent(MAX)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void leaderThatHearsAMajorityStays() {
        runAs(Role.LEADER, 4);

        for (int i = 0; i < 100; i++) {
            bench.n2.calls().forEach(ScriptedPeer.Call::accept);
            bench.pass(Words.HEARTBEAT);
        }

        assertThat(events).noneMatch(QuorumLost.class::isInstance);
    }

    @Test
    void viewWithMoreEntriesSendsThem() {
        as(Role.LEADER, 4)
                .then(() -> bench.n2.last().accept())
                .expectNext(accepted(4))
                .then(() -> tail.append(entries(6, 6)))
                .then(() -> view = Words.view(Role.LEADER, N1, 6))
                .then(this::changed)
                .then(() -> assertThat(bench.n2.last().range()).isEqualTo("6..6"))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void endOfTheLeadershipEndsItsRequestsTimersAndWakes() {
        StepVerifier.Step<Event> script = as(Role.LEADER, 4)
                .then(() -> bench.n2.last().accept())
                .expectNext(accepted(4))
                .expectNoEvent(Words.HEARTBEAT)
                .then(() ->
                        assertThat(calls()).as("a probe and a heartbeat each").hasSize(4))
                .then(() -> enter(Role.FOLLOWER, 5))
                .then(() ->
                        assertThat(List.of(bench.n2.last(), bench.n3.last())).allMatch(ScriptedPeer.Call::isCancelled))
                .then(() -> calls().forEach(ScriptedPeer.Call::accept));
        for (int i = 0; i < 20; i++) {
            script = script.then(this::changed).then(roles::onContact).expectNoEvent(Words.HEARTBEAT);
        }
        script.thenCancel().verify(Bench.TIMEOUT);

        assertThat(calls()).hasSize(4);
    }

    @Test
    void newLeadershipStartsWithNothingOfTheOldOne() {
        as(Role.LEADER, 4)
                .then(() -> enter(Role.FOLLOWER, 5))
                .then(() -> enter(Role.LEADER, 6))
                .then(() -> bench.n2.calls().get(0).accept())
                .then(() -> bench.n2.last().accept())
                .expectNext(accepted(6))
                .expectNoEvent(Words.HEARTBEAT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void timersOfAnEarlierFollowerAreGone() {
        runAs(Role.FOLLOWER, 0);
        for (int epoch = 1; epoch <= 50; epoch++) {
            enter(Role.FOLLOWER, epoch);
            bench.passMillis(10);
        }
        long before = bench.loop.runCount();

        bench.passMillis(995);

        assertThat(events)
                .allMatch(event -> event.equals(new ContactLapsed(50)) || event.equals(new ElectionTimeout(50)));
        assertThat(bench.loop.runCount() - before).isLessThanOrEqualTo(6);
    }

    @Test
    void leaderWhoseDiskHasStalledSaysSo() {
        runAs(Role.LEADER, 4);
        disk.writing();

        for (int i = 0; i < 40; i++) {
            bench.n2.calls().forEach(ScriptedPeer.Call::accept);
            bench.pass(Words.HEARTBEAT);
        }

        assertThat(events).contains(new DiskStalled(4)).noneMatch(QuorumLost.class::isInstance);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LEADER")
    void nobodyWhoseDiskHasStalledStartsAnElectionUntilItMoves(Role role) {
        disk.writing();
        bench.pass(ofSeconds(3));
        runAs(role, 2);
        bench.pass(Duration.ofMinutes(1));
        assertThat(events).doesNotContain(new ElectionTimeout(2));

        disk.written(1);
        bench.pass(MAX.multipliedBy(2));

        assertThat(events).contains(new ElectionTimeout(2));
    }

    @Test
    void cancelLeavesNothingBehind() {
        Disposable following = runAs(Role.LEADER, 4);
        bench.pass(Words.HEARTBEAT);

        following.dispose();
        long before = bench.loop.runCount();
        bench.pass(ofSeconds(10));
        changed();

        assertThat(bench.loop.runCount()).isEqualTo(before);
        assertThat(bench.n2.last().isCancelled()).isTrue();
    }

    @Test
    void unreadableLogFailsTheFlows() {
        tail.truncateFrom(1);
        bench.storage.holding(entries(1, 5));
        RuntimeException broken = HookedStorage.broken("Sector 7 cannot be read");
        bench.storage.beforeRead(HookedStorage.failing(broken));

        as(Role.LEADER, 4)
                .then(bench.io::runAll)
                .expectErrorMatches(broken::equals)
                .verify(Bench.TIMEOUT);
    }

    /** A script of the events of a node that begins in this role. */
    private StepVerifier.Step<Event> as(Role role, long epoch) {
        return bench.<Event>script(roles::events).then(() -> enter(role, epoch));
    }

    /** Collects the events instead, for tests of many or of none in particular. */
    private Disposable runAs(Role role, long epoch) {
        Disposable running = roles.events().subscribe(events::add);
        enter(role, epoch);
        return running;
    }

    private static Event accepted(long epoch) {
        return new AppendAnswered(epoch, Words.sender(N2), 5, new Appended(7, 5));
    }

    private List<ScriptedPeer.Call> calls() {
        return Stream.concat(bench.n2.calls().stream(), bench.n3.calls().stream())
                .toList();
    }

    private void changed() {
        views.emitNext(view, FAIL_FAST);
    }

    private RoleFlows roles() {
        tail.append(entries(1, 5));
        Flux<RaftView> changes = Flux.defer(() -> views.asFlux().startWith(view));
        return new RoleFlows(
                bench.group(),
                bench.clients(() -> view),
                new ConnectionCheck(bench.group(), bench.clients(() -> view), () -> view, () -> true),
                new RoleFlows.Views(() -> view, changes, changes),
                tail,
                bench.catalog(null),
                disk,
                bench.succession,
                admitted -> true);
    }

    private void enter(Role role, long epoch) {
        @Nullable NodeId leader = role == Role.LEADER ? N1 : null;
        RaftView base = Words.view(role, leader, view.log().lastIndex());
        view = ViewBuilder.from(base).role(role, epoch).build();
        roles.enter(view);
    }
}
