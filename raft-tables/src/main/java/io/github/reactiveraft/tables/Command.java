package io.github.reactiveraft.tables;

/**
 * A record that asks a {@link Service} to change its tables, or a {@link RecordMachine} to change its state.
 *
 * @param <R> the result, or {@link Void}
 */
public interface Command<R> {}
