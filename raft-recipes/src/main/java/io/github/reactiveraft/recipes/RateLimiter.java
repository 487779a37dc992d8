package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import java.time.Duration;
import reactor.core.publisher.Mono;

/**
 * A rate limiter whose token bucket all processes share. Get it from {@link Recipes#rateLimiter}. The bucket starts
 * full, and is refilled according to the cluster's clock (the log time).
 *
 * <p>To change a limit, use the same name with another rate. The new rate applies from the first call that uses it.
 * Permits that were already used are deducted from the new bucket, up to its size.
 */
public final class RateLimiter {
    private final RecipeClient client;
    private final String name;
    private final TokenBucketRules.Rate rate;

    RateLimiter(RecipeClient client, String name, long capacity, Duration period) {
        this.client = client;
        this.name = name;
        this.rate = new TokenBucketRules.Rate(
                capacity, Limits.millis("The period", period, Duration.ofMillis(1), Limits.LONGEST_TIME));
    }

    /** Takes the permits if the bucket has them now; returns whether it did. */
    public Mono<Boolean> tryAcquire(long permits) {
        return tryAcquire(permits, Duration.ZERO);
    }

    /**
     * Reserves the permits if they will be available within this time, and waits for them. Cancelling does not give
     * them back.
     *
     * @param permits from 1 to the size of the bucket
     * @return true once the permits may be used; or false at once, without taking any, if the wait would be too long
     */
    public Mono<Boolean> tryAcquire(long permits, Duration longestWait) {
        Mono<Long> exact =
                client.submit(() -> take(permits, longestWait)).map(told -> told.isAllowed() ? told.millis() : -1);
        Mono<Long> rounded = client.submit(() -> LegacyRateLimitRules.reserve(take(permits, longestWait)))
                .map(Numeric::value);
        return UserCodeBoundary.around(client.newerOrElse(exact, rounded)
                .delayUntil(wait -> wait > 0 ? Mono.delay(Duration.ofMillis(wait), client.timers()) : Mono.empty())
                .map(wait -> wait >= 0));
    }

    /** Tries to take the permits like {@link #tryAcquire(long)}, and also reports how many remain and when to retry. */
    public Mono<RateDecision> attempt(long permits) {
        return client.submit(() -> take(permits, Duration.ZERO))
                .cast(RateDecision.class)
                .as(UserCodeBoundary::around);
    }

    /**
     * Emits the number of permits in the bucket now, rounded down. This writes a command to the log, because only
     * commands know the current time.
     */
    public Mono<Long> remaining() {
        return client.submit(() -> new TokenBucketRules.Take(name, rate, 0, 0))
                .map(RateDecision::remaining)
                .as(UserCodeBoundary::around);
    }

    private TokenBucketRules.Take take(long permits, Duration longestWait) {
        Limits.check("The number of permits", permits, 1, rate.capacity());
        return new TokenBucketRules.Take(name, rate, permits, Limits.millis("The time to wait", longestWait));
    }
}
