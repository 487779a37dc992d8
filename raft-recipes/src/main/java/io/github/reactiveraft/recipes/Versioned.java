package io.github.reactiveraft.recipes;

/**
 * A value of a {@link ReplicatedMap} with its version.
 *
 * @param value the value that was written
 * @param version the log index of the write. A key never gets the same version again, even if it is removed and written
 *     anew
 * @param <V> values
 */
public record Versioned<V>(V value, long version) {}
