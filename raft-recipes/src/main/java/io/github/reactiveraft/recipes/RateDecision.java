package io.github.reactiveraft.recipes;

import java.time.Duration;

/** The result of {@link RateLimiter#attempt}, with the values for HTTP headers such as {@code Retry-After}. */
public interface RateDecision {
    /** Whether the permits were taken. */
    boolean isAllowed();

    /** The number of permits left in the bucket after this call, rounded down. */
    long remaining();

    /**
     * How long to wait until the refused permits are available, if nobody else takes any; zero if the request was
     * allowed. It includes a margin of 0.5% for the drift between the cluster's clock and the caller's.
     */
    Duration retryAfter();
}
