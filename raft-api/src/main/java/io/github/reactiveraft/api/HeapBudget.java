package io.github.reactiveraft.api;

/**
 * A state machine's part of the memory budget of its process. Services and the recipes draw on it, so that a command
 * which does not fit is refused before it is logged; see {@link StateMachine#drawOn}. For any thread.
 *
 * <p>The answers differ between members and over time, so {@link StateMachine#apply} must never depend on them. On a
 * leader, they take the heaps of the other members into account.
 */
public interface HeapBudget {

    /** For a state machine that runs without a node. */
    HeapBudget UNLIMITED = new HeapBudget() {};

    /** Tells what the state takes on the heap, or would take there if it is on disk. */
    default void resize(long stateBytes) {}

    /**
     * Like {@link #resize}, for the part of a snapshot that is restored so far.
     *
     * @throws IllegalStateException if the process is about to run out of memory
     */
    default void restored(long stateBytes) {}

    /** By how many bytes the state may grow. It is negative if the reserve is in use. */
    default long room() {
        return Long.MAX_VALUE / 4;
    }

    /** How much further it may grow through work that frees space in the end. */
    default long reserve() {
        return 0;
    }

    /** The most bytes that one command of a {@link LeaderExecution} may write at present. */
    default long transactionLimit() {
        return Long.MAX_VALUE;
    }

    /** The most bytes of a request or an answer at present. It is copied more often than writes are. */
    default long messageLimit() {
        return transactionLimit() / 2;
    }

    /**
     * Takes memory for the writes of the present {@link LeaderExecution.Batch}, until they are applied.
     *
     * @param batchBytes the size of all its writes so far
     * @return false if it has to wait for the writes of other groups
     */
    default boolean tryHold(long batchBytes) {
        return true;
    }
}
