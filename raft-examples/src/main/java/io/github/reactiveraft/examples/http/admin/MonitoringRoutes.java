package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.cli.node.Probe;
import io.github.reactiveraft.examples.http.CommonRequestHandling;
import io.github.reactiveraft.examples.http.CompleteHttpReply;
import io.github.reactiveraft.examples.http.HttpReply;
import io.github.reactiveraft.examples.http.RequestQuery;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRoutes;

/**
 * The routes for probes and for Prometheus. They wait for nothing, so they answer while the node's thread is blocked.
 */
public final class MonitoringRoutes {

    private static final Map<String, String> METRICS_HEADERS =
            Map.of("content-type", "text/plain; version=0.0.4; charset=utf-8", "cache-control", "no-store");

    private final RaftNode<?, ?, ?> node;
    private final PrometheusMeterRegistry registry;
    private final CommonRequestHandling requests;

    public MonitoringRoutes(RaftNode<?, ?, ?> node, PrometheusMeterRegistry registry, CommonRequestHandling requests) {
        this.node = node;
        this.registry = registry;
        this.requests = requests;
    }

    public void addTo(HttpServerRoutes routes) {
        for (Probe probe : Probe.values()) {
            add(routes, probe.path(), () -> answer(probe));
        }
        add(
                routes,
                "/metrics",
                () -> new CompleteHttpReply(
                        200, METRICS_HEADERS, registry.scrape().getBytes(StandardCharsets.UTF_8)));
    }

    private void add(HttpServerRoutes routes, String path, Supplier<HttpReply> answer) {
        var handler = requests.answeringAlways(request -> {
            RequestQuery.of(request.uri()).requireNone();
            return Mono.fromSupplier(answer);
        });
        routes.get(path, handler).head(path, handler);
        requests.wrongMethod(routes, path, "GET, HEAD");
    }

    private HttpReply answer(Probe probe) {
        Health health = node.health();
        return CompleteHttpReply.json(probe.status(health), Probe.Body.of(health));
    }
}
