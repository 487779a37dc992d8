package io.github.reactiveraft.api.internal;

/**
 * Marks the {@link io.github.reactiveraft.api.LeaderExecution} of a service over tables. A member's report says so,
 * because only then do the figures have the meanings that the command line gives them.
 */
public interface ServiceMarker {

    /** The figure with the log's time at which the latest slow handler began. */
    String SLOW_AT = "slow-at";

    /** The figure with the milliseconds since then, which the member adds, as no other clock is comparable. */
    String SLOW_AGE = "slow-age";
}
