package io.github.reactiveraft.recipes;

import java.util.Optional;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A single shared value that supports compare-and-set. Get it from {@link Recipes#atomicValue}.
 *
 * @param <T> the value, up to 1 MiB
 */
public final class AtomicValue<T> {

    private static final String KEY = "";

    private final ReplicatedMap<T> map;

    AtomicValue(ReplicatedMap<T> map) {
        this.map = map;
    }

    /** Reads the value. Completes empty if no value is set. */
    public Mono<T> get() {
        return map.get(KEY).map(Versioned::value).as(UserCodeBoundary::around);
    }

    /** Sets the value unconditionally. */
    public Mono<Void> set(T value) {
        return map.put(KEY, value).then().as(UserCodeBoundary::around);
    }

    /** Sets the value only if none is set, and emits whether it did. */
    public Mono<Boolean> setIfAbsent(T value) {
        return map.putIfAbsent(KEY, value).hasElement().as(UserCodeBoundary::around);
    }

    /**
     * Sets the value only if the current one equals the expected one, and emits whether it did. Values are compared by
     * their encoded bytes.
     */
    public Mono<Boolean> compareAndSet(T expected, T value) {
        return map.compareAndSet(KEY, expected, value);
    }

    /**
     * Atomically replaces the value with the result of a function, and emits the new value.
     *
     * @param initial is passed to the function if no value is set
     * @param update computes the new value. It is called again if another caller changes the value first, so it must
     *     have no side effects
     */
    public Mono<T> updateAndGet(T initial, UnaryOperator<T> update) {
        return map.get(KEY)
                .defaultIfEmpty(new Versioned<>(initial, MapRules.ABSENT))
                .flatMap(old -> UserCodeBoundary.calling(update)
                        .apply(old.value())
                        .flatMap(value -> {
                            Mono<Long> written = old.version() == MapRules.ABSENT
                                    ? map.putIfAbsent(KEY, value)
                                    : map.replace(KEY, old.version(), value);
                            return written.map(version -> value);
                        }))
                .repeatWhenEmpty(rounds -> rounds)
                .as(UserCodeBoundary::around);
    }

    /** Removes the value, and emits whether there was one. */
    public Mono<Boolean> clear() {
        return map.remove(KEY);
    }

    /**
     * Emits the current value, and then the value after every change. An empty Optional means that no value is set. The
     * stream fails in the same cases as {@link ReplicatedMap#watch()}.
     */
    public Flux<Optional<T>> watch() {
        return map.watch(present -> present.defaultIfEmpty(new MapChange<>(KEY, Optional.empty(), 0, false))
                        .as(UserCodeBoundary::around))
                .map(MapChange::value)
                .as(UserCodeBoundary::around);
    }
}
