package io.github.reactiveraft.server;

import io.github.reactiveraft.cli.node.RunCommand;
import io.github.reactiveraft.examples.members.FreshDirectory;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeQuota;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import reactor.core.publisher.Mono;

@Command(name = "demo", sortOptions = false, description = "Three nodes in this process, on the loopback interface.")
final class DemoCommand extends RunCommand<Running> {

    /** Leaves room for the search for free ports. */
    private static final int LARGEST_PORT = 64_000;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7001",
            description = "The nodes take the first free ports from this one on (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = {"--directory", "--data"},
            paramLabel = "DIR",
            description = "Where to keep the nodes' data for the next start (default: a new directory).")
    private @Nullable Path data;

    private List<Member> members = List.of();

    @Override
    public Mono<Running> start() {
        if (port < 1 || port > LARGEST_PORT) {
            throw wrong("--port takes 1 to " + LARGEST_PORT + ", but is " + port);
        }
        Path directory = data == null ? FreshDirectory.startingWith("raft-server-") : data;
        members = Member.onLoopback(ServerApp.DEFAULT_CLUSTER, 3, port - 1, directory);
        RecipeQuota quota = RecipeQuota.defaults().within(Runtime.getRuntime().maxMemory() / members.size());
        return Nodes.start(members, RecipeMachine::new)
                .doOnNext(nodes -> nodes.all().forEach(node -> NodeCommand.keep(quota, node)))
                .cast(Running.class);
    }

    @Override
    public void announce(Running nodes, PrintWriter out) {
        String seeds =
                members.stream().map(member -> member.listen().toString()).collect(Collectors.joining(","));
        out.println("Three nodes run until Ctrl-C; --directory "
                + members.get(0).data().resolveSibling("") + " goes on from there. Connect with:");
        out.println("export RAFT_CLUSTER=" + ServerApp.DEFAULT_CLUSTER + " RAFT_SEEDS=" + seeds);
        out.flush();
    }
}
