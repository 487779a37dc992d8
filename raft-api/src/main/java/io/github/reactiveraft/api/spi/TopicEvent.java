package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.WatchPosition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a member sends to the watcher of a topic: a change, or a bookmark. A bookmark says that the topic has no more
 * changes up to a position, so that the watch of a quiet topic can continue from there on another member.
 *
 * @param position where the watch continues after this event
 * @param change null for a bookmark
 * @param <T> the values of changes
 */
public record TopicEvent<T>(
        WatchPosition position, @Nullable Change<T> change) {

    /** Creates an event that carries a change of the topic. */
    public static <T> TopicEvent<T> of(Change<T> change) {
        return new TopicEvent<>(change.position(), change);
    }

    /** Creates a bookmark, which says that all changes of the topic up to this position were sent. */
    public static <T> TopicEvent<T> bookmark(WatchPosition position) {
        return new TopicEvent<>(position, null);
    }

    /** Converts the change, if there is one. */
    public <U> TopicEvent<U> map(Function<Change<T>, Change<U>> convert) {
        return change == null ? bookmark(position) : of(convert.apply(change));
    }
}
