package io.github.reactiveraft.server;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.node.Probe;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.StartFailure;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/** Serves probes and metrics. They wait for nothing, so they answer while the node's thread is blocked. */
final class MonitoringServer {

    private static final LoopResources THREAD = LoopResources.create("http", 1, true);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The log and the clients need file descriptors, too. */
    private static final int MAX_CONNECTIONS = 256;

    private MonitoringServer() {}

    static Mono<? extends DisposableServer> start(
            Address address, RaftNode<?, ?, ?> node, PrometheusMeterRegistry registry) {
        return HttpServer.create()
                .runOn(THREAD)
                .host(address.host())
                .port(address.port())
                .maxConnections(MAX_CONNECTIONS)
                .idleTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .route(routes -> {
                    for (Probe probe : Probe.values()) {
                        routes.get(probe.path(), (request, response) -> answer(response, probe, node.health()));
                    }
                    routes.get(
                            "/metrics",
                            (request, response) ->
                                    send(response, "text/plain; version=0.0.4; charset=utf-8", registry.scrape()));
                })
                .bind()
                .onErrorMap(failure -> StartFailure.cannotListen("HTTP", address, failure));
    }

    private static Publisher<Void> answer(HttpServerResponse response, Probe probe, Health health) {
        return send(response.status(probe.status(health)), "application/json", Json.line(Probe.Body.of(health)));
    }

    private static Publisher<Void> send(HttpServerResponse response, String type, String body) {
        return response.header("content-type", type)
                .header("cache-control", "no-store")
                .sendString(Mono.just(body), StandardCharsets.UTF_8);
    }
}
