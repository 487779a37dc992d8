package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.internal.group.BlockingThreads;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import reactor.core.publisher.Mono;

/** Runs one Raft group: owns its transport and its open storage, and gives the group what it needs of them. */
public final class NodeHost<C, Q, R> {

    private static final Duration LONG_WAIT = Duration.ofSeconds(5);

    private final Logger logger;
    private final GroupContext context;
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
            GroupContext context,
            LeaderPolicy leaders,
            ILoggerFactory loggers) {
        if (machine instanceof BlockingStateMachine && !(context.threads() instanceof BlockingThreads)) {
            throw new IllegalArgumentException(
                    "A BlockingStateMachine needs threads of its own: start it with RaftServer");
        }
        if (innermost(machine) instanceof BlockingStateMachine && !(machine instanceof BlockingStateMachine)) {
            throw new IllegalArgumentException(
                    machine.getClass().getName() + " wraps a BlockingStateMachine, so it must be one too");
        }
        logger = loggers.getLogger(NodeHost.class.getName());
        this.context = context;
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
                context, storage, transport, recovered, binding, machine, leaders, loggers, Mono.defer(this::stop));
    }

    private static StateMachine<?, ?, ?> innermost(StateMachine<?, ?, ?> machine) {
        return machine instanceof ForwardingStateMachine<?, ?, ?> wrapper ? innermost(wrapper.wrapped()) : machine;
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
        Mono<Void> rest = Mono.defer(group::takeLastDigest)
                .then(Mono.defer(transport::stop))
                .then(Mono.defer(group::storeLastDigest))
                .then(context.files().close())
                .then(storage.runOnIo(storage.log()::close));
        return (context.threads() instanceof BlockingThreads ? machineIdle().then(rest) : rest)
                .doFirst(context.heap()::close)
                .doOnTerminate(context.use()::end);
    }

    /** Keeps the directory locked meanwhile, so that no second node starts on a store that is still in use. */
    private Mono<Void> machineIdle() {
        Mono<Void> reminder = Mono.delay(LONG_WAIT, context.loop())
                .doOnNext(waited -> logger.warn(
                        "node={} cannot stop before its state machine returns: look in a thread dump at the threads raft-state and raft-query",
                        context.logName()))
                .onErrorComplete(RejectedExecutionException.class)
                .then(Mono.never());
        return context.threads().idle().or(reminder);
    }
}
