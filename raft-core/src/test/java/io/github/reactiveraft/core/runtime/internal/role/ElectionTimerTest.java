package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.MAX;
import static io.github.reactiveraft.core.runtime.Words.MIN;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ContactLapsed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.test.StepVerifier;

class ElectionTimerTest {

    private static final Event LAPSED = new ContactLapsed(1);
    private static final Event TIMED_OUT = new ElectionTimeout(1);

    private final Bench bench = new Bench();
    private RaftView view = Words.view(Role.FOLLOWER, Words.N3, 1);

    @Test
    @DisplayName("§5.2: election timeouts are drawn at random from an interval")
    void drawsLieBetweenTheTwoTimeouts() {
        List<Duration> waits = new ArrayList<>();
        ElectionTimer timer = timer();
        long[] since = {bench.time.nanos()};
        Disposable following = timer.follower(1)
                .filter(ElectionTimeout.class::isInstance)
                .subscribe(timeout -> {
                    waits.add(Duration.ofNanos(bench.time.nanos() - since[0]));
                    since[0] = bench.time.nanos();
                });

        bench.pass(MAX.multipliedBy(200));

        assertThat(waits)
                .hasSizeGreaterThan(200)
                .allSatisfy(wait -> assertThat(wait).isGreaterThanOrEqualTo(MIN).isLessThan(MAX));
        Set<Duration> different = new LinkedHashSet<>(waits);
        assertThat(different).hasSize(waits.size());
        following.dispose();
    }

    @Test
    void contactLapsesAtTheMinimumAndTheElectionIsDueAtTheDrawnTime() {
        drawing(ofMillis(777));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(277))
                .expectNext(TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void timeoutCountsFromWhenASlowDiskLetsTheVoteLeave() {
        drawing(ofMillis(777));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .thenAwait(ofMillis(1_200))
                .expectNext(LAPSED, TIMED_OUT)
                .then(timer::onVoteSent)
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(277))
                .expectNext(TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void contactRestartsTheSilence() {
        ElectionTimer timer = timer();

        StepVerifier.Step<Event> script = bench.script(() -> timer.follower(1));
        for (int i = 0; i < 100; i++) {
            script = script.expectNoEvent(ofMillis(499)).then(timer::contact);
        }
        script.expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(Duration.ofNanos(1))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void contactAfterTheLapseMakesItLapseAnewBeforeAnElection() {
        drawing(ofMillis(900));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(200))
                .then(timer::contact)
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(400))
                .expectNext(TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void leaderThatIsHeardAfterAStallWasNotSilent() {
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .then(() -> bench.standStill(2_000))
                .expectNoEvent(ofMillis(899))
                .then(timer::contact)
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void silenceAfterAStallIsMeasuredAsAlways() {
        drawing(ofMillis(777));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .then(() -> bench.standStill(2_000))
                .expectNoEvent(ofMillis(900))
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(277))
                .expectNext(TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void nodeThatIsLateAllTheTimeMissesItsLeaderAllTheSame() {
        List<Event> events = new ArrayList<>();
        Disposable following = timer().follower(1).subscribe(events::add);

        for (int i = 0; i < 60; i++) {
            bench.standStill(60);
            bench.passMillis(50);
        }

        assertThat(events).contains(LAPSED, TIMED_OUT);
        following.dispose();
    }

    @Test
    void repeatsWithoutEndAndNeverSpins() {
        List<Event> events = new ArrayList<>();
        Disposable following = timer().follower(1).subscribe(events::add);

        bench.pass(ofSeconds(60));

        assertThat(events).filteredOn(ElectionTimeout.class::isInstance).hasSizeBetween(60, 120);
        assertThat(bench.loop.runCount()).isLessThanOrEqualTo(4L * events.size());
        following.dispose();
    }

    @Test
    void contactCostsNoTimer() {
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe();

        for (int i = 0; i < 6_000; i++) {
            bench.passMillis(10);
            timer.contact();
        }

        assertThat(bench.loop.runCount()).isLessThanOrEqualTo(60 * 5);
        following.dispose();
    }

    @Test
    @DisplayName("§5.2: a candidate times out, too, and starts a new election")
    void ballotEndsOnceAtTheDrawnTime() {
        drawing(ofMillis(640));

        bench.script(() -> timer().ballot(9, false))
                .expectNoEvent(ofMillis(640))
                .expectNext(new ElectionTimeout(9))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void cancelLeavesNothingBehind() {
        Disposable following =
                timer().follower(1).mergeWith(timer().ballot(1, false)).subscribe();
        bench.passMillis(600);

        following.dispose();
        long before = bench.loop.runCount();
        bench.pass(ofSeconds(10));

        assertThat(bench.loop.runCount()).isEqualTo(before);
    }

    @Test
    void followersOfAPunctualLeaderStandEarlyAndInTurns() {
        assertThat(timeoutAfter(5_000, 100, 5_000)).isEqualTo(550);
        view = Words.view(Role.FOLLOWER, Words.N2, 1);
        assertThat(timeoutAfter(5_000, 100, 5_000)).isEqualTo(775);
    }

    @Test
    void newLeaderIsNotPunctualYet() {
        assertThat(timeoutAfter(0, 100, 4_000)).isEqualTo(800);
    }

    @Test
    void gapAtTheBeginningIsForgiven() {
        assertThat(timeoutAfter(4_900, 301, 5_000)).isEqualTo(550);
    }

    @Test
    void refusedPreVoteEndsTheWaitAfterLapsedContact() {
        drawing(ofMillis(900));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(100))
                .then(timer::onRefusedPreVote)
                .expectNext(TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void refusedPreVoteDoesNotShortenTheShortestTimeout() {
        drawing(ofMillis(900));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .expectNoEvent(ofMillis(400))
                .then(timer::onRefusedPreVote)
                .expectNoEvent(ofMillis(100))
                .expectNext(LAPSED, TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void refusedPreVoteCountsOnlyInItsOwnSilence() {
        drawing(ofMillis(900));
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(100))
                .then(timer::contact)
                .then(timer::onRefusedPreVote)
                .expectNoEvent(ofMillis(100))
                .then(timer::contact)
                .expectNoEvent(MIN)
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(399))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void refusedPreVoteEndsTheWaitForATurn() {
        ElectionTimer timer = timer();

        bench.script(() -> timer.follower(1))
                .then(() -> timer.expireEarly(1))
                .expectNext(LAPSED)
                .expectNoEvent(ofMillis(10))
                .then(timer::onRefusedPreVote)
                .expectNext(TIMED_OUT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void leaderThatWasLateGetsMoreTimeForTenMinutes() {
        assertThat(timeoutAfter(5_000, 300, 5_000)).isEqualTo(550);
        assertThat(timeoutAfter(5_000, 301, 599_000)).isEqualTo(850);
        assertThat(timeoutAfter(5_000, 301, 600_000)).isEqualTo(550);
    }

    /** The leader sends heartbeats for a time, leaves a gap, sends more, and falls silent; all in milliseconds. */
    private long timeoutAfter(long before, long gap, long punctual) {
        drawing(ofMillis(800));
        ElectionTimer timer = timer();
        List<Long> timeouts = new ArrayList<>();
        timer.follower(1).ofType(ElectionTimeout.class).next().subscribe(timeout -> timeouts.add(bench.time.nanos()));
        timer.contact();
        for (long passed = -before; passed <= punctual; passed += 100) {
            bench.passMillis(passed == 0 ? gap : 100);
            timer.contact();
        }
        long lastContact = bench.time.nanos();
        bench.pass(MAX);
        return Math.round((timeouts.get(0) - lastContact) / 1e6);
    }

    private ElectionTimer timer() {
        return new ElectionTimer(bench.group(), () -> view);
    }

    private void drawing(Duration wait) {
        bench.random = new RandomGenerator() {
            @Override
            public long nextLong() {
                return 0;
            }

            @Override
            public long nextLong(long origin, long bound) {
                return wait.toNanos();
            }
        };
    }
}
