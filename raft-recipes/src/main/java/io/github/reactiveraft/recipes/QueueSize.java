package io.github.reactiveraft.recipes;

/** The numbers of items in a {@link DelayedQueue} at one moment. */
public interface QueueSize {
    /** Items that wait for a consumer. */
    long readyCount();

    /** Items whose delay has not passed yet, including those that wait for a retry. */
    long delayedCount();

    /** Items that consumers are handling. */
    long takenCount();

    /** All items. */
    default long totalCount() {
        return readyCount() + delayedCount() + takenCount();
    }
}
