package io.github.reactiveraft.examples.counter.cli;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.examples.counter.CounterQuery;
import io.github.reactiveraft.examples.counter.CounterResult;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.examples.counter.http.CounterDoor;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.LocalCluster;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.micrometer.RaftMetrics;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * The parts of one process: some nodes, a client of the cluster, and the HTTP server that uses it.
 *
 * @param nodes the nodes of this process
 * @param client used by the HTTP server
 * @param httpServer the running HTTP server
 */
record CounterService(Running nodes, RaftClient<Long, CounterQuery, CounterResult> client, CounterDoor.Open httpServer)
        implements Running {

    /** One node, with an HTTP server that uses the node directly, without a connection. */
    static Mono<CounterService> node(
            Mono<Nodes<Long, CounterQuery, CounterResult>> starting,
            String cluster,
            Address http,
            Supplier<Optional<SecurityStatus>> security) {
        CounterDoor httpServer = CounterDoor.listening(http.host(), http.port());
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Tags tags = Tags.of("raft_cluster", cluster);
        return starting.flatMap(nodes -> opened(
                        nodes,
                        nodes.first(),
                        httpServer.openMonitored(
                                nodes.first(), registry, security.get().isEmpty()),
                        http)
                // On the server's thread, because loading Micrometer would hold up the node's.
                .doOnNext(service -> {
                    new RaftMetrics(nodes.first(), tags).bindTo(registry);
                    security.get().ifPresent(status -> new TlsMetrics(nodes.first(), status, tags).bindTo(registry));
                }));
    }

    /**
     * All members, with an HTTP server that reaches them over the network, like a separate service: so it works as long
     * as any majority runs. Each member can be stopped and started over HTTP.
     */
    static Mono<CounterService> demo(List<Member> members, Address http) {
        CounterDoor httpServer = CounterDoor.listening(http.host(), http.port());
        Mono<RaftClient<Long, CounterQuery, CounterResult>> connected = RSocketRaftClient.of(
                        new CounterStateMachine(), members.get(0).cluster())
                .seeds(members.stream()
                        .map(member -> member.listen().toString())
                        .toArray(String[]::new))
                .connect();
        return LocalCluster.start(members, CounterStateMachine::new)
                .flatMap(nodes ->
                        connected.flatMap(client -> opened(nodes, client, httpServer.open(client, nodes), http)));
    }

    /** Closes everything again if the HTTP server cannot start. */
    private static Mono<CounterService> opened(
            Running nodes,
            RaftClient<Long, CounterQuery, CounterResult> client,
            Mono<CounterDoor.Open> opening,
            Address http) {
        return opening.onErrorMap(failure -> StartFailure.cannotListen("HTTP", http, failure))
                .map(open -> new CounterService(nodes, client, open))
                .onErrorResume(failure -> nodes.close().then(client.close()).then(Mono.error(failure)));
    }

    /** Completes when the nodes were closed; fails as soon as one had to stop. */
    @Override
    public Mono<Void> terminated() {
        return nodes.terminated();
    }

    /**
     * Refuses new requests, then closes the nodes, the client and the HTTP server: in this order, every request is
     * answered.
     */
    @Override
    public Mono<Void> close() {
        return httpServer
                .stopAccepting()
                .then(nodes.close())
                .then(client.close())
                .then(httpServer.close());
    }
}
