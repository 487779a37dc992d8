package io.github.reactiveraft.api;

/**
 * The state of a {@link BlockingStateMachine} at one moment, such as a read transaction of a database. Later commands
 * must not show in it. The node calls it on its thread for queries, concurrently with {@link StateMachine#apply}; both
 * methods may block.
 *
 * @param <Q> queries
 * @param <R> answers
 */
@FunctionalInterface
public interface QueryView<Q, R> extends AutoCloseable {

    /**
     * Answers a query as {@link StateMachine#query} would have when this view was opened. An exception fails only this
     * read.
     */
    R query(Q query);

    /** Called once, after the last query. An exception is logged, and does no harm to the node. */
    @Override
    default void close() {}
}
