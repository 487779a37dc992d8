package io.github.reactiveraft.tables;

/**
 * An element of {@link ServiceClient#events}. Applications do not implement this interface.
 *
 * @param <E> events
 */
public interface Event<E> {

    E value();

    /** Continues after this event, on any member and in any process. */
    String position();

    /** The value as JSON. */
    String json();
}
