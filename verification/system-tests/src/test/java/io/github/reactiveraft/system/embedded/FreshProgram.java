package io.github.reactiveraft.system.embedded;

import static io.github.reactiveraft.system.embedded.SingleNode.LIMIT;
import static io.github.reactiveraft.system.embedded.SingleNode.await;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.util.Map;
import java.util.function.Supplier;
import reactor.blockhound.BlockHound;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Starts something from a thread that must not block, as the first use of the library in its JVM, and closes it. Prints
 * each blocking call, and each thread that would then keep the process alive.
 */
final class FreshProgram {

    private FreshProgram() {}

    /** Takes what to start first, a directory, and an address. */
    public static void main(String[] args) {
        BlockHound.install(builder -> builder.blockingMethodCallback(method ->
                new Error("wrong: " + method + " on " + Thread.currentThread().getName()).printStackTrace(System.out)));
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster", "test", "node", "n1", "members", "n1=" + args[2], "directory", args[1], "warm-up", "false"));
        Supplier<RaftClient<String, String, String>> clients = () -> onParallel(() ->
                RSocketRaftClient.of(LastValue.ofText(), "test").seeds(args[2]).connect());
        switch (args[0]) {
            case "host" -> {
                RaftHost host = onParallel(() ->
                        config.host().kind("text", group -> LastValue.ofText()).start());
                host.admin()
                        .createGroup(GroupSpec.of("one", "text").withReplicas(1))
                        .then(host.close())
                        .block(LIMIT);
            }
            case "client" -> {
                RaftClient<String, String, String> client = clients.get();
                RaftNode<String, String, String> node =
                        await(config.server(LastValue.ofText()).start());
                client.submit("one").then(client.close()).then(node.close()).block(LIMIT);
            }
            default -> {
                RaftNode<String, String, String> node =
                        onParallel(() -> config.server(LastValue.ofText()).start());
                node.submit("one").then(node.close()).block(LIMIT);
            }
        }
        // Netty's own executor ends a second after its last task.
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()))
                .filter(thread -> !thread.getName().startsWith("globalEventExecutor"))
                .forEach(thread -> System.out.println("wrong: " + thread.getName() + " keeps the process alive"));
    }

    private static <T> T onParallel(Supplier<Mono<T>> start) {
        return await(Mono.defer(start).subscribeOn(Schedulers.parallel()));
    }
}
