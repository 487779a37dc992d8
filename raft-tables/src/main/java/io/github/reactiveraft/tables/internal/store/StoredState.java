package io.github.reactiveraft.tables.internal.store;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.QueryView;
import java.nio.ByteBuffer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets a state machine keep its rows in a {@link KeyValueStore} instead of on the heap. Its results, changes and digest
 * are the same in both places.
 *
 * @param <Q> queries
 * @param <R> answers
 */
public interface StoredState<Q, R> {

    /** A state machine that can do so. */
    interface Owner<Q, R> {

        StoredState<Q, R> storedState();
    }

    /** Replaces the state by that of the store, which is empty or was saved, and keeps the rows there from now on. */
    void open(KeyValueStore store);

    /** Writes to the store what is only on the heap, because a checkpoint follows. */
    void save(KeyValueStore store);

    /** Forgets which keys were removed, and removes what {@link #save} has written about them. */
    void forgetRemovedKeys(KeyValueStore store);

    /** True once after a table was rewritten, as for a new index; from any thread. */
    default boolean takeWishForCheckpoint() {
        return false;
    }

    /** Answers queries on another thread, from the present state, whose rows are these and do not change. */
    QueryView<Q, R> view(KeyValues rows);

    /** Like {@link LeaderExecution#begin}, from the present state, whose rows are these and do not change. */
    default LeaderExecution.Batch begin(KeyValues rows) {
        throw new UnsupportedOperationException("This state machine has no leader execution");
    }

    /** The snapshot that the state machine would write of a saved store. It does not use the present state. */
    Flux<ByteBuffer> toStream(KeyValues saved);

    /** Fills an empty store from a snapshot, as if it had been saved. It does not use the present state. */
    Mono<Void> toStore(Flux<ByteBuffer> chunks, KeyValueStore empty);
}
