package io.github.reactiveraft.core;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;

/** Chooses where each replica of a host keeps its state; see {@link HostServer#store}. */
public interface ReplicaStore {

    /**
     * Returns the configuration of one replica. It is called on a thread that may block. The host takes only the state
     * machine and the {@link RaftServer#checkpointCodec codec} from it, and sets everything else itself.
     */
    <C, Q, R> RaftServer<C, Q, R> server(StateMachine<C, Q, R> machine, RaftSettings settings);
}
