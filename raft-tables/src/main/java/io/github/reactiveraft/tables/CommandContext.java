package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.ApplyContext;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * Lets the handler of a {@link RecordMachine}'s command read and replace the state, and gives it the inputs that are
 * the same on every replica. It is valid only during that call. If the handler throws a {@link Refusal}, its updates
 * and events are discarded. Applications do not implement this interface.
 *
 * @param <S> the state
 */
public interface CommandContext<S> {

    /**
     * Returns the state before this command, whose collections are immutable, and whose maps and sets are sorted. After
     * an {@link #update}, it returns what was given there.
     */
    S state();

    /** Replaces the state. To change a map, list or set in it, see {@link Immutables}. */
    void update(S next);

    /**
     * Sends an event to {@link RecordClient#watch watchers}, once the command is applied.
     *
     * @throws IllegalArgumentException if the machine does not {@link RecordMachineBuilder#event declare} its type
     */
    void emit(Record event);

    /** Returns the log time of this command, to be used in place of a clock; see {@link ApplyContext#timestamp}. */
    Instant timestamp();

    /** Returns the command's position in the log, which can serve as a unique number. */
    long index();

    /** Returns random numbers that are the same on every replica, and therefore no secrets. */
    RandomGenerator random();

    /**
     * Returns whether the cluster had switched to a release with this feature when the command was logged.
     *
     * @throws IllegalArgumentException if the machine does not {@link RecordMachineBuilder#feature declare} it
     */
    boolean isEnabled(String feature);
}
