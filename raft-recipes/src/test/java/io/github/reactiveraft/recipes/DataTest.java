package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class DataTest extends RecipesFixture {

    @Test
    void aKeyExpiresThoughNobodyWritesUnlessItIsWrittenAgain() {
        ReplicatedMap<String> map = first.recipes.map("m", Codec.utf8());
        run(map.put("stays", "1", SECOND).then(map.put("stays", "2")).then(map.put("goes", "3", SECOND)));

        assertThat(timeOf(map.watch().filter(MapChange::isExpired).next()))
                .isBetween(SECOND.minusMillis(50), SECOND.plusMillis(50));
        verify(map.entries().map(Map.Entry::getKey)).expectNext("stays").verifyComplete();
    }

    @Test
    void aVersionNeverComesAgain() {
        ReplicatedMap<String> map = first.recipes.map("m", Codec.utf8());
        long old = await(map.put("k", "same"));
        long present = await(map.remove("k", old).then(map.putIfAbsent("k", "same")));

        verify(map.replace("k", old, "other")).verifyComplete();
        verify(map.remove("k", old)).expectNext(false).verifyComplete();
        verify(map.get("k")).expectNext(new Versioned<>("same", present)).verifyComplete();
    }

    @Test
    void aWatchHasNoGapAndNoRepetitionThoughWritesComeBetweenItsPages() {
        ReplicatedMap<String> map = first.recipes.map("m", Codec.utf8());
        Function<String, Flux<Long>> writeAll =
                mark -> Flux.range(0, 5).concatMap(key -> map.put("k" + key, mark.repeat(270_000)));
        run(writeAll.apply("a").thenMany(first.recipes.map("m2", Codec.utf8()).put("foreign", "")));

        Flux<MapChange<String>> slow = map.watch()
                .index()
                .concatMap(
                        next -> (next.getT1() == 0 ? writeAll.apply("b") : Flux.empty()).then(Mono.just(next.getT2())));
        List<String> seen = await(
                slow.map(change -> change.key() + change.value().orElseThrow().charAt(0))
                        .takeUntilOther(after(SECOND.multipliedBy(2)))
                        .collectList());

        assertThat(seen)
                .doesNotHaveDuplicates()
                .allMatch(change -> change.startsWith("k"))
                .startsWith("k0a")
                .doesNotContain("k4a")
                .contains("k0b", "k1b", "k2b", "k3b", "k4b");
    }

    @Test
    void concurrentUpdatesOfAValueAllCount() {
        AtomicValue<Long> value = first.recipes.atomicValue("v", Codec.int64());
        List<Optional<Long>> seen = inBackground(value.watch());

        run(Flux.range(0, 4).flatMap(n -> value.updateAndGet(10L, old -> old + 1)));
        inBackground(value.clear());

        assertThat(seen).extracting(each -> each.orElse(0L)).containsExactly(0L, 11L, 12L, 13L, 14L, 0L);
    }

    @Test
    void idsAreReservedInRangesAndNeverOverflow() {
        IdRanges ids = first.recipes.ids("x");

        verify(ids.stream(3).take(4)).expectNext(1L, 2L, 3L, 4L).verifyComplete();
        verify(ids.reserve(Long.MAX_VALUE)).verifyError(RaftException.Rejected.class);
        verify(ids.reserve(2)).expectNext(new IdRanges.Range(7, 8)).verifyComplete();
        verify(first.recipes.counter("x").get()).expectNext(0L).verifyComplete();
    }

    @Test
    void aRateLimiterAllowsABurstAndThenItsRate() {
        RateLimiter limiter = first.recipes.rateLimiter("r", 3, SECOND.multipliedBy(3));

        verify(limiter.tryAcquire(1).repeat(3))
                .expectNext(true, true, true, false)
                .verifyComplete();
        verify(limiter.tryAcquire(2, SECOND)).expectNext(false).verifyComplete();
        assertThat(timeOf(limiter.tryAcquire(2, TIMEOUT)))
                .isBetween(Duration.ofMillis(1_800), Duration.ofMillis(2_050));
        cluster.advance(TIMEOUT);
        verify(limiter.tryAcquire(3).concatWith(limiter.tryAcquire(1)))
                .expectNext(true, false)
                .verifyComplete();
    }

    @Test
    void itemsComeWhenTheyAreDueAndAgainAfterAFailure() {
        DelayedQueue<String> queue = first.recipes.queue("q", Codec.utf8());
        run(queue.offer("late", SECOND).then(queue.offer("fails")).then(queue.offer("prompt")));

        List<String> done = inBackground(queue.consume(
                        SECOND.multipliedBy(2),
                        item -> item.value().equals("fails") && item.attempt() == 1
                                ? Mono.error(new ArithmeticException())
                                : Mono.empty())
                .map(item -> item.value() + item.attempt()));

        assertThat(done).containsExactly("prompt1");
        cluster.advance(SECOND);
        assertThat(done).containsExactly("prompt1", "late1");
        cluster.advance(TIMEOUT);
        assertThat(done).containsExactly("prompt1", "late1", "fails2");
    }

    @Test
    void theItemOfADeadConsumerGoesToAnother() {
        DelayedQueue<String> queue = second.recipes.queue("q", Codec.utf8());
        inBackground(first.recipes.queue("q", Codec.utf8()).consume(SECOND, item -> Mono.never()));
        long id = await(queue.offer("job"));

        first.threads.pause();

        assertThat(await(queue.consume(SECOND, item -> Mono.empty()).next()))
                .extracting(Delivery::id, Delivery::attempt)
                .containsExactly(id, 2L);
    }

    @Test
    void textStaysTextAndWhatIsBeyondALimitIsRefused() {
        ReplicatedMap<String> map = first.recipes.map("ü/\0", Codec.utf8());
        String key = "\0/😀".repeat(256);

        verify(map.put(key, "").thenMany(map.entries()).map(Map.Entry::getKey))
                .expectNext(key)
                .verifyComplete();
        verify(first.recipes.map("ü/", Codec.utf8()).entries()).verifyComplete();
        verify(map.put(key + "x", ""))
                .verifyErrorMessage("The length of a name, key or owner must be 0 to 1024, but is 1025");
        for (Mono<?> bad : List.of(
                map.get(key.substring(0, 3)),
                map.put("k", "x".repeat(Limits.VALUE_BYTES + 1)),
                map.put("k", "", Duration.ZERO),
                map.put("k", "", Duration.ofSeconds(Long.MAX_VALUE)),
                map.replace("k", -1, ""),
                first.recipes.ids("x").reserve(0),
                first.recipes.lock("x").tryAcquire(SECOND.negated()),
                first.recipes.rateLimiter("r", 3, SECOND).tryAcquire(4))) {
            verify(bad).verifyError(IllegalArgumentException.class);
        }
    }
}
