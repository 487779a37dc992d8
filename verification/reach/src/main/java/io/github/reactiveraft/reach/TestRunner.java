package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import java.io.IOException;

/** Runs test methods with and without a mutant. */
interface TestRunner {

    Outcome runWith(Mutant mutant, TestCase test, Cost limit) throws IOException, InterruptedException;

    Outcome runWithout(TestCase test, Cost limit) throws IOException, InterruptedException;

    /** Lets the next test of this module run in a new JVM. */
    void discard(ProjectModule module);
}
