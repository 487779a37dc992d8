package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ClusterId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A command's context for tests, which collects the changes. */
record LogEntryContext(
        long index,
        long term,
        Instant timestamp,
        List<RecipeMessage> changes,
        Optional<ClusterId> clusterId,
        int commandVersion)
        implements ApplyContext<RecipeMessage> {
    LogEntryContext(long index, long term, Instant timestamp, List<RecipeMessage> changes) {
        this(index, term, timestamp, changes, Optional.empty(), 2);
    }

    @Override
    public RandomGenerator random() {
        throw new AssertionError("Recipes need no random numbers");
    }

    @Override
    public void emit(RecipeMessage change) {
        changes.add(change);
    }
}
