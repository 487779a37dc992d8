package io.github.reactiveraft.tables;

/**
 * A key with its value. Rows can be part of a result.
 *
 * @param <K> the key
 * @param <V> the value
 */
public record Row<K, V>(K key, V value) {}
