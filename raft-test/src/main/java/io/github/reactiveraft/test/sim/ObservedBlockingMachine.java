package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.NodeMetrics.Listener;
import io.github.reactiveraft.api.QueryView;
import java.util.Optional;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/** The same for a state machine that blocks. */
class ObservedBlockingMachine<C, Q, R> extends ObservedStateMachine<C, Q, R> implements BlockingStateMachine<C, Q, R> {

    private final BlockingStateMachine<C, Q, R> machine;
    private final Consumer<Throwable> failures;

    ObservedBlockingMachine(
            BlockingStateMachine<C, Q, R> machine, CodeTimer code, Listener<C> listener, Consumer<Throwable> failures) {
        super(machine, code, listener, failures);
        this.machine = machine;
        this.failures = failures;
    }

    @Override
    public void clear() {
        machine.clear();
    }

    @Override
    public void endBatch() {
        try {
            machine.endBatch();
        } catch (RuntimeException | Error thrown) {
            failures.accept(
                    new IllegalStateException("The state machine threw at the end of a batch: " + thrown, thrown));
            throw thrown;
        }
    }

    @Override
    public Optional<QueryView<Q, R>> openView() {
        return machine.openView().map(view -> new QueryView<Q, R>() {
            @Override
            public R query(Q query) {
                code.onQuery();
                return view.query(query);
            }

            @Override
            public void close() {
                view.close();
            }
        });
    }

    @Override
    public Mono<Void> eraseRemoved() {
        return machine.eraseRemoved();
    }
}
