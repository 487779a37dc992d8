package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.history.History;
import io.github.reactiveraft.test.history.LinearizabilityChecker;
import io.github.reactiveraft.test.history.Model;
import io.github.reactiveraft.test.history.Verdict;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The history of one recipe. Each call brings the rule that the recipe must follow for it. */
final class RecipeHistory<S> implements Model<S, RecipeHistory.Call<S>, Object> {

    /** The output of an empty {@code Mono}. */
    static final String NOTHING = "nothing";

    private final History<Call<S>, Object> history = new History<>();
    private final String recipe;
    private final S initial;
    private final Scheduler clock;

    /** What a call must return in a state, and the state after it. */
    record Call<S>(String text, Function<S, ?> output, UnaryOperator<S> next) {
        @Override
        public String toString() {
            return text;
        }
    }

    RecipeHistory(String recipe, S initial, Scheduler clock) {
        this.recipe = recipe;
        this.initial = initial;
        this.clock = clock;
    }

    /** Records that a call begins; the result takes its output. Until then it may or may not have happened. */
    Consumer<Object> begin(String text, Function<S, ?> output, UnaryOperator<S> next) {
        int handle = history.invoke(text, recipe, new Call<>(text, output, next), clock.now(TimeUnit.NANOSECONDS));
        return actual -> history.complete(handle, actual, clock.now(TimeUnit.NANOSECONDS));
    }

    <T> Mono<T> write(String text, Mono<T> call, Function<S, ?> output, UnaryOperator<S> next) {
        return Mono.defer(() -> {
            Consumer<Object> end = begin(text, output, next);
            return call.doOnSuccess(value -> end.accept(value == null ? NOTHING : value));
        });
    }

    <T> Mono<T> read(Mono<T> call, Function<S, ?> output) {
        return write("read", call, output, state -> state);
    }

    @Override
    public S initial() {
        return initial;
    }

    @Override
    public Optional<S> step(S state, Call<S> call, @Nullable Object output) {
        return output == null || output.equals(call.output().apply(state))
                ? Optional.of(call.next().apply(state))
                : Optional.empty();
    }

    void check() {
        assertThat(history.operations())
                .as(recipe)
                .filteredOn(operation -> operation.outcome().isCertain())
                .hasSizeGreaterThan(5);
        assertThat(new LinearizabilityChecker<>(this).check(history.operations()))
                .as(recipe)
                .matches(Verdict::isLinearizable);
    }
}
