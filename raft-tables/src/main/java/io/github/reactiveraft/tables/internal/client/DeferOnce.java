package io.github.reactiveraft.tables.internal.client;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Like {@code Mono.deferContextual}, but all subscribers get the first one's Mono, which stands for one command. */
final class DeferOnce<R> implements Function<ContextView, Mono<R>> {

    private final Function<ContextView, Mono<R>> choice;
    private @Nullable Mono<R> chosen;

    private DeferOnce(Function<ContextView, Mono<R>> choice) {
        this.choice = choice;
    }

    static <R> Mono<R> of(Function<ContextView, Mono<R>> choice) {
        return Mono.deferContextual(new DeferOnce<>(choice));
    }

    @Override
    public synchronized Mono<R> apply(ContextView context) {
        chosen = chosen == null ? choice.apply(context) : chosen;
        return chosen;
    }
}
