package io.github.reactiveraft.tables;

import java.util.List;
import java.util.Optional;

/**
 * One page of the rows of a range, from {@link View#page}. A handler can return it as its result.
 *
 * @param next the cursor to pass to {@link Range#after} for the next page; empty on the last page
 * @param <K> keys
 * @param <V> values
 */
public record Page<K, V>(List<Row<K, V>> rows, Optional<String> next) {}
