package io.github.reactiveraft.recipes;

/**
 * A value of a map.
 *
 * @param value as it was written
 * @param version the log index of the write; it never comes again, also not after a removal
 * @param <V> values
 */
public record Versioned<V>(V value, long version) {}
