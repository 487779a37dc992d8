package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.core.publisher.Sinks;

class SessionTest extends RecipesFixture {

    private static final Duration PROMISED = TIMEOUT.plusMillis(200);

    @Seeds(1)
    void leasesAreLostAtOnceWhenAnotherClusterReplacesTheirs() {
        Lease lease = await(first.recipes.lock("x").acquire());

        first.laterIds.tryEmitNext(ClusterId.of(1, 1)).orThrow();

        assertThat(lease.isHeld()).isFalse();
        assertThat(await(first.recipes.lock("y").acquire()).isHeld()).isTrue();
    }

    @Seeds(3)
    void aKilledHoldersLockPassesOnWithinItsTimeout() {
        run(second.recipes.lock("other").acquire().then(after(Duration.ofMillis(300 * cluster.seed() % 1_009))));
        await(first.recipes.lock("x").acquire());

        first.threads.pause();

        assertThat(timeOf(second.recipes.lock("x").acquire())).isBetween(TIMEOUT.minusMillis(200), PROMISED);
    }

    @Seeds(3)
    void alsoIfTheHolderRanInTheLeadersProcess() {
        Recipes embedded = Recipes.over(cluster.leader().raft().orElseThrow(), TIMEOUT, first.threads);
        await(embedded.lock("x").acquire());

        first.threads.pause();
        cluster.crash(cluster.leader());

        assertThat(timeOf(second.recipes.lock("x").acquire())).isBetween(TIMEOUT.minusMillis(200), PROMISED);
    }

    @Tag("sweep")
    @Seeds(300)
    void inTimeWhateverTheSeed() {
        if (cluster.seed() % 2 == 0) {
            aKilledHoldersLockPassesOnWithinItsTimeout();
        } else {
            alsoIfTheHolderRanInTheLeadersProcess();
        }
    }

    /** A new leader cannot know how long ago the last renewal was, because its clock is another one. */
    @Seeds(3)
    void aLaterChangeOfTheLeaderAddsAtMostThreeQuartersOfTheTimeout() {
        await(first.recipes.lock("x").acquire());
        first.threads.pause();
        cluster.advance(TIMEOUT.dividedBy(2));

        cluster.crash(cluster.leader());
        await(cluster.awaitLeader());

        assertThat(timeOf(second.recipes.lock("x").acquire())).isLessThan(PROMISED.minus(TIMEOUT.dividedBy(4)));
    }

    /** Each start gives a node another wrong wall clock, so the log's time jumps. */
    @Seeds(4)
    void aLeaseOutlastsARestartOfAllMembers() {
        Lease held = await(first.recipes.lock("x").acquire());
        List<Lease> waiter = inBackground(second.recipes.lock("x").acquire());

        cluster.nodes().forEach(cluster::restart);
        cluster.advance(TIMEOUT.plus(SECOND));

        assertThat(held.isHeld()).isTrue();
        assertThat(waiter).isEmpty();
    }

    @Test
    void workIsCancelledWellBeforeAnotherHolds() {
        List<Duration> cancelled = new ArrayList<>();
        List<Signal<Object>> outcome = inBackground(first.recipes
                .lock("x")
                .guard(Mono.never().doOnCancel(() -> cancelled.add(cluster.elapsed())))
                .materialize());

        first.requests.pause();
        await(second.recipes.lock("x").acquire());

        assertThat(cluster.elapsed().minus(cancelled.get(0))).isGreaterThan(TIMEOUT.dividedBy(4));
        assertThat(outcome.get(0).getThrowable())
                .isInstanceOf(LeaseLostException.class)
                .hasMessageContaining("lock/x");
    }

    @Test
    void aProcessThatStoodStillKnowsItBeforeAnyTimerFires() {
        Sinks.Many<String> work = Sinks.many().unicast().onBackpressureBuffer();
        Lease held = await(first.recipes.lock("x").acquire());
        List<Signal<String>> outcome =
                inBackground(first.recipes.lock("y").guard(work.asFlux()).materialize());

        first.threads.pause();
        cluster.advance(TIMEOUT);
        work.emitNext("stale", FAIL_FAST);

        assertThat(held.isHeld()).isFalse();
        assertThat(outcome).singleElement().extracting(Signal::getThrowable).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void aLateAnswerCountsFromWhenItsRenewalWasSent() {
        Lease held = await(first.recipes.lock("x").acquire());
        first.answers.pause();
        cluster.advance(Duration.ofMillis(1_200));
        first.requests.pause();
        cluster.advance(Duration.ofMillis(2_500));
        inBackground(Mono.fromRunnable(first.answers::resume));
        assertThat(held.isHeld()).isTrue();

        await(second.recipes.lock("x").acquire());

        assertThat(held.isHeld()).isFalse();
    }

    @Test
    void aGrantThatTheWatchMissesComesWithARenewal() {
        Lease held = await(first.recipes.lock("x").acquire());
        List<Lease> waiter = inBackground(second.recipes.lock("x").acquire());

        second.watches.pause();
        inBackground(held.release());
        assertThat(waiter).isEmpty();
        cluster.advance(SECOND);

        assertThat(waiter).hasSize(1);
    }

    @Test
    void aClaimThatArrivesAfterItsReleaseIsReleasedAgain() {
        Lease old = await(first.recipes.lock("x").acquire());
        run(old.release());

        run(cluster.submit(new ClaimRules.Acquire(old.session().id(), old.claim(), old.resource(), true)));

        verify(second.recipes.lock("x").tryAcquire()).verifyComplete();
        assertThat(timeOf(second.recipes.lock("x").acquire())).isLessThan(SECOND);
    }

    @Test
    void aLeaseThatTheClusterHasForgottenIsLost() {
        Lease held = await(first.recipes.lock("x").acquire());

        run(cluster.submit(new ClaimRules.Release(held.session().id(), held.claim())));

        assertThat(timeOf(held.lost())).isLessThan(SECOND.plusMillis(100));
    }

    @Test
    void aWaiterOutlastsALongOutage() {
        await(first.recipes.lock("x").acquire());
        List<Lease> waiter = inBackground(second.recipes.lock("x").acquire());

        cluster.nodes().forEach(cluster::crash);
        verify(third.recipes.lock("x").tryAcquire()).verifyError(RaftException.Unavailable.class);
        cluster.advance(Duration.ofSeconds(30));
        cluster.nodes().forEach(cluster::restart);
        cluster.advance(TIMEOUT.plusSeconds(3));

        assertThat(waiter).singleElement().matches(Lease::isHeld);
    }

    @Test
    void closingEndsAllLeasesAndThenNothingIsWritten() {
        Lease held = await(first.recipes.lock("x").acquire());
        List<Signal<Lease>> waiter =
                inBackground(first.recipes.lock("x").acquire().materialize());
        List<Lease> other = inBackground(second.recipes.lock("x").acquire());

        inBackground(first.recipes.close());

        assertThat(held.isHeld()).isFalse();
        assertThat(waiter.get(0).getThrowable()).isInstanceOf(RaftException.Closed.class);
        assertThat(other).hasSize(1);
        RecipeMessage last = await(second.recipes.close().then(cluster.read(new MessageTypes.LastIndex())));
        cluster.advance(TIMEOUT.plus(SECOND));
        verify(cluster.read(new MessageTypes.LastIndex())).expectNext(last).verifyComplete();
    }

    @Test
    void aLeaderWhoseWorkFailsAfterAPauseStandsAgain() {
        List<Lease> terms = inBackground(first.recipes
                .leaderLatch("x")
                .lead(
                        "a",
                        lease -> Flux.just(lease)
                                .concatWith(after(TIMEOUT).then(Mono.error(new IllegalStateException("fenced off"))))));

        first.threads.pause();
        cluster.advance(TIMEOUT.plus(SECOND));
        inBackground(Mono.fromRunnable(first.threads::resume));

        assertThat(terms).hasSize(2);
    }

    @Test
    void aLeaseOutlastsRefusalsForAlmostHalfItsTimeout() {
        Lease held = await(first.recipes.lock("x").acquire());
        cluster.advance(Duration.ofMillis(900));

        first.isOverloaded = true;
        cluster.advance(Duration.ofMillis(2_500));
        first.isOverloaded = false;
        cluster.advance(TIMEOUT);

        assertThat(held.isHeld()).isTrue();
    }

    @Test
    void aRefusedAcknowledgementIsSentAgain() {
        DelayedQueue<String> queue = first.recipes.queue("q", Codec.utf8());
        run(queue.offer("job"));
        List<Delivery<String>> done = inBackground(queue.consume(
                SECOND, item -> Mono.fromRunnable(() -> first.isOverloaded = item.attempt() == 1)));

        first.isOverloaded = false;
        cluster.advance(TIMEOUT);

        assertThat(done).extracting(Delivery::attempt).containsExactly(1L);
    }

    @Test
    void aClientWithoutTheRightToWatchIsToldSo() {
        first.mayRead = false;

        verify(first.recipes.lock("x").acquire().takeUntilOther(after(SECOND))).verifyError(RaftException.Denied.class);
    }
}
