package io.github.reactiveraft.examples.counter.cli;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.cli.node.NodeOptions;
import io.github.reactiveraft.cli.node.RunCommand;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Nodes;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import reactor.core.publisher.Mono;

@Command(
        name = "node",
        sortOptions = false,
        description =
                "One node in a process of its own. Start all with the same --members; each keeps its --directory.")
final class NodeCommand extends RunCommand<CounterService> {

    @Mixin
    private NodeOptions options = new NodeOptions("counter");

    @Override
    public Mono<CounterService> start() {
        return CounterService.node(
                options.start(new CounterStateMachine()).map(node -> new Nodes<>(List.of(node))),
                options.settings().cluster(),
                options.http(),
                options::security);
    }

    @Override
    public void announce(CounterService service, PrintWriter out) {
        Address http = new Address(
                options.http().host(), service.httpServer().address().getPort());
        out.println(options.description()
                + " and counts at http://" + http + "/"
                + (isWaiting(service)
                        ? "; it waits to be added with '" + (options.security().isEmpty() ? "counter" : "raft")
                                + " members'"
                        : ""));
        out.flush();
    }

    private static boolean isWaiting(CounterService service) {
        return service.nodes() instanceof Nodes<?, ?, ?> nodes
                && nodes.first().diagnosis().cause() == Diagnosis.Cause.NOT_ADDED;
    }
}
