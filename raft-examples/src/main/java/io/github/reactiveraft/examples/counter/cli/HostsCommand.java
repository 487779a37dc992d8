package io.github.reactiveraft.examples.counter.cli;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.cli.node.RunCommand;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.examples.counter.ShardedCounter;
import io.github.reactiveraft.examples.counter.http.CounterDoor;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.FreshDirectory;
import io.github.reactiveraft.examples.members.HostSwitches;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import reactor.core.publisher.Mono;

@Command(
        name = "hosts",
        sortOptions = false,
        description =
                "A sharded counter on three to six hosts in this process, with a page that shows the shards move.")
final class HostsCommand extends RunCommand<HostsCommand.Demo> {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_SHARD_COUNT = 64;
    private static final int LARGEST_PORT = 64_000;

    /** Below the ports that operating systems give to clients, and apart from those of the other demo. */
    private static final int FALLBACK_PORT = 21_000;

    @Option(
            names = "--shards",
            paramLabel = "COUNT",
            defaultValue = "12",
            description = "How many shards, 1 to 64 (default: ${DEFAULT-VALUE}).")
    private int shardCount;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8080",
            description = "Where to listen for HTTP, 0 for any free port (default: ${DEFAULT-VALUE}). "
                    + "The hosts take the free ports after it.")
    private int port;

    @Option(
            names = {"--directory", "--data"},
            paramLabel = "DIR",
            description = "Where to keep the hosts' data, to go on counting next time (default: a new directory).")
    private @Nullable Path data;

    record Demo(HostSwitches hosts, HostClient client, CounterDoor.Open httpServer, Path directory) implements Running {

        @Override
        public Mono<Void> terminated() {
            return hosts.terminated();
        }

        @Override
        public Mono<Void> close() {
            return httpServer
                    .stopAccepting()
                    .then(client.close())
                    .then(hosts.close())
                    .then(httpServer.close());
        }
    }

    @Override
    public Mono<Demo> start() {
        if (shardCount < 1 || shardCount > MAX_SHARD_COUNT) {
            throw wrong("--shards takes 1 to " + MAX_SHARD_COUNT + ", but is " + shardCount);
        }
        if (port < 0 || port > LARGEST_PORT) {
            throw wrong("--port takes 0 to " + LARGEST_PORT + ", but is " + port);
        }
        Path directory = data == null ? FreshDirectory.startingWith("counter-") : data;
        GroupSpec spec = GroupSpec.of(ShardedCounter.NAME, "counter").withShards(shardCount);
        HostSwitches hosts = new HostSwitches(
                port == 0 ? FALLBACK_PORT : port,
                directory,
                server -> server.kind(spec.kind(), group -> new CounterStateMachine()));
        CounterDoor httpServer = CounterDoor.listening(LOOPBACK, port);
        Mono<HostClient> connecting = RSocketRaftClient.ofHosts(HostSwitches.CLUSTER)
                .seeds(hosts.seeds().toArray(String[]::new))
                .connectToHosts();
        return hosts.startAll()
                .then(connecting)
                .flatMap(client -> client.admin()
                        .createGroup(spec)
                        .onErrorMap(
                                RaftException.class,
                                failure -> new StartFailure(
                                        "Cannot count in " + directory + ": " + failure.getMessage(), failure))
                        .then(Mono.defer(() -> httpServer.open(hosts, client.admin(), new ShardedCounter(client, spec)))
                                .onErrorMap(failure ->
                                        StartFailure.cannotListen("HTTP", new Address(LOOPBACK, port), failure)))
                        .map(open -> new Demo(hosts, client, open, directory))
                        .onErrorResume(failure -> client.close().then(Mono.error(failure))))
                .onErrorResume(failure -> hosts.close().then(Mono.error(failure)));
    }

    @Override
    public void announce(Demo demo, PrintWriter out) {
        out.println("For 'raft hosts' and 'raft groups': export RAFT_CLUSTER=" + HostSwitches.CLUSTER + " RAFT_SEEDS="
                + String.join(",", demo.hosts().seeds()));
        out.println("Counting at http://" + LOOPBACK + ":"
                + demo.httpServer().address().getPort() + "/ until Ctrl-C; --directory " + demo.directory()
                + " goes on from there");
        out.flush();
    }
}
