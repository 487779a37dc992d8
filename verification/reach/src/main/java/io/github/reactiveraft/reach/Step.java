package io.github.reactiveraft.reach;

import java.util.Locale;

/** A part of the measurement, which can be repeated alone. */
enum Step {
    /** The simulator's sweep. */
    SEEDS,
    /** All crash points of the simulator. */
    CRASH_POINTS,
    /** The seeds that a surviving mutant meets. */
    DENSE_SEEDS,
    /** The simulations in test classes, with the few seeds of an ordinary build. */
    SIMULATION_TESTS,
    /** The methods of those classes that have the tag {@code sweep}. */
    SWEEP_TESTS,
    /** All other tests without that tag. */
    DIRECTED_TESTS;

    boolean isSimulation() {
        return this != DIRECTED_TESTS;
    }

    boolean runsTests() {
        return this == SIMULATION_TESTS || this == SWEEP_TESTS || this == DIRECTED_TESTS;
    }

    /** Whether a complete measurement needs it. The sweep has dense seeds itself, and the long tests take hours. */
    boolean isDefault() {
        return this != DENSE_SEEDS && this != SWEEP_TESTS;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
