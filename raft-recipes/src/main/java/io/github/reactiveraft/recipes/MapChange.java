package io.github.reactiveraft.recipes;

import java.util.Optional;

/**
 * A change of one key, as emitted by {@link ReplicatedMap#watch()}.
 *
 * @param key the key
 * @param value the new value, or empty if the key was removed
 * @param version the log index of the change
 * @param isExpired whether the key was removed because its time to live expired, or its session ended
 * @param <V> values
 */
public record MapChange<V>(String key, Optional<V> value, long version, boolean isExpired) {}
