package io.github.reactiveraft.test.chaos;

/** Whoever does things to a cluster that it has to survive. */
interface Adversary {

    /** Begins. */
    void start();

    /** Stops, and repairs everything that can be repaired. */
    void end();
}
