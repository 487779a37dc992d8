package io.github.reactiveraft.benchmarks.probe;

import java.time.Duration;

/** Makes calls until it is stopped. */
interface Loop {

    void start();

    /** Starts no more calls. */
    void stop();

    /**
     * Waits until the loop was stopped and no call is under way.
     *
     * @return false if it took longer
     */
    boolean awaitEnd(Duration atMost) throws InterruptedException;

    /** The number of calls under way. */
    int inFlightCount();
}
