package io.github.reactiveraft.test.mutants;

import io.github.reactiveraft.test.cli.SimulatorApp;
import java.time.Duration;
import java.util.List;

/**
 * Runs the exhaustive search that a patch's label {@code Search} describes.
 *
 * @param property what the search must report as violated
 * @param stepCount the length of a shortest schedule
 */
record SearchFinder(String scenario, String bounds, String property, int stepCount) implements Finder {

    static SearchFinder parse(String label) {
        String[] parts = label.split("\\s*\\|\\s*", -1);
        if (parts.length != 4) {
            throw new IllegalArgumentException("Expected 'scenario | bounds | property | steps', but got: " + label);
        }
        return new SearchFinder(parts[0], parts[1], parts[2], Integer.parseInt(parts[3]));
    }

    @Override
    public String name() {
        return "search";
    }

    @Override
    public List<String> command(Mutant mutant) {
        return List.of(SimulatorApp.class.getName(), "search", "--scenario", scenario, "--bounds", bounds);
    }

    @Override
    public Duration timeout() {
        return Duration.ofMinutes(10);
    }
}
