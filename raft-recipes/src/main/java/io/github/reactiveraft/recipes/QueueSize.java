package io.github.reactiveraft.recipes;

/** The items of a {@link DelayedQueue} at one moment. */
public interface QueueSize {
    /** Items that wait for a consumer. */
    long readyCount();

    /** Items that wait for their time, also for that of another attempt. */
    long delayedCount();

    /** Items that consumers are handling. */
    long takenCount();

    /** All items. */
    default long totalCount() {
        return readyCount() + delayedCount() + takenCount();
    }
}
