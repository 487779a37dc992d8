package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.Messages.Numeric;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Mono;

/** A token bucket that all processes share. It is full at first, and is filled by the log's time. */
public final class RateLimiter {

    private final RecipeClient client;
    private final String name;
    private final long capacity;

    /** Rounded up, so that the rate is never exceeded. */
    private final long nanosPerPermit;

    RateLimiter(RecipeClient client, String name, long capacity, Duration period) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(
                Limits.millis("The period", period, Duration.ofMillis(1), Limits.LONGEST_TIME));
        Limits.check("The number of permits in this period", capacity, 1, nanos);
        this.client = client;
        this.name = name;
        this.capacity = capacity;
        this.nanosPerPermit = (nanos + capacity - 1) / capacity;
    }

    /** Takes the permits if the bucket has them now; returns whether it did. */
    public Mono<Boolean> tryAcquire(long permits) {
        return tryAcquire(permits, Duration.ZERO);
    }

    /**
     * Reserves the permits if they will be there within this time, and waits for them. Cancelling does not give them
     * back.
     *
     * @param permits from 1 to the size of the bucket
     * @return true when they may be used; or false at once, and nothing is taken
     */
    public Mono<Boolean> tryAcquire(long permits, Duration longestWait) {
        return client.submit(() -> {
                    Limits.check("The number of permits", permits, 1, capacity);
                    return new RateRules.Reserve(
                            name,
                            permits * nanosPerPermit,
                            capacity * nanosPerPermit,
                            Limits.millis("The time to wait", longestWait));
                })
                .map(Numeric::value)
                .delayUntil(wait -> wait > 0 ? Mono.delay(Duration.ofMillis(wait), client.timers()) : Mono.empty())
                .map(wait -> wait >= 0);
    }
}
