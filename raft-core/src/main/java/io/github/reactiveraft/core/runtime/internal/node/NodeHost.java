package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import org.slf4j.ILoggerFactory;
import reactor.core.publisher.Mono;

/** Runs one Raft group: owns its transport and its open storage, and gives the group what it needs of them. */
public final class NodeHost<C, Q, R> {

    private final RaftTransport transport;
    private final GroupStorage storage;
    private final LocalNode local;
    private final NodeRuntime<C, Q, R> group;

    /** Builds a node from what its storage held; nothing runs yet. */
    public NodeHost(
            NodeParts parts,
            Recovered recovered,
            ClusterBindingState binding,
            StateMachine<C, Q, R> machine,
            ILoggerFactory loggers) {
        RaftSettings settings = parts.settings();
        transport = parts.transport();
        storage = GroupStorage.of(parts);
        local = new LocalNode(
                settings.cluster(),
                settings.group(),
                new Sender(settings.node(), recovered.incarnation()),
                settings.limits().entryBytes(),
                settings.limits().batchBytes());
        group = new NodeRuntime<>(
                GroupContext.of(parts),
                storage,
                transport,
                recovered,
                binding,
                machine,
                loggers,
                Mono.defer(this::stop));
    }

    public NodeRuntime<C, Q, R> group() {
        return group;
    }

    /** Starts the transport, then the group. If the transport cannot start, this fails and nothing runs. */
    public Mono<Void> start() {
        return group.handler()
                .flatMapMany(handler -> UserCodeGuard.from(Mono.defer(() -> transport.start(local, handler))))
                .then(group.start());
    }

    /** The storage closes on the io thread, and so after the writes in progress. */
    private Mono<Void> stop() {
        return transport.stop().then(storage.runOnIo(storage.log()::close));
    }
}
