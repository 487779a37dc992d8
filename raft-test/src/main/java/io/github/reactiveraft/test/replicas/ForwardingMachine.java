package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.StateMachine;

/**
 * The base of the test kit's wrappers around a state machine.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public abstract class ForwardingMachine<C, Q, R> extends ForwardingStateMachine<C, Q, R> {

    protected ForwardingMachine(StateMachine<C, Q, R> target) {
        super(target);
    }
}
