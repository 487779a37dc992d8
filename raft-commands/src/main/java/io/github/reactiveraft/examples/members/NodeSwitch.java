package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.examples.members.NodeSwitches.Position;
import io.github.reactiveraft.examples.members.NodeSwitches.Refused;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Starts and stops one member. Refuses a change while another one is under way.
 *
 * @param <N> a node or a host
 */
final class NodeSwitch<N> {

    private sealed interface State<N> {

        record Running<N>(N node) implements State<N> {}

        /** @param end completes or fails with the change */
        record Changing<N>(Position position, Mono<Void> end) implements State<N> {}

        record Stopped<N>() implements State<N> {}

        record Closed<N>() implements State<N> {}
    }

    private final NodeId id;
    private final Mono<N> starter;
    private final Function<N, Mono<Void>> closer;
    private final Function<N, Mono<Void>> termination;
    private final Consumer<Throwable> failed;
    private final AtomicReference<State<N>> state = new AtomicReference<>(new State.Stopped<>());

    /** @param failed called if the node had to stop */
    NodeSwitch(
            NodeId id,
            Mono<N> starter,
            Function<N, Mono<Void>> closer,
            Function<N, Mono<Void>> termination,
            Consumer<Throwable> failed) {
        this.id = id;
        this.starter = starter;
        this.closer = closer;
        this.termination = termination;
        this.failed = failed;
    }

    Position position() {
        State<N> now = state.get();
        if (now instanceof State.Running) {
            return Position.RUNNING;
        }
        return now instanceof State.Changing<N> changing ? changing.position() : Position.STOPPED;
    }

    /** The node; empty unless it runs. */
    Optional<N> running() {
        return state.get() instanceof State.Running<N> running ? Optional.of(running.node()) : Optional.empty();
    }

    Mono<Void> stop() {
        return Mono.defer(() -> state.get() instanceof State.Running<N> running
                ? changed(running, Position.STOPPING, stopping(running.node(), new State.Stopped<>()))
                : refused("stopped"));
    }

    Mono<Void> start() {
        return Mono.defer(() -> state.get() instanceof State.Stopped<N> stopped
                ? changed(stopped, Position.STARTING, starting())
                : refused("started"));
    }

    private Mono<Void> changed(State<N> from, Position position, Mono<Void> change) {
        // Cached, so that it continues when a caller cancels.
        Mono<Void> end = change.cache();
        return state.compareAndSet(from, new State.Changing<>(position, end)) ? end : refused("changed");
    }

    private Mono<Void> refused(String asked) {
        String now = position().name().toLowerCase(Locale.ROOT);
        return Mono.error(() -> new Refused(id + " is " + now + ": it cannot be " + asked + " now", true));
    }

    private Mono<Void> stopping(N node, State<N> then) {
        return closer.apply(node).doOnTerminate(() -> state.set(then));
    }

    private Mono<Void> starting() {
        return starter.doOnNext(node -> {
                    state.set(new State.Running<>(node));
                    termination.apply(node).subscribe(nothing -> {}, failed);
                })
                .doOnError(failure -> state.set(new State.Stopped<>()))
                .then();
    }

    /** Stops the node for good, after any change under way. */
    Mono<Void> close() {
        return Mono.defer(() -> {
            State<N> now = state.get();
            if (now instanceof State.Changing<N> changing) {
                return changing.end().onErrorComplete().then(close());
            }
            if (now instanceof State.Running<N> running) {
                Mono<Void> end = stopping(running.node(), new State.Closed<>()).cache();
                return state.compareAndSet(now, new State.Changing<>(Position.STOPPING, end)) ? end : close();
            }
            return now instanceof State.Closed || state.compareAndSet(now, new State.Closed<>())
                    ? Mono.empty()
                    : close();
        });
    }
}
