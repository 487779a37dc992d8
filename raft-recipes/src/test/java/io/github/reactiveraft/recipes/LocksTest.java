package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class LocksTest extends RecipesFixture {

    @Test
    void holderKeepsItWhileTimeIsSkipped() {
        Lease held = await(first.recipes.lock("x").acquire());
        List<Lease> next = inBackground(second.recipes.lock("x").acquire());

        cluster.skip(TIMEOUT.multipliedBy(10));

        assertThat(held.isHeld()).isTrue();
        assertThat(next).isEmpty();
    }

    @Test
    void waitersGetItInTheirOrderWithGrowingTokens() {
        Lease held = await(first.recipes.lock("x").acquire());
        List<Lease> next = inBackground(third.recipes.lock("x").acquire());
        List<Lease> last = inBackground(second.recipes.lock("x").acquire());
        assertThat(next).isEmpty();

        inBackground(held.release());
        assertThat(held.isHeld()).isFalse();
        assertThat(next.get(0).token()).isGreaterThan(held.token());
        assertThat(last).isEmpty();

        inBackground(next.get(0).release());
        assertThat(last.get(0).token()).isGreaterThan(next.get(0).token());
    }

    @Test
    void guardReleasesHoweverTheWorkEnds() {
        FencedLock lock = first.recipes.lock("x");

        verify(lock.guard(Flux.just(1, 2))).expectNext(1, 2).verifyComplete();
        verify(lock.guard(Mono.error(new ArithmeticException()))).verifyError(ArithmeticException.class);
        verify(lock.guard(lease -> {
                    throw new ArithmeticException();
                }))
                .verifyError(ArithmeticException.class);
        verify(lock.guard(Flux.never().startWith(1)).next()).expectNext(1).verifyComplete();
        settle();

        assertThat(await(second.recipes.lock("x").tryAcquire()).isHeld()).isTrue();
    }

    @Test
    void guardedWorkEntersAgainWithItsTokenThoughOthersWait() {
        FencedLock lock = first.recipes.lock("x");
        List<Boolean> sameToken = inBackground(lock.guard(outer -> after(SECOND)
                .then(first.recipes.lock("x").guard(inner -> Mono.just(inner.token() == outer.token())))
                .delayUntil(same -> after(SECOND))));

        assertThat(timeOf(second.recipes.lock("x").acquire())).isGreaterThan(Duration.ofMillis(1_800));
        settle();
        assertThat(sameToken).containsExactly(true);
    }

    @Test
    void branchesOfGuardedWorkCompeteForAnotherLock() {
        Mono<Long> branch = first.recipes.lock("inner").guard(after(SECOND));

        assertThat(timeOf(first.recipes.lock("outer").guard(Flux.merge(branch, branch))))
                .isGreaterThan(Duration.ofSeconds(2));
    }

    @Test
    void aNamedOwnerHoldsUntilItsLastReleaseAndOnlyInItsOwnSession() {
        FencedLock owned = first.recipes.lock("x").ownedBy("job");
        Lease outer = await(owned.acquire());
        Lease inner = await(owned.tryAcquire());

        run(outer.release().then(outer.release()));
        verify(first.recipes.lock("x").tryAcquire()).verifyComplete();
        verify(first.recipes.lock("x").ownedBy("jo").tryAcquire()).verifyComplete();
        verify(second.recipes.lock("x").ownedBy("job").tryAcquire()).verifyComplete();

        verify(inner.release().then(second.recipes.lock("x").tryAcquire()))
                .expectNextCount(1)
                .verifyComplete();
    }

    @Test
    void whoGivesUpLeavesTheLine() {
        Lease held = await(first.recipes.lock("x").acquire());

        assertThat(timeOf(second.recipes.lock("x").tryAcquire(SECOND))).isBetween(SECOND, SECOND.plusMillis(100));
        verify(second.recipes.lock("x").tryGuard(SECOND, lease -> Mono.just("ran")))
                .verifyComplete();
        verify(second.recipes.lock("y").tryGuard(Duration.ZERO, lease -> Mono.just("ran")))
                .expectNext("ran")
                .verifyComplete();
        verify(second.recipes.lock("x").acquire().takeUntilOther(after(SECOND))).verifyComplete();
        settle();

        verify(held.release().then(third.recipes.lock("x").tryAcquire(Duration.ofNanos(1))))
                .expectNextCount(1)
                .verifyComplete();
    }

    @Test
    void readersShareAndWaitBehindAWriter() {
        Lease one = await(first.recipes.readWriteLock("x").readLock().acquire());
        Lease other = await(second.recipes.readWriteLock("x").readLock().tryAcquire());
        List<Lease> writer = inBackground(third.recipes.lock("x").acquire());
        Mono<Lease> read = first.recipes.readWriteLock("x").readLock().acquire();
        List<Lease> lateReaders = inBackground(Flux.merge(read, read));

        inBackground(one.release());
        assertThat(writer).isEmpty();
        inBackground(other.release());
        assertThat(lateReaders).isEmpty();
        inBackground(writer.get(0).release());
        assertThat(lateReaders).hasSize(2);
    }

    @Test
    void aWriterMayReadButAReaderMayNotWrite() {
        FencedReadWriteLock lock = first.recipes.readWriteLock("x");
        Mono<String> write = lock.writeLock().guard(Mono.just("done"));

        verify(lock.writeLock().guard(lock.readLock().guard(write)))
                .expectNext("done")
                .verifyComplete();
        verify(lock.readLock().guard(write))
                .verifyErrorSatisfies(error -> assertThat(error)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("release the read lock"));
    }

    @Test
    void aSemaphoreCountsPermitsAlsoWithinGuardedWork() {
        FencedSemaphore semaphore = first.recipes.semaphore("x", 3);
        await(second.recipes.semaphore("x", 3).permits(2).acquire());

        verify(semaphore.guard(semaphore.permits(1).tryAcquire())).verifyComplete();
        verify(semaphore.permits(2).tryAcquire()).verifyComplete();
        verify(third.recipes.semaphore("x", 4).permits(1).acquire())
                .verifyErrorMessage("semaphore/x is in use with 3 permits, not 4: give all clients the same number");
        assertThatIllegalArgumentException().isThrownBy(() -> semaphore.permits(4));
    }

    @Test
    void aLeaderThatWasCutOffStandsAgain() {
        List<Optional<String>> seen =
                inBackground(third.recipes.leaderLatch("x").leaders());
        List<Lease> terms = inBackground(first.recipes
                .leaderLatch("x")
                .lead("a", lease -> Flux.<Lease>never().startWith(lease)));
        inBackground(second.recipes.leaderLatch("x").lead("b", lease -> after(SECOND.multipliedBy(3))));

        first.requests.pause();
        cluster.advance(TIMEOUT);
        verify(third.recipes.leaderLatch("x").leader()).expectNext("b").verifyComplete();
        first.requests.resume();
        cluster.advance(SECOND.multipliedBy(4));

        assertThat(terms).extracting(Lease::isHeld).containsExactly(false, true);
        assertThat(seen).extracting(leader -> leader.orElse("none")).containsExactly("none", "a", "b", "a");
    }

    @Test
    void instancesLeaveByCancellingOrWithTheirSessionAndComeBack() {
        List<List<String>> seen =
                inBackground(third.recipes.service("x", Codec.utf8()).watch());
        inBackground(first.recipes.service("x", Codec.utf8()).register("a"));
        run(second.recipes.service("x", Codec.utf8()).register("b").takeUntilOther(after(SECOND)));

        first.threads.pause();
        cluster.advance(TIMEOUT.plus(SECOND));
        first.threads.resume();
        settle();

        assertThat(seen).hasToString("[[], [a], [a, b], [a], [], [a]]");
    }

    @Test
    void anOwnersWaitingClaimsAreGrantedTogether() {
        Lease held = await(third.recipes.lock("x").acquire());
        FencedLock owned = first.recipes.lock("x").ownedBy("job");
        inBackground(owned.acquire());
        inBackground(second.recipes.lock("x").acquire());
        List<Lease> again = inBackground(owned.acquire());

        inBackground(held.release());

        assertThat(again).hasSize(1);
    }

    @Test
    void anOwnerThatWaitsToReadMayNotWrite() {
        await(third.recipes.lock("x").acquire());
        inBackground(first.recipes.readWriteLock("x").readLock().ownedBy("job").acquire());

        verify(first.recipes.lock("x").ownedBy("job").tryAcquire(SECOND)).verifyError(RaftException.Rejected.class);
    }

    @Test
    void aLeaderStepsDownByReleasingItsLease() {
        LeaderLatch latch = first.recipes.leaderLatch("x");

        verify(latch.lead("a", Lease::release).then(latch.leader())).verifyComplete();
    }

    @Test
    void waitersOnFollowersNeedNotWaitForAHeartbeat() {
        Lease held = await(first.recipes.lock("x").acquire());
        Flux<Lease> readers = Flux.fromIterable(cluster.followers())
                .map(node -> Recipes.over(node.raft().orElseThrow(), TIMEOUT, cluster.scheduler()))
                .flatMap(recipes -> recipes.readWriteLock("x").readLock().acquire());
        List<Lease> granted = inBackground(readers);

        run(held.release().then(after(Duration.ofMillis(15))));

        assertThat(granted).hasSize(2);
    }
}
