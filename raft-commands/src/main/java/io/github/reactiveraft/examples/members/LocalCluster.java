package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A whole cluster in this process, whose nodes can be stopped and started one by one.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class LocalCluster<C, Q, R> implements NodeSwitches, Running {

    private final SortedMap<NodeId, NodeSwitch<RaftNode<C, Q, R>>> switches = new TreeMap<>();
    private final Sinks.Empty<Void> terminated = Sinks.empty();
    private final SortedMap<NodeId, Address> addresses = new TreeMap<>();

    private LocalCluster(List<Member> members, Supplier<? extends StateMachine<C, Q, R>> machines) {
        members.forEach(member -> addresses.put(member.id(), member.listen()));
        members.forEach(member -> switches.put(
                member.id(),
                new NodeSwitch<>(
                        member.id(),
                        Mono.defer(() -> member.start(machines.get())),
                        RaftNode::close,
                        RaftNode::terminated,
                        failure -> terminated.tryEmitError(failure))));
    }

    /**
     * Starts all members; closes all of them again and fails if one cannot start.
     *
     * @param machines creates a state machine for each start of a node
     */
    public static <C, Q, R> Mono<LocalCluster<C, Q, R>> start(
            List<Member> members, Supplier<? extends StateMachine<C, Q, R>> machines) {
        return Mono.defer(() -> {
            LocalCluster<C, Q, R> cluster = new LocalCluster<>(members, machines);
            return cluster.each(NodeSwitch::start)
                    // If several fail, usually all have the same reason.
                    .onErrorMap(failure -> Exceptions.unwrapMultiple(failure).get(0))
                    .thenReturn(cluster)
                    .onErrorResume(failure -> cluster.close().then(Mono.error(failure)));
        });
    }

    private Mono<Void> each(Function<NodeSwitch<RaftNode<C, Q, R>>, Mono<Void>> change) {
        return Flux.fromIterable(switches.values())
                .flatMapDelayError(change, switches.size(), 1)
                .then();
    }

    @Override
    public SortedMap<NodeId, Position> positions() {
        SortedMap<NodeId, Position> positions = new TreeMap<>();
        switches.forEach((id, each) -> positions.put(id, each.position()));
        return Collections.unmodifiableSortedMap(positions);
    }

    @Override
    public List<MemberStatus> statuses() {
        return switches.entrySet().stream()
                .map(each -> new MemberStatus(
                        each.getKey(),
                        String.valueOf(addresses.get(each.getKey())),
                        each.getValue().running().map(RaftNode::status)))
                .toList();
    }

    @Override
    public Optional<RaftNode<?, ?, ?>> node() {
        return switches.values().stream()
                .<RaftNode<?, ?, ?>>flatMap(each -> each.running().stream())
                .min(Comparator.comparing(node -> node.status().role() != Role.LEADER));
    }

    @Override
    public Mono<Void> stop(NodeId node) {
        return of(node).flatMap(NodeSwitch::stop);
    }

    @Override
    public Mono<Void> start(NodeId node) {
        return of(node).flatMap(NodeSwitch::start);
    }

    private Mono<NodeSwitch<RaftNode<C, Q, R>>> of(NodeId node) {
        Mono<NodeSwitch<RaftNode<C, Q, R>>> unknown = Mono.error(
                () -> new Refused("There is no node " + node + " here, but there are " + switches.keySet(), false));
        return Mono.justOrEmpty(switches.get(node)).switchIfEmpty(unknown);
    }

    /** Completes when the cluster was closed, not when its nodes were stopped; fails as soon as one had to stop. */
    @Override
    public Mono<Void> terminated() {
        return terminated.asMono();
    }

    /** Stops every node for good, even if one of them fails; waits for one that is still starting. */
    @Override
    public Mono<Void> close() {
        return each(NodeSwitch::close).doFinally(end -> terminated.tryEmitEmpty());
    }
}
