package io.github.reactiveraft.tables;

import java.util.List;
import java.util.Optional;

/**
 * Some rows of a range, from {@link View#page}. A page can be a result.
 *
 * @param next the cursor for {@link Range#after}; empty on the last page
 * @param <K> keys
 * @param <V> values
 */
public record Page<K, V>(List<Row<K, V>> rows, Optional<String> next) {}
