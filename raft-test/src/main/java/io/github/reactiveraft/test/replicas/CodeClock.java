package io.github.reactiveraft.test.replicas;

/** Lets the code of one replica take time, except when the test kit runs it for its own checks. */
public interface CodeClock {
    /** The handler with this name is about to run. */
    default void beforeHandler(String name) {}

    /** Runs a check, in which no code takes time. */
    default void untimed(Runnable check) {
        check.run();
    }
}
