package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.transport.rsocket.internal.client.CallRouter.Target;
import io.github.reactiveraft.transport.rsocket.internal.client.LeaderTracker.LeaderReport;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Scripted members, and a client that listens to them, in virtual time. */
class LeaderTrackerTest {

    private static final Endpoint ONE = Endpoint.toReach("one:1");
    private static final Endpoint TWO = Endpoint.toReach("two:2");
    private static final Endpoint THREE = Endpoint.toReach("three:3");

    private final VirtualTimeScheduler timers = VirtualTimeScheduler.create();
    private final Map<String, Sinks.Many<LeaderReport>> members = new TreeMap<>();
    private final List<String> heardFrom = new ArrayList<>();
    private final List<LeaderChange> changes = new ArrayList<>();
    private final LeaderTracker tracker = trackerOf(List.of(ONE, TWO, THREE), this::listenTo);
    private Disposable listening = () -> {};

    private LeaderTracker trackerOf(List<Endpoint> seeds, Function<Endpoint, Flux<LeaderReport>> reports) {
        return new LeaderTracker(seeds, reports, any -> true, timers);
    }

    private Flux<LeaderReport> listenTo(Endpoint member) {
        return member(member)
                .asFlux()
                .doOnSubscribe(begun -> heardFrom.add(member.host()))
                .doFinally(end -> heardFrom.remove(member.host()));
    }

    private Sinks.Many<LeaderReport> member(Endpoint member) {
        return members.computeIfAbsent(
                member.host(), any -> Sinks.many().replay().latest());
    }

    private void report(Endpoint member, long term, @Nullable Endpoint leader) {
        Optional<NodeId> name = Optional.ofNullable(leader).map(one -> NodeId.of(one.host()));
        report(member, new LeaderReport(new LeaderChange(term, name), leader, null));
    }

    private void report(Endpoint member, LeaderReport leaderReport) {
        member(member).tryEmitNext(leaderReport).orThrow();
        timers.advanceTime();
    }

    private Endpoint asked() {
        return tracker.target().endpoint();
    }

    private void advanceMillis(long millis) {
        timers.advanceTimeBy(Duration.ofMillis(millis));
    }

    @BeforeEach
    void listen() {
        tracker.leaders().subscribe(changes::add);
        listening = tracker.listen().subscribe();
        timers.advanceTime();
    }

    @AfterEach
    void stop() {
        listening.dispose();
        assertThat(heardFrom).isEmpty();
        timers.dispose();
    }

    @Test
    void targetAndSecondaryAreListenedTo() {
        assertThat(asked()).isEqualTo(ONE);
        assertThat(heardFrom).containsExactly("one", "two");

        report(TWO, 1, THREE);
        advanceMillis(100);

        assertThat(asked()).isEqualTo(THREE);
        assertThat(heardFrom).containsExactlyInAnyOrder("two", "three");
        assertThat(changes).containsExactly(new LeaderChange(1, Optional.of(NodeId.of("three"))));
    }

    @Test
    void leaderThatIsLeftAloneIsNotAskedAgainAndAgain() {
        listening.dispose();
        AtomicInteger requestCount = new AtomicInteger();
        listening = trackerOf(List.of(ONE), member -> {
                    // Ends what would never end.
                    assertThat(requestCount.incrementAndGet()).isLessThan(100);
                    return listenTo(member);
                })
                .listen()
                .subscribe();
        LeaderChange change = new LeaderChange(1, Optional.of(NodeId.of("one")));
        Members alone = Members.of("one").at("one", "one:1");
        report(ONE, new LeaderReport(change, ONE, alone.with("two").at("two", "two:2")));
        report(ONE, new LeaderReport(change, ONE, alone));

        member(TWO).tryEmitComplete().orThrow();
        advanceMillis(1_000);

        assertThat(requestCount).hasValue(2);
        assertThat(heardFrom).containsExactly("one");
    }

    @Test
    void lastMemberThatAnswersGetsItsTurnWithoutALeader() {
        report(ONE, 1, null);
        member(TWO).tryEmitComplete().orThrow();
        member(THREE).tryEmitComplete().orThrow();

        for (int attempt = 0; attempt < 2 && !asked().equals(ONE); attempt++) {
            tracker.reportFailure(asked());
        }

        // However long a request pauses before its next attempt, the listeners do not send it elsewhere.
        for (int pause = 0; pause < 10; pause++) {
            advanceMillis(100);
            assertThat(asked()).isEqualTo(ONE);
        }
    }

    /** The connection to the leader stays open, but nothing is received. */
    @Test
    void secondaryReportsTheNextLeaderIfTheCurrentOneIsUnreachable() {
        report(ONE, 1, ONE);
        report(TWO, 1, ONE);
        Future<Void> replaced = tracker.target().replaced().toFuture();

        report(TWO, 1, null);
        boolean isReplacedBefore = replaced.isDone();
        report(TWO, 2, TWO);
        advanceMillis(100);

        assertThat(isReplacedBefore).isFalse();
        assertThat(replaced.isDone()).isTrue();
        assertThat(asked()).isEqualTo(TWO);
        assertThat(heardFrom).as("the witness is another member").containsExactlyInAnyOrder("two", "three");
        assertThat(changes).extracting(LeaderChange::term).containsExactly(1L, 2L);
    }

    @Test
    void requestToTheFormerLeaderIsReplacedAtOnce() {
        report(ONE, 1, ONE);
        Target first = tracker.target();
        report(TWO, 2, TWO);
        assertThat(first.replaced().toFuture()).isDone();
    }

    @Test
    void outdatedReportIsIgnored() {
        report(ONE, 5, ONE);
        report(TWO, 4, THREE);
        report(TWO, 5, null);

        assertThat(asked()).isEqualTo(ONE);
        assertThat(changes).hasSize(1);
    }

    @Test
    void leaderThatReportsNoLeaderGetsNoRequests() {
        report(ONE, 5, ONE);
        report(ONE, 5, null);

        assertThat(asked()).isEqualTo(TWO);
    }

    @Test
    void failedLeaderIsUsedAgainWhenAMemberStillNamesIt() {
        report(ONE, 1, ONE);
        tracker.reportFailure(ONE);
        tracker.reportFailure(ONE);
        Endpoint meanwhile = asked();
        report(TWO, 1, ONE);
        advanceMillis(100);

        assertThat(meanwhile).isEqualTo(TWO);
        assertThat(asked()).isEqualTo(ONE);
    }

    /** One of the seeds may be the former leader, whose host is unreachable. */
    @Test
    void requestWithoutALeaderIsReplacedWhenThereIsOne() {
        report(ONE, 1, ONE);
        report(TWO, 1, ONE);
        report(TWO, 2, null);
        Target meanwhile = tracker.target();
        Future<Void> replaced = meanwhile.replaced().toFuture();
        boolean isReplacedBefore = replaced.isDone();
        report(TWO, 2, TWO);

        assertThat(meanwhile.endpoint()).isEqualTo(ONE);
        assertThat(isReplacedBefore).isFalse();
        assertThat(replaced.isDone()).isTrue();
        assertThat(changes)
                .extracting(LeaderChange::leader)
                .containsExactly(Optional.of(NodeId.of("one")), Optional.empty(), Optional.of(NodeId.of("two")));
    }

    /** An election takes milliseconds, if timeouts are short. */
    @Test
    void onlyTheSecondaryIsListenedToWhileAnElectionBegins() {
        report(ONE, 1, ONE);
        report(TWO, 1, ONE);
        report(TWO, 2, null);
        tracker.reportFailure(ONE);
        tracker.reportFailure(TWO);
        advanceMillis(99);
        List<String> atFirst = List.copyOf(heardFrom);
        advanceMillis(1);

        assertThat(atFirst).containsExactly("two");
        assertThat(heardFrom).as("not the former leader").containsExactlyInAnyOrder("two", "three");
    }

    @Test
    void withoutASecondaryAnotherMemberIsListenedToAtOnce() {
        report(ONE, 1, ONE);

        tracker.reportFailure(ONE);
        timers.advanceTime();

        assertThat(heardFrom).contains("three");
    }

    @Test
    void nextLeaderIsListenedToAtOnceAndItsFollowerLater() {
        report(ONE, 1, ONE);
        report(TWO, 1, ONE);
        tracker.reportFailure(ONE);
        advanceMillis(30);

        report(TWO, 2, TWO);
        advanceMillis(99);
        assertThat(heardFrom).containsExactly("two");

        advanceMillis(1);
        assertThat(heardFrom).hasSize(2).contains("two").doesNotHaveDuplicates();
    }

    /** All other members still name it. */
    @Test
    void deadLeaderIsRetriedWithPauses() {
        AtomicInteger tries = new AtomicInteger();
        LeaderTracker other = trackerOf(List.of(ONE, TWO), member -> {
            tries.incrementAndGet();
            return member.equals(ONE)
                    ? Flux.error(new IOException("refused"))
                    : Flux.just(new LeaderReport(new LeaderChange(1, Optional.of(NodeId.of("one"))), ONE, null))
                            .concatWith(Flux.never());
        });
        Disposable subscription = other.listen().subscribe();
        advanceMillis(1_000);

        assertThat(tries).hasValueLessThan(60);
        subscription.dispose();
    }

    @Test
    void leaderWithoutAnAddressReplacesTheFormerOne() {
        report(ONE, 1, ONE);
        report(TWO, 1, ONE);
        Future<Void> replaced = tracker.target().replaced().toFuture();

        report(TWO, new LeaderReport(new LeaderChange(2, Optional.of(NodeId.of("two"))), null, null));
        Future<Void> replacedAtOnce = tracker.target().replaced().toFuture();

        assertThat(replaced.isDone()).isTrue();
        assertThat(replacedAtOnce.isDone())
                .as("the seeds are asked in turn now")
                .isFalse();
        assertThat(asked()).isEqualTo(ONE);
    }

    /** Members may know each other by other names than each of them knows itself. */
    @Test
    void secondAddressOfTheLeaderIsUsedOnlyIfTheFirstFails() {
        Endpoint alias = Endpoint.toReach("alias:1");
        report(ONE, 1, ONE);
        Future<Void> replaced = tracker.target().replaced().toFuture();

        report(TWO, new LeaderReport(new LeaderChange(1, Optional.of(NodeId.of("one"))), alias, null));
        report(TWO, new LeaderReport(new LeaderChange(3, Optional.of(NodeId.of("one"))), alias, null));
        Endpoint before = asked();
        tracker.reportFailure(ONE);
        advanceMillis(100);
        report(THREE, new LeaderReport(new LeaderChange(3, Optional.of(NodeId.of("one"))), alias, null));

        assertThat(before).isEqualTo(ONE);
        assertThat(asked()).isEqualTo(alias);
        assertThat(replaced.isDone()).as("at the address that failed").isTrue();
    }

    @Test
    void secondaryIsAnotherMemberWhenTheLeaderWorksAgain() {
        report(ONE, 1, ONE);
        tracker.reportFailure(ONE);
        advanceMillis(100);
        report(TWO, 1, ONE);
        report(THREE, 1, ONE);
        advanceMillis(200);

        assertThat(asked()).isEqualTo(ONE);
        assertThat(heardFrom).hasSize(2).contains("one");
    }

    @Test
    void secondaryWithoutALeaderForLongIsReplaced() {
        report(ONE, 1, ONE);
        report(TWO, 1, ONE);
        report(TWO, 1, null);
        advanceMillis(2_900);
        List<String> before = List.copyOf(heardFrom);
        advanceMillis(200);

        assertThat(before).containsExactly("one", "two");
        assertThat(heardFrom).containsExactly("one", "three");
    }

    @Test
    void duplicateSeedIsNoSecondary() {
        List<Endpoint> listenedTo = new ArrayList<>();
        LeaderTracker other = trackerOf(List.of(ONE, ONE), member -> {
            listenedTo.add(member);
            return Flux.never();
        });
        Disposable subscription = other.listen().subscribe();

        assertThat(listenedTo).containsExactly(ONE);
        subscription.dispose();
    }

    @Test
    void failedMembersAreSkippedForAWhile() {
        member(ONE).tryEmitError(new IOException("gone")).orThrow();
        member(TWO).tryEmitError(new IOException("gone")).orThrow();
        List<String> atOnce = List.copyOf(heardFrom);
        advanceMillis(200);

        assertThat(atOnce).isEmpty();
        assertThat(heardFrom).contains("three");
    }

    @Test
    void secondaryMustKnowALeaderAtFirst() {
        report(ONE, 1, ONE);
        report(TWO, 0, null);
        advanceMillis(100);
        List<String> replaced = List.copyOf(heardFrom);
        report(THREE, 1, ONE);
        report(THREE, 1, null);
        advanceMillis(100);

        assertThat(replaced).containsExactly("one", "three");
        assertThat(heardFrom).containsExactly("one", "three");
    }

    @Test
    void singleSeedIsListenedToAgainAfterAFailure() {
        List<Endpoint> listenedTo = new ArrayList<>();
        LeaderTracker other = trackerOf(List.of(ONE), member -> {
            listenedTo.add(member);
            return Flux.just(new LeaderReport(new LeaderChange(1, Optional.of(NodeId.of("one"))), ONE, null))
                    .concatWith(Flux.never());
        });
        Disposable subscription = other.listen().subscribe();
        other.reportFailure(ONE);
        advanceMillis(100);

        assertThat(other.target().endpoint()).isEqualTo(ONE);
        assertThat(listenedTo).as("and again, because it failed").containsExactly(ONE, ONE);
        subscription.dispose();
    }

    @Test
    void restoredClusterIsFollowedThoughItsTermsAreLower() {
        report(ONE, new Era(1, 9).firstTerm(), ONE);
        report(TWO, new Era(1, 4).firstTerm(), THREE);
        assertThat(asked()).isEqualTo(ONE);

        tracker.reportFailure(ONE);
        report(TWO, 900, TWO);
        assertThat(changes).as("an earlier era is ignored").hasSize(1);
        report(TWO, new Era(1, 4).firstTerm(), THREE);
        assertThat(changes).last().extracting(LeaderChange::leader).isEqualTo(Optional.of(NodeId.of("three")));
    }

    @Test
    void lateReportOfAClusterThatTheClientHasLeftIsIgnored() {
        report(ONE, 5, ONE);
        advanceMillis(100);

        tracker.forget();
        report(TWO, 6, THREE);

        assertThat(tracker.hasLeader()).isFalse();
        assertThat(changes).extracting(LeaderChange::term).containsExactly(5L, 0L);
    }

    @Test
    void nodeOfAnotherRestoreIsIgnoredWhileItKnowsNoLeader() {
        long term = new Era(1, 9).firstTerm();
        report(ONE, term, ONE);
        tracker.reportFailure(ONE);

        report(TWO, new Era(1, 4).firstTerm(), null);

        assertThat(changes).extracting(LeaderChange::term).containsExactly(term);
    }

    @Test
    void leaderWithoutAnAddressIsToldButNotAsked() {
        report(ONE, withoutAddress(1, "three"));

        assertThat(changes).containsExactly(new LeaderChange(1, Optional.of(NodeId.of("three"))));
        assertThat(tracker.hasLeader()).isFalse();
        assertThat(asked()).isEqualTo(ONE);
    }

    @Test
    void reportWithoutAnAddressEndsTheWaitForALeaderOnlyIfItNamesAnother() {
        report(ONE, 1, ONE);
        Future<Void> replaced = tracker.target().replaced().toFuture();
        tracker.reportFailure(ONE);

        report(TWO, withoutAddress(2, "one"));
        assertThat(replaced).isNotDone();

        report(TWO, withoutAddress(3, "three"));
        assertThat(replaced).isDone();
        assertThat(tracker.hasLeader()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersAreTakenFromAHostThatDoesNotLeadOnlyIfItHasNoReplica(boolean hasReplica) {
        listening.dispose();
        LeaderTracker cutOff = new LeaderTracker(List.of(ONE, TWO), this::listenTo, TWO::equals, timers);
        listening = cutOff.listen().subscribe();
        report(ONE, 1, ONE);
        cutOff.reportFailure(ONE);
        Members others = Members.of("one", "three").at("one", "one:1").at("three", "three:3");
        Members told = hasReplica ? others.with("two").at("two", "two:2") : others;

        report(TWO, new LeaderReport(new LeaderChange(1, Optional.of(NodeId.of("one"))), ONE, told));

        assertThat(cutOff.members().all().contains(THREE)).isEqualTo(!hasReplica);
    }

    private static LeaderReport withoutAddress(long term, String leader) {
        return new LeaderReport(new LeaderChange(term, Optional.of(NodeId.of(leader))), null, null);
    }
}
