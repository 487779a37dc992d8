package io.github.reactiveraft.recipes;

import java.time.Duration;

/** The answer of a {@link RateLimiter}, with what the headers of an HTTP response need. */
public interface RateDecision {
    /** Whether the permits were taken. */
    boolean isAllowed();

    /** The whole permits that the bucket has after this call. */
    long remaining();

    /**
     * How long until the bucket has the permits that were refused, if nobody takes any; zero if they were taken. It
     * includes half a percent for the difference between the log's time and the caller's.
     */
    Duration retryAfter();
}
