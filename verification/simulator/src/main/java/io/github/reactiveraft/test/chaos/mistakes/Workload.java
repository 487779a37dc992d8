package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.sim.Simulation;
import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * The application of one run: its state machine, what its clients do, and what they must never see. It reports a
 * finding by {@link Simulation#fail}.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public interface Workload<C, Q, R> {

    /** Creates the state machine for one start of a node. */
    StateMachine<C, Q, R> machine(int commandVersion, Replica replica);

    /** Creates the codecs for a client. */
    Codecs<C, Q, R> codecs();

    /** Uses a client in another process, which may know no cluster ids, until the run ends. An error is a finding. */
    Mono<Void> use(RaftClient<C, Q, R> client);

    /** Sends a command and a linearizable read. It is repeated after a {@link RaftException}. */
    Mono<Void> probe(RaftClient<C, Q, R> client);

    /** Checks at the end, when a majority is healthy, that nothing is stuck. It is repeated like a probe. */
    Mono<Void> finish(RaftClient<C, Q, R> client);

    /** Whether it is a service, whose restores may start paused. Its {@link #finish} then has to resume it. */
    default boolean canPause() {
        return false;
    }

    /** How many operations were checked. */
    int operationCount();

    /** Where a state machine runs. */
    interface Replica {

        /** The id in the node's directory; empty while it has none. */
        Optional<ClusterId> clusterId();
    }
}
