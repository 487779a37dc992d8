package io.github.reactiveraft.tables;

/**
 * A {@link Table} or one of its {@link Index indexes}: the same rows, in the order of different keys.
 *
 * @param <K> the keys of the table
 * @param <V> its values
 */
public sealed interface RowSource<K, V> permits Table, Index {}
