package io.github.reactiveraft.recipes;

import java.util.Optional;

/**
 * What a watcher learns about a key of a map.
 *
 * @param key the key
 * @param value empty if the key is gone
 * @param version the log index of the change
 * @param isExpired whether it is gone because its time to live is over, or its session has ended
 * @param <V> values
 */
public record MapChange<V>(String key, Optional<V> value, long version, boolean isExpired) {}
