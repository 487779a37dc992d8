package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.config.NodeConfig;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Runs a {@link Tally} on this machine, with its data in the directory {@code data}. */
public final class TallyNode {

    private static final String THREE_MEMBERS = "n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003";

    private TallyNode() {}

    /** Without an argument, runs a cluster of one node. With n1, n2 or n3, runs that member of a cluster of three. */
    public static void main(String[] arguments) {
        var starting =
                arguments.length == 0 ? start("alone", "alone=127.0.0.1:7010") : start(arguments[0], THREE_MEMBERS);
        RaftNode<Long, String, Long> node = starting.blockOptional().orElseThrow();
        System.out.println("Started, and waiting for a leader. Stop with Ctrl+C.");
        node.leaders()
                .filter(change -> change.leader().isPresent())
                .next()
                .flatMap(elected -> use(node))
                .subscribe(total -> System.out.println("Added 5. The total is " + total), Throwable::printStackTrace);

        // snippet: main
        Runtime.getRuntime().addShutdownHook(new Thread(() -> node.close().block()));
        node.terminated().block();
        // end
    }

    /** Starts the first of three members. */
    public static Mono<RaftNode<Long, String, Long>> start() {
        return start("n1", THREE_MEMBERS);
    }

    private static Mono<RaftNode<Long, String, Long>> start(String name, String members) {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster",
                "tally",
                "node",
                name,
                "members",
                members,
                "directory",
                "data/" + name,
                "strict-bootstrap",
                "true",
                "max-queue-time",
                "1s"));

        return config.server(new Tally()).start();
    }

    /** Adds 5 on any member, then reads. */
    public static Mono<Long> use(RaftNode<Long, String, Long> node) {
        return node.submit(5L).then(node.read("total"));
    }
}
