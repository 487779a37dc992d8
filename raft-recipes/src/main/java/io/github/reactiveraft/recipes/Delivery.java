package io.github.reactiveraft.recipes;

/**
 * An item of a {@link DelayedQueue} that a consumer has taken.
 *
 * @param id the id of the item. It is the same in each attempt, so use it to detect a repeated delivery
 * @param value what was offered
 * @param attempt the number of this delivery attempt, starting at 1
 * @param token the fencing token, which is greater in each attempt
 * @param <T> values
 */
public record Delivery<T>(long id, T value, long attempt, long token) {}
