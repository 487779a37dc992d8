package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.RaftServer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The members of one cluster that run in this process.
 *
 * @param all at least one
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public record Nodes<C, Q, R>(List<RaftNode<C, Q, R>> all) implements Running {

    /** Copies the list. */
    public Nodes {
        all = List.copyOf(all);
    }

    /**
     * Starts all members; closes all of them again and fails if one cannot start.
     *
     * @param machines creates a state machine for each node
     */
    public static <C, Q, R> Mono<Nodes<C, Q, R>> start(
            List<Member> members, Supplier<? extends StateMachine<C, Q, R>> machines) {
        return start(members, machines, UnaryOperator.identity());
    }

    /**
     * Like {@link #start(List, Supplier)}, with more settings.
     *
     * @param configuration is applied to the server of each member before it starts
     */
    public static <C, Q, R> Mono<Nodes<C, Q, R>> start(
            List<Member> members,
            Supplier<? extends StateMachine<C, Q, R>> machines,
            UnaryOperator<RaftServer<C, Q, R>> configuration) {
        return start(members, machines, RaftTiming.defaults(), configuration);
    }

    /** Like {@link #start(List, Supplier, UnaryOperator)}, with another heartbeat and other election timeouts. */
    public static <C, Q, R> Mono<Nodes<C, Q, R>> start(
            List<Member> members,
            Supplier<? extends StateMachine<C, Q, R>> machines,
            RaftTiming timing,
            UnaryOperator<RaftServer<C, Q, R>> configuration) {
        return Mono.defer(() -> {
            List<RaftNode<C, Q, R>> started = new ArrayList<>();
            return Flux.fromIterable(members)
                    .flatMapSequentialDelayError(
                            member -> configuration
                                    .apply(member.server(machines.get(), timing))
                                    .start(),
                            members.size(),
                            1)
                    .doOnNext(started::add)
                    // If several fail, usually all have the same reason.
                    .onErrorMap(failure -> Exceptions.unwrapMultiple(failure).get(0))
                    .then(Mono.fromSupplier(() -> new Nodes<>(started)))
                    .onErrorResume(failure -> new Nodes<>(started).close().then(Mono.error(failure)));
        });
    }

    /** The node that this process uses. */
    public RaftNode<C, Q, R> first() {
        return all.get(0);
    }

    @Override
    public Mono<Void> terminated() {
        return Mono.when(all.stream().map(RaftNode::terminated).toList());
    }

    @Override
    public Mono<Void> close() {
        return Mono.whenDelayError(all.stream().map(RaftNode::close).toList());
    }
}
