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
 * Creates Micrometer observations for tracing commands. {@code raft.submit} is recorded in the process that submits a
 * command, and {@code raft.command} on the leader, until the command is applied. If the registries on both sides have a
 * tracer, the second span is a child of the first. Thread-safe.
 */
public final class RaftObservations {

    /** Where Reactor and Spring keep the present observation. The class with this constant needs another library. */
    private static final String PARENT_KEY = "micrometer.observation";

    private final ObservationRegistry registry;

    public RaftObservations(ObservationRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
    }

    /**
     * Records a {@code raft.submit} observation for each subscription to a command:
     * {@code client.submit(command).as(observations::submit)}.
     */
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
     * Records a {@code raft.command} observation for each command with a trace context that this node accepts as the
     * leader. Dispose the result to stop.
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
