package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.MAX;
import static io.github.reactiveraft.core.runtime.Words.MIN;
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
        drawing(Duration.ofMillis(777));

        StepVerifier.withVirtualTime(() -> timer().follower(3), () -> bench.clock, Long.MAX_VALUE)
                .expectSubscription()
                .expectNoEvent(Duration.ofMillis(500).minusNanos(1))
                .thenAwait(Duration.ofNanos(1))
                .expectNext(new ContactLapsed(3))
                .expectNoEvent(Duration.ofMillis(277).minusNanos(1))
                .thenAwait(Duration.ofNanos(1))
                .expectNext(new ElectionTimeout(3))
                .thenCancel()
                .verify();
    }

    @Test
    void contactRestartsTheSilence() {
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        for (int i = 0; i < 100; i++) {
            bench.passMillis(499);
            timer.restart();
        }
        bench.passMillis(499);
        List<Event> whileHeard = List.copyOf(events);
        bench.passMillis(1);

        assertThat(whileHeard).isEmpty();
        assertThat(events).containsExactly(new ContactLapsed(1));
        following.dispose();
    }

    @Test
    void contactAfterTheLapseMakesItLapseAnewBeforeAnElection() {
        drawing(Duration.ofMillis(900));
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        bench.passMillis(700);
        timer.restart();
        bench.passMillis(499);
        List<Event> heard = List.copyOf(events);
        bench.passMillis(1);
        List<Event> lapsed = List.copyOf(events);
        bench.passMillis(399);
        List<Event> almost = List.copyOf(events);
        bench.passMillis(1);

        assertThat(heard).containsExactly(new ContactLapsed(1));
        assertThat(lapsed).containsExactly(new ContactLapsed(1), new ContactLapsed(1));
        assertThat(almost).isEqualTo(lapsed);
        assertThat(events).endsWith(new ElectionTimeout(1)).hasSize(3);
        following.dispose();
    }

    @Test
    void leaderThatIsHeardAfterAStallWasNotSilent() {
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        bench.standStill(2_000);
        bench.passMillis(899);
        timer.restart();
        bench.passMillis(499);
        List<Event> whileHeard = List.copyOf(events);
        bench.passMillis(1);

        assertThat(whileHeard).isEmpty();
        assertThat(events).containsExactly(new ContactLapsed(1));
        following.dispose();
    }

    @Test
    void silenceAfterAStallIsMeasuredAsAlways() {
        drawing(Duration.ofMillis(777));
        List<Event> events = new ArrayList<>();
        Disposable following = timer().follower(1).subscribe(events::add);

        bench.standStill(2_000);
        bench.passMillis(900);
        List<Event> lapsed = List.copyOf(events);
        bench.passMillis(276);
        List<Event> almost = List.copyOf(events);
        bench.passMillis(1);

        assertThat(lapsed).containsExactly(new ContactLapsed(1));
        assertThat(almost).isEqualTo(lapsed);
        assertThat(events).containsExactly(new ContactLapsed(1), new ElectionTimeout(1));
        following.dispose();
    }

    @Test
    void nodeThatIsLateAllTheTimeMissesItsLeaderAllTheSame() {
        List<Event> events = new ArrayList<>();
        Disposable following = timer().follower(1).subscribe(events::add);

        for (int i = 0; i < 60; i++) {
            bench.standStill(60);
            bench.passMillis(50);
        }

        assertThat(events).contains(new ContactLapsed(1), new ElectionTimeout(1));
        following.dispose();
    }

    @Test
    void repeatsWithoutEndAndNeverSpins() {
        List<Event> events = new ArrayList<>();
        Disposable following = timer().follower(1).subscribe(events::add);

        bench.pass(Duration.ofSeconds(60));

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
            timer.restart();
        }

        assertThat(bench.loop.runCount()).isLessThanOrEqualTo(60 * 5);
        following.dispose();
    }

    @Test
    @DisplayName("§5.2: a candidate times out, too, and starts a new election")
    void ballotEndsOnceAtTheDrawnTime() {
        drawing(Duration.ofMillis(640));

        StepVerifier.withVirtualTime(() -> timer().ballot(9), () -> bench.clock, Long.MAX_VALUE)
                .expectSubscription()
                .expectNoEvent(Duration.ofMillis(639))
                .thenAwait(Duration.ofMillis(1))
                .expectNext(new ElectionTimeout(9))
                .verifyComplete();
    }

    @Test
    void cancelLeavesNothingBehind() {
        Disposable following = timer().follower(1).mergeWith(timer().ballot(1)).subscribe();
        bench.passMillis(600);

        following.dispose();
        long before = bench.loop.runCount();
        bench.pass(Duration.ofSeconds(10));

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
        drawing(Duration.ofMillis(900));
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        bench.passMillis(600);
        timer.refusedPreVote();

        assertThat(events).containsExactly(new ContactLapsed(1), new ElectionTimeout(1));
        following.dispose();
    }

    @Test
    void refusedPreVoteDoesNotShortenTheShortestTimeout() {
        drawing(Duration.ofMillis(900));
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        bench.passMillis(400);
        timer.refusedPreVote();
        bench.passMillis(99);
        List<Event> early = List.copyOf(events);
        bench.passMillis(1);

        assertThat(early).isEmpty();
        assertThat(events).containsExactly(new ContactLapsed(1), new ElectionTimeout(1));
        following.dispose();
    }

    @Test
    void refusedPreVoteCountsOnlyInItsOwnSilence() {
        drawing(Duration.ofMillis(900));
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        bench.passMillis(600);
        timer.contact();
        timer.refusedPreVote();
        bench.passMillis(100);
        timer.contact();
        bench.passMillis(899);

        assertThat(events).containsOnly(new ContactLapsed(1));
        following.dispose();
    }

    @Test
    void refusedPreVoteEndsTheWaitForATurn() {
        List<Event> events = new ArrayList<>();
        ElectionTimer timer = timer();
        Disposable following = timer.follower(1).subscribe(events::add);

        timer.expireEarly(1);
        bench.passMillis(10);
        timer.refusedPreVote();

        assertThat(events).containsExactly(new ContactLapsed(1), new ElectionTimeout(1));
        following.dispose();
    }

    @Test
    void leaderThatWasLateGetsMoreTimeForTenMinutes() {
        assertThat(timeoutAfter(5_000, 300, 5_000)).isEqualTo(550);
        assertThat(timeoutAfter(5_000, 301, 599_000)).isEqualTo(850);
        assertThat(timeoutAfter(5_000, 301, 600_000)).isEqualTo(550);
    }

    /** The leader sends heartbeats for a time, leaves a gap, sends more, and falls silent; all in milliseconds. */
    private long timeoutAfter(long before, long gap, long punctual) {
        drawing(Duration.ofMillis(800));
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
