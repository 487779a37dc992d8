package io.github.reactiveraft.test.chaos;

/** Does something some milliseconds later, unless all is over by then. */
interface Timer {
    void run(long millis, Runnable action);
}
