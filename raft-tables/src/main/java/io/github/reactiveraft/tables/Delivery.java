package io.github.reactiveraft.tables;

/**
 * An event for a {@link DurableConsumer}.
 *
 * @param id identifies the delivery; it is unique in the service, and stays the same if the event is delivered again;
 *     pass it on as an idempotency key
 * @param <E> events
 */
public record Delivery<E>(String id, E event) {}
