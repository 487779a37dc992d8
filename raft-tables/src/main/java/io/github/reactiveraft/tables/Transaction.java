package io.github.reactiveraft.tables;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Reads and changes the tables, in the handler of a command. The handler sees its own writes. Its writes, events and
 * timers take effect together when it returns, and not at all if it throws.
 */
public interface Transaction extends View {

    /**
     * Adds or replaces a row, and returns the given value. The row does not expire, even if the one that it replaces
     * had an expiry.
     */
    <K, V> V put(Table<K, V> table, K key, V value);

    /**
     * Adds or replaces a row, and returns the given value. The row expires after the time to live, which must be
     * positive.
     */
    <K, V> V put(Table<K, V> table, K key, V value, Duration timeToLive);

    /**
     * Adds or replaces a row, and returns the given value. The row expires at the given {@link #now log time}, or at
     * once if that is in the past.
     */
    <K, V> V put(Table<K, V> table, K key, V value, Instant expiry);

    /** Replaces the value of a row, which keeps its expiry. Returns the new value, or empty if there is no such row. */
    default <K, V> Optional<V> update(Table<K, V> table, K key, UnaryOperator<V> change) {
        Optional<Instant> expiry = expiry(table, key);
        return get(table, key)
                .map(old -> Objects.requireNonNull(change.apply(old), "The new value is null"))
                .map(next -> expiry.isEmpty() ? put(table, key, next) : put(table, key, next, expiry.get()));
    }

    /** Removes the row with the given key, and returns whether it existed. */
    <K> boolean remove(Table<K, ?> table, K key);

    /** Publishes an event to the subscribers and durable consumers of its {@link ServiceBuilder#event type}. */
    void emit(Object event);

    /**
     * Sets a timer that executes a command once, after a delay in log time. It replaces a timer of the same name. If
     * that command throws, it is rolled back and kept as failed work, which only an operator can retry, with
     * {@code raft failed}.
     *
     * @throws IllegalArgumentException if the command's shard key belongs to another shard
     */
    void schedule(String timer, Duration delay, Command<?> command);

    /** Cancels the timer that was {@link #schedule scheduled} under the given name, and returns whether it existed. */
    boolean cancel(String timer);

    /**
     * The position of this command in the log, which rises from command to command. The command of a timer may have the
     * same index as another command.
     */
    long index();

    /**
     * Random numbers that are seeded from the position in the log. They are predictable, so do not use them for
     * secrets.
     */
    RandomGenerator random();
}
