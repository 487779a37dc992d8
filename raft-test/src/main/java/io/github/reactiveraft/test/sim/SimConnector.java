package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.spi.GroupConnector;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Creates the clients of groups for one process, which knows all hosts. */
final class SimConnector implements GroupConnector {
    private final SimNetwork network;
    private final NodeId name;
    private final Scheduler timers;
    private final List<RaftClient<?, ?, ?>> clients = new ArrayList<>();
    private boolean isClosed;

    SimConnector(SimNetwork network, NodeId name) {
        this.network = network;
        this.name = name;
        this.timers = network.simulation().scheduler();
    }

    @Override
    public <C, Q, R> RaftClient<C, Q, R> connect(String group, Codecs<C, Q, R> codecs) {
        if (isClosed) {
            throw new RaftException.Closed("This client is closed: make another one");
        }
        SimClientLinks links = new SimClientLinks(network, name, network.nodes(), group);
        RaftClient<C, Q, R> client = SimGateway.client(codecs, links, timers, ClientBounds.defaults());
        clients.add(client);
        return client;
    }

    @Override
    public Scheduler timers() {
        return timers;
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            return Flux.fromIterable(clients).flatMap(RaftClient::close).then();
        });
    }
}
