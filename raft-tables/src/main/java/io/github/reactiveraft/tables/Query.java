package io.github.reactiveraft.tables;

/**
 * A record that asks a {@link Service} to read its tables, or a {@link RecordMachine} to read its state.
 *
 * @param <R> the answer
 */
public interface Query<R> {}
