package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import reactor.core.publisher.Mono;

/** A 64-bit counter that all clients of the cluster share. Get it from {@link Recipes#counter}. */
public final class AtomicCounter {

    private final RecipeClient client;
    private final String name;

    AtomicCounter(RecipeClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /**
     * Adds to the counter atomically, and emits the new value. Fails with {@link RaftException.Rejected} if the counter
     * would overflow.
     */
    public Mono<Long> add(long delta) {
        return client.submit(() -> new CounterRules.Add(name, delta))
                .map(Numeric::value)
                .as(UserCodeBoundary::around);
    }

    /** Reads the current value, which is 0 for a counter that was never changed. */
    public Mono<Long> get() {
        return client.read(() -> new CounterRules.Get(name)).map(Numeric::value).as(UserCodeBoundary::around);
    }
}
