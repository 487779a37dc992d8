package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import reactor.core.publisher.Mono;

/** A 64-bit counter. */
public final class AtomicCounter {

    private final RecipeClient client;
    private final String name;

    AtomicCounter(RecipeClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /** Returns the new value; or {@link RaftException.Rejected} if it would overflow. */
    public Mono<Long> add(long delta) {
        return client.submit(() -> new CounterRules.Add(name, delta))
                .map(Numeric::value)
                .as(UserCodeBoundary::around);
    }

    /** The present value. */
    public Mono<Long> get() {
        return client.read(() -> new CounterRules.Get(name)).map(Numeric::value).as(UserCodeBoundary::around);
    }
}
