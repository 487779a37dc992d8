package io.github.reactiveraft.tables;

/**
 * An event with its position in the stream of {@link ServiceClient#events}. Applications do not implement this
 * interface.
 *
 * @param <E> events
 */
public interface Event<E> {

    /** The event that a handler passed to {@link Transaction#emit}. */
    E value();

    /**
     * The position after this event. Pass it to {@link ServiceClient#events(Class, String)} to resume from there, on
     * any member and in any process.
     */
    String position();

    /** The value as JSON. */
    String json();
}
