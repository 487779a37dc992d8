package io.github.reactiveraft.test.mutants;

import java.time.Duration;
import java.util.List;

/** Runs the first hundred seeds of the kind that a mutant names. */
record SeedFinder(Duration timeout) implements Finder {
    private static final String MAIN_CLASS = "io.github.reactiveraft.test.chaos.ChaosSearch";

    @Override
    public String name() {
        return "seeds";
    }

    @Override
    public List<String> command(Mutant mutant) {
        return mutant.seedKind().isEmpty() ? List.of() : List.of(MAIN_CLASS, mutant.seedKind());
    }
}
