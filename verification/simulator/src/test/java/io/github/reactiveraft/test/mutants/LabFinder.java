package io.github.reactiveraft.test.mutants;

import java.time.Duration;
import java.util.List;

/**
 * Runs the scenarios of the lab, all with one seed, then all with the next.
 *
 * @param seedCount how many seeds to try
 * @param timeout how long that may take
 */
record LabFinder(long seedCount, Duration timeout) implements Finder {

    /** Its only tie to the lab, whose package is closed to others. */
    private static final String MAIN_CLASS = "io.github.reactiveraft.test.lab.LabSearch";

    @Override
    public String name() {
        return "lab";
    }

    @Override
    public List<String> command(Mutant mutant) {
        return seedCount == 0 || !mutant.isForLab() ? List.of() : List.of(MAIN_CLASS, Long.toString(seedCount));
    }
}
