package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A state machine whose log the test writes. */
final class HandFedMachine {
    final RecipeMachine machine = new RecipeMachine();
    final List<RecipeMessage> changes = new ArrayList<>();
    Instant time = Instant.parse("2026-01-01T00:00:00Z");
    long term = 1;
    Optional<ClusterId> cluster = Optional.empty();

    private long index;

    @SuppressWarnings("unchecked")
    <R extends RecipeMessage> R apply(Command<R> command) {
        return (R) applyOrRefuse(command);
    }

    RecipeMessage applyOrRefuse(Command<?> command) {
        changes.clear();
        return machine.apply(command, new LogEntryContext(++index, term, time, changes, cluster, 2));
    }

    @SuppressWarnings("unchecked")
    <R extends RecipeMessage> R ask(Query<R> query) {
        return (R) machine.query(query);
    }

    void pass(long millis) {
        time = time.plusMillis(millis);
    }
}
