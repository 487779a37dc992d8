package io.github.reactiveraft.recipes;

/**
 * An item of a {@link DelayedQueue} that a consumer has taken.
 *
 * @param id the same in each attempt, so it serves to recognise a repetition
 * @param value what was offered
 * @param attempt how often the item was taken, from 1
 * @param token the fencing token, which is greater in each attempt
 * @param <T> values
 */
public record Delivery<T>(long id, T value, long attempt, long token) {}
