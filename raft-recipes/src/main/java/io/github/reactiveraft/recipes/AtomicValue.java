package io.github.reactiveraft.recipes;

import java.util.Optional;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One value with compare-and-set.
 *
 * @param <T> the value, up to 1 MiB
 */
public final class AtomicValue<T> {

    private static final String KEY = "";

    private final ReplicatedMap<T> map;

    AtomicValue(ReplicatedMap<T> map) {
        this.map = map;
    }

    /** Empty if it is absent. */
    public Mono<T> get() {
        return map.get(KEY).map(Versioned::value).as(UserCodeBoundary::around);
    }

    /** Sets it, whatever it was. */
    public Mono<Void> set(T value) {
        return map.put(KEY, value).then().as(UserCodeBoundary::around);
    }

    /** Returns whether it was absent, and is set now. */
    public Mono<Boolean> setIfAbsent(T value) {
        return map.putIfAbsent(KEY, value).hasElement().as(UserCodeBoundary::around);
    }

    /** Sets it if it has the same encoding as the expected value; returns whether it did. */
    public Mono<Boolean> compareAndSet(T expected, T value) {
        return map.compareAndSet(KEY, expected, value);
    }

    /**
     * Replaces the value by a function of it, and returns the new one.
     *
     * @param initial stands for an absent value
     * @param update called again whenever somebody else was faster, so it must have no side effects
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

    /** Makes it absent; returns whether it was set. */
    public Mono<Boolean> clear() {
        return map.remove(KEY);
    }

    /** The value now, then after every change; empty while it is absent. Ends as {@link ReplicatedMap#watch} does. */
    public Flux<Optional<T>> watch() {
        return map.watch(present -> present.defaultIfEmpty(new MapChange<>(KEY, Optional.empty(), 0, false))
                        .as(UserCodeBoundary::around))
                .map(MapChange::value)
                .as(UserCodeBoundary::around);
    }
}
