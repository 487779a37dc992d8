package io.github.reactiveraft.api.internal;

/**
 * Marks the {@link io.github.reactiveraft.api.LeaderExecution} of a service over tables. A member's report says so,
 * because only then do the figures have the meanings that the command line gives them.
 */
public interface ServiceMarker {}
