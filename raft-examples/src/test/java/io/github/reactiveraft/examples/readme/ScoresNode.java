package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Update;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Starting a node with a service, and using it. */
final class ScoresNode {

    private ScoresNode() {}

    static Mono<RaftNode<ServiceMessage, ServiceMessage, ServiceMessage>> start() {
        // snippet: start
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster", "scores",
                "node", "n1",
                "members", "n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001",
                "directory", "/var/lib/scores",
                "strict-bootstrap", "true",
                "max-queue-time", "1s"));

        var starting = config.server(Scores.SERVICE.machine()).start();
        // end
        return starting;
    }

    static Mono<Void> use(RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node) {
        // snippet: use
        ServiceClient scores = ServiceClient.of(node);

        Mono<Long> total = scores.submit(new Scores.Add("ann", 5));
        Mono<Long> points = scores.read(new Scores.PointsOf("ann"));
        Flux<Update<String, Long>> live = scores.follow(Scores.POINTS, Range.all()); // the rows, then each change
        // end
        return Mono.when(total, points, live);
    }
}
