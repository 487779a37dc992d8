package io.github.reactiveraft.api;

/**
 * A state machine's part of the memory budget of its process. Services and the recipes use it, so that a command which
 * does not fit is refused before it is logged; see {@link StateMachine#drawOn}. It is thread-safe.
 *
 * <p>The values that it returns differ between members and over time, so {@link StateMachine#apply} must never depend
 * on them. On a leader, they take the heaps of the other members into account.
 */
public interface HeapBudget {

    /** A budget without limits, for a state machine that runs without a node. */
    HeapBudget UNLIMITED = new HeapBudget() {};

    /**
     * Reports how many bytes the state takes on the heap. For a state on disk, report what it would take on the heap.
     */
    default void resize(long stateBytes) {}

    /**
     * Reports how many bytes of state have been restored from a snapshot so far. Call it instead of {@link #resize}
     * during a restore.
     *
     * @throws IllegalStateException if the process is about to run out of memory
     */
    default void restored(long stateBytes) {}

    /** Returns how many more bytes the state may take. The value is negative if the {@link #reserve} is in use. */
    default long room() {
        return Long.MAX_VALUE / 4;
    }

    /** Returns how many bytes the state may take beyond {@link #room}, for work that eventually frees space. */
    default long reserve() {
        return 0;
    }

    /** The most bytes that one command of a {@link LeaderExecution} may write at present. */
    default long transactionLimit() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the current size limit of a request or an answer, in bytes. It is lower than {@link #transactionLimit},
     * because messages are copied more often than writes.
     */
    default long messageLimit() {
        return transactionLimit() / 2;
    }

    /**
     * Tries to reserve memory for the writes of the current {@link LeaderExecution.Batch}, until they are applied.
     *
     * @param batchBytes the total size of the batch's writes so far; a smaller size than before releases the rest
     * @return false if the memory is not available yet and the batch has to wait, for example for the writes of other
     *     groups
     */
    default boolean tryHold(long batchBytes) {
        return true;
    }

    /**
     * Reports to the node whether the state machine's own quota is full. While it is, {@link Health#reason} says so,
     * unless the node has another problem.
     */
    default void quotaFull(boolean isFull) {}

    /** Returns whether a quota counts as full. It does from 99 %, because a command that would exceed it is refused. */
    static boolean isQuotaFull(long usedBytes, long quotaBytes) {
        return quotaBytes > 0 && usedBytes >= quotaBytes - quotaBytes / 100;
    }
}
