package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.TraceContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Observes commands: {@code raft.submit} where one is submitted, and {@code raft.command} on the leader, until it is
 * applied. With a tracer in both registries, the second is a child of the first. For any thread.
 */
public final class RaftObservations {

    /** Where Reactor and Spring keep the present observation. The class with this constant needs another library. */
    private static final String PARENT_KEY = "micrometer.observation";

    private final ObservationRegistry registry;

    public RaftObservations(ObservationRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
    }

    /** Observes each subscription of a command: {@code client.submit(command).as(observations::submit)}. */
    public <R> Mono<R> submit(Mono<R> submission) {
        return Mono.deferContextual(context -> {
            Map<String, String> headers = new TreeMap<>();
            SenderContext<Map<String, String>> sender =
                    new SenderContext<>((carrier, name, value) -> headers.put(name, value), Kind.CLIENT);
            sender.setCarrier(headers);
            Observation observation = Observation.createNotStarted("raft.submit", () -> sender, registry);
            context.<Observation>getOrEmpty(PARENT_KEY).ifPresent(observation::parentObservation);
            observation.start();
            return ending(
                    observation,
                    headers.isEmpty()
                            ? submission
                            : submission.contextWrite(Context.of(TraceContext.class, new TraceContext(headers))));
        });
    }

    /**
     * Observes the commands with a trace that a node takes as the leader, until the result is disposed.
     *
     * @throws IllegalArgumentException if the node cannot be measured
     */
    public Disposable bindTo(RaftNode<?, ?, ?> node) {
        NodeMetrics.Listener listener = new NodeMetrics.Listener() {
            @Override
            public void proposed(TraceContext trace, Mono<Void> outcome) {
                ReceiverContext<TraceContext> receiver = new ReceiverContext<>(
                        (carrier, name) -> carrier.headers().get(name), Kind.SERVER);
                receiver.setCarrier(trace);
                Observation observation = Observation.createNotStarted("raft.command", () -> receiver, registry)
                        .lowCardinalityKeyValue("node", node.id().value());
                // The observation has the error, and so has the command's caller.
                ending(observation.start(), outcome)
                        .onErrorComplete(RaftException.class)
                        .subscribe();
            }
        };
        return node.measure(listener)
                .orElseThrow(() -> new IllegalArgumentException(
                        node.getClass().getName() + " cannot be observed: pass the node that RaftServer has started"));
    }

    /** Stops the observation before the subscriber gets the result. */
    private static <T> Mono<T> ending(Observation observation, Mono<T> work) {
        return Mono.using(() -> observation, started -> work.doOnError(started::error), Observation::stop);
    }
}
