package io.github.reactiveraft.tables;

/**
 * A record that asks a {@link Service} to read its tables.
 *
 * @param <R> the answer
 */
public interface Query<R> {}
