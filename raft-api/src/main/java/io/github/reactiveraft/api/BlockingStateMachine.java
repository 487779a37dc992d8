package io.github.reactiveraft.api;

import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * A state machine whose methods may block, for example to access a database or files. Its node calls them on separate
 * threads, still one at a time, and never interrupts them. Heartbeats and elections do not wait for them. Codecs,
 * {@link #validate} and the other methods that can be called on any thread still must not block.
 *
 * <p>The node rebuilds the state from the last snapshot and the log at every start, so your store need not be durable.
 * When {@link RaftNode#terminated} signals, the last call has returned, and the store can be closed.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read it
 * @param <R> results of commands, answers to queries, and change events
 */
public interface BlockingStateMachine<C, Q, R> extends StateMachine<C, Q, R> {

    /**
     * Resets the store to the initial state of a new cluster, discarding whatever an earlier process has left in it.
     * The node calls it once, before it applies or restores anything, and only when it has locked its directory. So
     * change the store here and not in the constructor: a node that is started twice by mistake then does no harm. An
     * exception fails the start.
     */
    void clear();

    /**
     * Ends a batch of one or more commands, so a store can commit its transaction here. No result of the batch is sent
     * before this returns, and only {@link #apply} is called within a batch.
     *
     * <p>Batches differ between replicas. So each command must see the changes of those before it, also in the same
     * batch. An exception stops the node.
     */
    default void endBatch() {}

    /**
     * Opens a view of the present state, so that queries can run while later commands are applied. At most one view is
     * open at a time, and none during {@link #restore}. An exception fails only the reads that wait for this view.
     *
     * @return the view; or empty, the default, to have the node call {@link #query} between batches of commands
     */
    default Optional<QueryView<Q, R>> openView() {
        return Optional.empty();
    }

    /**
     * Begins to rid the store's files of all data that was removed or overwritten so far, for {@link RaftAdmin#erase}.
     * The node calls it between two batches. It must return soon: do long work on a thread of your own, while commands
     * and snapshots go on, and end that when the store is closed. The node does not call it again before the result has
     * ended. A state machine without files returns {@code Mono.empty()}.
     *
     * @return completes, on any thread, when neither the store's files nor a later checkpoint has such data. An error
     *     fails the erasure, not the node. By default it fails with {@link UnsupportedOperationException}, and the node
     *     then erases its other files, and tells the operator that the store may have copies
     */
    default Mono<Void> eraseRemoved() {
        return Mono.error(new UnsupportedOperationException(getClass().getName() + " cannot erase removed data"));
    }
}
