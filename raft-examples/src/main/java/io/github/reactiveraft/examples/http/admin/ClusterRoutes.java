package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.examples.http.CommonRequestHandling;
import io.github.reactiveraft.examples.http.CompleteHttpReply;
import io.github.reactiveraft.examples.http.HttpReply;
import io.github.reactiveraft.examples.http.RequestQuery;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRoutes;

/** Shows the state of the members, for people; clients of the counter do not need it. */
public final class ClusterRoutes {

    private final Mono<ClusterJson.Cluster> cluster;
    private final CommonRequestHandling requests;

    public ClusterRoutes(Mono<ClusterJson.Cluster> cluster, CommonRequestHandling requests) {
        this.cluster = cluster;
        this.requests = requests;
    }

    public void addTo(HttpServerRoutes routes) {
        requests.getAndHead(routes, "/cluster", this::cluster);
        requests.wrongMethod(routes, "/cluster", "GET, HEAD");
    }

    private Mono<HttpReply> cluster(RequestQuery query) {
        query.requireNone();
        return requests.inTime(cluster).map(CompleteHttpReply::ok);
    }
}
