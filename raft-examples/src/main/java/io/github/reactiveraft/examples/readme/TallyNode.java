package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.config.NodeConfig;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Starting a node and using it. */
public final class TallyNode {

    private TallyNode() {}

    /** Starts the first of three members. */
    public static Mono<RaftNode<Long, String, Long>> start() {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster", "tally",
                "node", "n1",
                "members", "n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001",
                "directory", "/var/lib/tally",
                "strict-bootstrap", "true"));

        return config.server(new Tally()).start();
    }

    /** Adds 5 on any member, then reads. */
    public static Mono<Long> use(RaftNode<Long, String, Long> node) {
        // snippet: use
        Mono<Long> total = node.submit(5L).then(node.read("total"));
        // end
        return total;
    }
}
