package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.examples.http.CommonRequestHandling;
import io.github.reactiveraft.examples.http.CompleteHttpReply;
import io.github.reactiveraft.examples.http.HttpReply;
import io.github.reactiveraft.examples.http.RequestQuery;
import io.github.reactiveraft.examples.http.SameOriginCheck;
import io.github.reactiveraft.examples.members.NodeSwitches;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerRoutes;

/** Stops and starts members from the page. Added only if all members run in this process. */
public final class SwitchRoutes {

    private final NodeSwitches switches;
    private final ClusterMembers members;
    private final CommonRequestHandling requests;

    public SwitchRoutes(NodeSwitches switches, ClusterMembers members, CommonRequestHandling requests) {
        this.switches = switches;
        this.members = members;
        this.requests = requests;
    }

    public void addTo(HttpServerRoutes routes) {
        requests.getAndHead(routes, "/cluster", this::cluster);
        requests.wrongMethod(routes, "/cluster", "GET, HEAD");
        add(routes, "/cluster/{node}/stop", switches::stop);
        add(routes, "/cluster/{node}/start", switches::start);
    }

    private void add(HttpServerRoutes routes, String path, Function<NodeId, Mono<Void>> change) {
        routes.post(path, requests.answering(request -> change(request, change)));
        requests.wrongMethod(routes, path, "POST");
    }

    private Mono<HttpReply> cluster(RequestQuery query) {
        query.requireNone();
        return cluster();
    }

    private Mono<HttpReply> cluster() {
        return members.votes()
                .publishOn(requests.scheduler())
                .map(votes -> CompleteHttpReply.ok(ClusterJson.SwitchedCluster.of(switches, votes)));
    }

    /**
     * A start or stop continues even if it takes longer than the request may; the list of members shows its progress.
     */
    private Mono<HttpReply> change(HttpServerRequest request, Function<NodeId, Mono<Void>> change) {
        SameOriginCheck.require(request.requestHeaders());
        RequestQuery.of(request.uri()).requireNone();
        return requests.inTime(change.apply(node(request)).thenReturn(true)).flatMap(done -> cluster());
    }

    private static NodeId node(HttpServerRequest request) {
        String name = String.valueOf(request.param("node"));
        try {
            return NodeId.of(name);
        } catch (IllegalArgumentException impossible) {
            throw new NodeSwitches.Refused("No node can be called '" + name + "'", false);
        }
    }
}
