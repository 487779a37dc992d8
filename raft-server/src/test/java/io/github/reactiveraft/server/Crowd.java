package io.github.reactiveraft.server;

import io.github.reactiveraft.recipes.Recipes;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A process with 1,000 clients. Each keeps a lock of its own, and once takes one that it shares with nine others. */
final class Crowd {

    private static final int CLIENTS = 1_000;

    /** Two session timeouts, in which all of them renew. */
    private static final Duration HOLDING = Duration.ofSeconds(20);

    private Crowd() {}

    public static void main(String[] seeds) {
        AtomicInteger lost = new AtomicInteger();
        Long served = Flux.range(0, CLIENTS)
                .flatMap(n -> serve(n, Recipes.over(LockHolder.connect(seeds)), lost), CLIENTS)
                .count()
                .delayElement(HOLDING)
                .block();
        System.out.println("served=" + served + " lost=" + lost);
    }

    private static Flux<Integer> serve(int n, Recipes recipes, AtomicInteger lost) {
        Sinks.Empty<Void> held = Sinks.empty();
        recipes.lock("own/" + n)
                .guard(Mono.never().doOnSubscribe(any -> held.tryEmitEmpty()))
                .subscribe(never -> {}, failure -> lost.incrementAndGet());
        return Flux.from(recipes.lock("shared/" + n % 100).guard(Mono.just(n))).delayUntil(done -> held.asMono());
    }
}
