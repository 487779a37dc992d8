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

    /** Stops, waits for the calls under way, and returns the number of those that have not ended in time. */
    default int end(Duration atMost) throws InterruptedException {
        stop();
        return awaitEnd(atMost) ? 0 : inFlightCount();
    }
}
