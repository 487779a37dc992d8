package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** Hosts on real sockets, and the command line that reaches them. */
abstract class HostFixture {

    static final Duration LIMIT = Duration.ofSeconds(60);

    /** For tests that expect no problem at all: a pause of this JVM for an election timeout is reported as one. */
    static final Duration ABOVE_ANY_PAUSE = Duration.ofSeconds(2);

    record Greet() implements Query<String> {}

    record Hang(int number) implements Command<Void> {}

    final Semaphore hanging = new Semaphore(0);
    int maxFeatureLevel = Integer.MAX_VALUE;
    RaftLimits limits = RaftLimits.defaults();
    Duration electionTimeout = Duration.ofMillis(200);
    final Service greeter = Service.named("greeter")
            .handlerTimeout(Duration.ofMillis(200))
            .voidCommand(Hang.class, (hang, tx) -> hanging.acquireUninterruptibly())
            .query(Greet.class, (greet, view) -> "hello")
            .build();
    final List<Integer> ports = FreePorts.find(5);
    final Map<Integer, RaftHost> running = new TreeMap<>();
    int initialCount;
    UnaryOperator<HostServer> moreKinds = server -> server;

    @TempDir
    Path root = Path.of("given by JUnit");

    @AfterEach
    void stopAll() {
        hanging.release(2);
        Flux.fromIterable(running.values()).flatMap(RaftHost::close).blockLast(LIMIT);
    }

    Run raft(String line) {
        return raft(line, "");
    }

    Run raft(String line, String input) {
        String seeds =
                IntStream.rangeClosed(1, initialCount).mapToObj(this::address).collect(Collectors.joining(","));
        return Run.of(
                Map.of("RAFT_CLUSTER", "shop", "RAFT_SEEDS", seeds),
                input.getBytes(StandardCharsets.UTF_8),
                Stream.of(line.split(" "))
                        .map(word -> word.replace("DIR", root.toString()))
                        .toArray(String[]::new));
    }

    void bootstrap(int count) {
        initialCount = count;
        IntStream.rangeClosed(1, count).forEach(this::start);
        until(Placement::isBalanced);
    }

    void start(int host) {
        start(host, root.resolve("h" + host));
    }

    void start(int host, Path directory) {
        String[] initial = IntStream.rangeClosed(1, initialCount)
                .mapToObj(each -> "h" + each)
                .toArray(String[]::new);
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(host));
        for (int peer = 1; peer <= initialCount; peer++) {
            transport = transport.peer("h" + peer, address(peer));
        }
        HostServer server = moreKinds
                .apply(HostServer.of(
                        RaftSettings.of(spec -> (host <= initialCount ? spec.members(initial) : spec.joining())
                                .cluster("shop")
                                .node("h" + host)
                                .limits(limits)
                                .timing(Duration.ofMillis(40), electionTimeout, electionTimeout.plusMillis(200)))))
                .kind("echo", group -> new Echo())
                .kind("bank", ShardCommandsTest.BANK::machineFor)
                .kind("greeter", group -> greeter.machine())
                .transport(transport)
                .directory(directory)
                .maxFeatureLevel(maxFeatureLevel)
                .warmUp(false);
        running.put(host, Objects.requireNonNull(server.start().block(LIMIT)));
    }

    void stop(int host) {
        Objects.requireNonNull(running.remove(host)).close().block(LIMIT);
    }

    String address(int host) {
        return "127.0.0.1:" + ports.get(host - 1);
    }

    RaftHost first() {
        return Objects.requireNonNull(running.get(1));
    }

    Path replica(int host, String group) {
        return root.resolve(
                "h" + host + "/groups/" + first().replica(group).orElseThrow().group());
    }

    void until(Predicate<Placement> condition) {
        Flux.interval(Duration.ofMillis(20))
                .takeUntil(tick -> condition.test(first().placement()))
                .blockLast(LIMIT);
    }

    void write(String group, String value) {
        first().group(group, new Echo()).submit(value).block(LIMIT);
    }

    @Nullable
    String read(String group) {
        return first().group(group, new Echo()).read("").block(LIMIT);
    }
}
