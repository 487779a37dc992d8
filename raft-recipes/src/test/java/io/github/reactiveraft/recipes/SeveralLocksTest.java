package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class SeveralLocksTest extends RecipesFixture {

    @Test
    void oppositeOrdersDoNotDeadlock() {
        Flux<Long> one = first.recipes.locks("a", "b", "c").guard(after(SECOND)).repeat(4);
        Flux<Long> other =
                second.recipes.locks("c", "b", "a", "a").guard(after(SECOND)).repeat(4);

        assertThat(timeOf(Flux.merge(one, other))).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(12));
    }

    @Test
    void whoGivesUpKeepsNoneOfTheLocks() {
        Lease blocker = await(second.recipes.lock("b").acquire());
        Mono<Set<String>> both = first.recipes.locks("a", "b").tryGuard(SECOND, leases -> Mono.just(leases.keySet()));

        verify(both).verifyComplete();
        run(await(third.recipes.lock("a").tryAcquire()).release());
        run(blocker.release());
        assertThat(await(both)).containsExactly("a", "b");
    }

    @Test
    void aLossWhileWaitingIsNoErrorButOneDuringTheWorkIs() {
        Lease blocker = await(second.recipes.lock("b").acquire());
        List<Object> seen = new ArrayList<>();
        first.recipes
                .locks("a", "b")
                .guard(Mono.never().doFirst(() -> seen.add("work")))
                .subscribe(seen::add, seen::add);
        settle();

        run(third.recipes.admin().revoke(RecipeName.of("lock", "a")));
        run(blocker.release());
        cluster.advance(TIMEOUT.plus(SECOND));
        run(third.recipes.admin().revoke(RecipeName.of("lock", "b")));
        settle();

        assertThat(seen).hasSize(2).startsWith("work").last().isInstanceOf(LeaseLostException.class);
    }

    @Test
    void aResizedSemaphoreHoldsAllClientsToItsSize() {
        FencedSemaphore pool = first.recipes.semaphore("pool", 2);
        List<Lease> held =
                inBackground(Flux.range(0, 4).flatMap(n -> pool.permits(1).acquire()));

        run(pool.resize(3));
        settle();
        assertThat(held).hasSize(3);

        run(pool.resize(1));
        run(held.get(0).release().then(held.get(1).release()));
        settle();
        assertThat(held).hasSize(3);
        verify(second.recipes.semaphore("pool", 9).permits(1).tryAcquire()).verifyComplete();
        verify(pool.permits(2).acquire()).verifyError(RaftException.Rejected.class);
        verify(pool.resetSize()).verifyError(RaftException.Rejected.class);
        run(held.get(2).release());
        settle();
        run(held.get(3).release().then(pool.resetSize()));
        assertThat(await(pool.permits(2).tryAcquire()).isHeld()).isTrue();
        inBackground(pool.permits(2).acquire());
        verify(pool.resize(1)).verifyError(RaftException.Rejected.class);
    }

    @Test
    void theMostLocksAreTakenLostAndGivenBack() {
        List<String> names = IntStream.range(0, FencedLocks.MOST_LOCKS)
                .mapToObj(n -> "n" + n)
                .toList();
        List<Throwable> failures = inBackground(
                first.recipes.locks(names).guard(Mono.<Throwable>never()).onErrorResume(Mono::just));
        cluster.advance(TIMEOUT);

        run(third.recipes.admin().revoke(RecipeName.of("lock", "n0")));

        verify(second.recipes.locks(names).guard(leases -> Mono.just(leases.size())))
                .expectNext(names.size())
                .verifyComplete();
        assertThat(failures).singleElement().isInstanceOf(LeaseLostException.class);
    }
}
