package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;

/**
 * How a run in another JVM has ended.
 *
 * @param kind the kind of its end
 * @param detail what went wrong; empty if it has passed
 * @param cost what it took
 */
record Outcome(Kind kind, String detail, Cost cost) {

    enum Kind {
        PASSED,
        FAILED,
        /** The JVM has ended without a verdict. */
        CRASHED,
        OUT_OF_PROCESSOR_TIME,
        /** It has hung, or the machine was busy. */
        OUT_OF_ELAPSED_TIME
    }

    boolean hasPassed() {
        return kind == Kind.PASSED;
    }

    /** Whether the JVM has said itself how the run went. */
    boolean isAnswer() {
        return kind == Kind.PASSED || kind == Kind.FAILED;
    }
}
