package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ApplyContext;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;

/** A command's context for tests, which collects the changes. */
record LogEntryContext(long index, long term, Instant timestamp, List<RecipeMessage> changes)
        implements ApplyContext<RecipeMessage> {

    @Override
    public RandomGenerator random() {
        throw new AssertionError("Recipes need no random numbers");
    }

    @Override
    public void emit(RecipeMessage change) {
        changes.add(change);
    }
}
