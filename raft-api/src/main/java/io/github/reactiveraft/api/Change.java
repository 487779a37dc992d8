package io.github.reactiveraft.api;

import java.util.Objects;

/**
 * A change that a state machine emitted for watchers. Two changes are equal if index and value are.
 *
 * @param index the log index of the command that caused it, from 1
 * @param value what the state machine emitted
 * @param position where a watch continues right after this change; one command may emit several, which share its index
 * @param <R> results, answers and change events
 */
public record Change<R>(long index, R value, WatchPosition position) {

    /**
     * Creates a change for a test. Its position marks it as the only change of its command, and is not tied to a
     * cluster.
     */
    public Change(long index, R value) {
        // Tests may count from 0.
        this(index, value, WatchPosition.behind(Math.max(1, index)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Change<?> change && index == change.index && Objects.equals(value, change.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(index, value);
    }
}
