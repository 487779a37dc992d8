package io.github.reactiveraft.examples.quickstart;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.examples.quickstart.CounterApp.Counter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Scanner;
import reactor.core.publisher.Mono;

/** Runs one member of a cluster with the {@link Counter}, and adds the numbers that are typed into its terminal. */
public final class CounterNodeApp {

    private static final String LOCAL_MEMBERS = "n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003";

    private CounterNodeApp() {}

    /** Takes the name of this member, and optionally the addresses of all members. Ends when its input does. */
    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            throw new IllegalArgumentException("Pass the name of this member as an argument: n1, n2 or n3");
        }
        RaftNode<Long, String, Long> node = start(arguments[0], arguments.length > 1 ? arguments[1] : LOCAL_MEMBERS)
                .blockOptional()
                .orElseThrow();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> node.close().block()));
        System.out.println("Started. Type a number to add it, or stop with Ctrl+C.");
        node.terminated().subscribe(null, failure -> System.out.println(failure.getMessage()));
        node.leaders().subscribe(change -> change.leader().ifPresent(id -> System.out.println("The leader is " + id)));

        Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
        while (input.hasNext()) {
            if (input.hasNextLong()) {
                System.out.println(add(node, input.nextLong()).block());
            } else {
                System.out.println(input.next() + " is not a whole number");
            }
        }
        node.close().block();
    }

    // snippet: node
    private static Mono<RaftNode<Long, String, Long>> start(String name, String members) {
        NodeConfig config = NodeConfig.of(Map.ofEntries(
                Map.entry("cluster", "counter"),
                Map.entry("node", name),
                Map.entry("members", members),
                Map.entry("directory", "data/" + name),
                Map.entry("strict-bootstrap", "true")));
        return config.server(new Counter()).start();
    }

    private static Mono<String> add(RaftNode<Long, String, Long> node, long number) {
        return node.submit(number)
                .map(value -> "The value is " + value)
                .onErrorResume(RaftException.class, failure -> Mono.just(failure.toString()));
    }
    // end
}
