package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** Errors that Reactor throws instead of signalling them, and work that blocks. Both need real threads. */
class UserCodeBoundaryTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    @SuppressWarnings("StaticAssignmentOfThrowable") // Tests check that this very error arrives.
    private static final Error FATAL = new NoClassDefFoundError("As planned");

    private final RealNode node = new RealNode();
    private final Recipes recipes = node.recipes();
    private final Recipes other = node.recipes();
    private final FencedLock lock = recipes.lock("x");

    @AfterEach
    void stop() {
        node.close();
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // It never returns.
    private static <T> T fail() {
        throw FATAL;
    }

    @Test
    void anErrorInWorkOrInItsSubscriberReleasesOnlyThatLock() {
        Lease bystander = recipes.lock("other").acquire().blockOptional(LONG).orElseThrow();
        Mono<Long> add = recipes.counter("c").add(1);
        Mono<Object> elsewhere = Mono.fromCallable(UserCodeBoundaryTest::fail).subscribeOn(Schedulers.boundedElastic());
        List<Publisher<?>> calls = List.of(
                lock.guard(lease -> fail()),
                lock.guard(Mono.fromCallable(UserCodeBoundaryTest::fail)),
                lock.guard(elsewhere),
                lock.guard(add.then(elsewhere)),
                lock.guard(add.map(sum -> fail())),
                lock.guard(Mono.delay(Duration.ofMillis(1)).map(tick -> fail())),
                lock.guard(Flux.range(0, 3).publishOn(Schedulers.parallel()).map(n -> fail())),
                lock.guard(Flux.never().startWith(1)).map(value -> fail()),
                lock.tryGuard(LONG, lease -> elsewhere),
                lock.acquire().map(lease -> fail()),
                recipes.locks("w", "x").guard(elsewhere));

        for (Publisher<?> call : calls) {
            // As a waiter, so that the grant comes through the session.
            Lease before = other.lock("x").acquire().blockOptional(LONG).orElseThrow();
            StepVerifier.create(call)
                    .then(() -> recipes.admin()
                            .claims(RecipeName.of("lock", "x"))
                            .repeat()
                            .takeUntil(claims -> claims.waiterCount() == 1)
                            .then(before.release())
                            .block(LONG))
                    .expectErrorMatches(FATAL::equals)
                    .verify(LONG);
        }

        assertThat(other.lock("x").acquire().block(LONG)).isNotNull();
        assertThat(bystander.isHeld()).isTrue();
    }

    @Test
    void anErrorInAnyOtherRecipeReachesTheCaller() {
        Codec<String> broken = Codec.of(text -> fail(), bytes -> fail());
        other.queue("q", Codec.utf8())
                .offer("job")
                .then(other.map("m", Codec.utf8()).put("k", "v"))
                .block(LONG);
        other.service("s", Codec.utf8()).register("host").subscribe(lease -> {}, closed -> {});
        other.service("s", Codec.utf8())
                .watch()
                .takeUntil(all -> !all.isEmpty())
                .blockLast(LONG);

        Stream.<Publisher<?>>of(
                        recipes.leaderLatch("l").lead("", lease -> fail()),
                        recipes.semaphore("p", 1).guard(Mono.fromCallable(UserCodeBoundaryTest::fail)),
                        recipes.queue("q", Codec.utf8()).consume(Duration.ZERO, item -> fail()),
                        recipes.queue("q", broken).consume(Duration.ZERO, item -> Mono.empty()),
                        recipes.queue("q", broken).offer(""),
                        recipes.map("m", broken).get("k"),
                        recipes.map("m", broken).entries(),
                        recipes.map("m", broken).watch(),
                        recipes.map("m", Codec.utf8()).watch(present -> fail()),
                        recipes.map("m", Codec.utf8()).watch().map(change -> fail()),
                        recipes.atomicValue("v", Codec.utf8()).updateAndGet("", old -> fail()),
                        recipes.service("s", broken).register(""),
                        recipes.service("s", broken).list(),
                        recipes.service("s", broken).watch(),
                        recipes.service("t", Codec.utf8()).register("").map(lease -> fail()))
                .forEach(call -> StepVerifier.create(call)
                        .expectErrorMatches(FATAL::equals)
                        .verify(LONG));

        other.leaderLatch("l").lead("", lease -> Mono.empty()).blockLast(LONG);
        other.semaphore("p", 1).guard(Mono.empty()).block(LONG);
        assertThat(other.queue("q", Codec.utf8())
                        .consume(LONG, item -> Mono.empty())
                        .map(Delivery::attempt)
                        .blockFirst(LONG))
                .isEqualTo(3);
    }

    @Test
    void anErrorInAHandlerForCancellationDoesNotKeepOtherWorkRunning() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        lock.guard(Mono.never().doFirst(() -> begun.complete(null)).doFinally(signal -> fail()))
                .onErrorComplete()
                .subscribe();
        begun.join();
        Lease later = recipes.lock("y").acquire().blockOptional(LONG).orElseThrow();

        recipes.close().block(LONG);

        later.lost().block(LONG);
        assertThat(other.lock("x").tryAcquire().block(LONG)).isNotNull();
    }

    @Test
    void workThatBlocksOnItsOwnLockIsToldSo() {
        Mono<String> inner = lock.guard(Mono.just("granted"));
        Stream.<Callable<?>>of(
                        inner::block,
                        () -> inner.toFuture().join(),
                        () -> lock.tryAcquire(LONG).blockOptional(),
                        () -> recipes.readWriteLock("x")
                                .readLock()
                                .guard(Flux.just(1))
                                .blockLast(),
                        () -> recipes.counter("c").add(1).then(inner).block(),
                        () -> recipes.lock("y").guard(inner).block())
                .forEach(blocking -> StepVerifier.create(lock.guard(blocking(blocking)))
                        .expectErrorSatisfies(error -> assertThat(Objects.requireNonNullElse(error.getCause(), error))
                                .isInstanceOf(IllegalStateException.class)
                                .hasMessageContainingAll("lock/x", "would wait for itself", "ownedBy"))
                        .verify(LONG));
    }

    @Test
    void blockingCallsThatCanSucceedStillDo() {
        FencedLock owned = lock.ownedBy("job");
        FencedLock read = recipes.readWriteLock("x").readLock();
        CompletableFuture<String> next = new CompletableFuture<>();

        assertThat(owned.guard(blocking(owned.guard(Mono.just(1))::block)).block(LONG))
                .isOne();
        assertThat(read.guard(blocking(read.guard(Mono.just(1))::block)).block(LONG))
                .isOne();
        assertThat(lock.guard(blocking(recipes.lock("y").guard(Mono.just(1))::block))
                        .block(LONG))
                .isOne();
        assertThat(lock.guard(blocking(lock.tryAcquire().hasElement()::block)).block(LONG))
                .isFalse();
        lock.guard(blocking(() ->
                        lock.guard(Mono.just("afterwards")).subscribe(next::complete, next::completeExceptionally)))
                .block(LONG);
        assertThat(next).succeedsWithin(LONG).isEqualTo("afterwards");
    }

    private static <T> Mono<T> blocking(Callable<T> code) {
        return Mono.fromCallable(code).subscribeOn(Schedulers.boundedElastic());
    }
}
