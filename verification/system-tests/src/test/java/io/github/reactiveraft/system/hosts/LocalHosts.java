package io.github.reactiveraft.system.hosts;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Up to five hosts in this process, of which h1 to h3 are the initial ones, and a client. */
final class LocalHosts implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path root;
    private final UnaryOperator<HostServer> customizer;
    private final List<Integer> ports = FreePorts.find(5);
    private final Map<Integer, RaftHost> running = new TreeMap<>();
    final HostClient client;
    final HostAdmin admin;

    LocalHosts(Path root, UnaryOperator<HostServer> customizer) {
        this.root = root;
        this.customizer = customizer;
        IntStream.of(1, 2, 3).forEach(this::start);
        client = value(RSocketRaftClient.ofHosts("shop")
                .seeds(address(1), address(2), address(3))
                .timeout(Duration.ofSeconds(30))
                .connectToHosts());
        admin = client.admin();
    }

    static NodeId id(int host) {
        return NodeId.of("h" + host);
    }

    static <T> T value(Mono<T> call) {
        return Objects.requireNonNull(call.block(TIMEOUT));
    }

    static void await(Publisher<?> call) {
        Flux.from(call).blockLast(TIMEOUT);
    }

    static void until(BooleanSupplier condition) {
        await(Flux.interval(Duration.ofMillis(20), Schedulers.boundedElastic())
                .onBackpressureDrop()
                .takeUntil(tick -> condition.getAsBoolean()));
    }

    String address(int host) {
        return "127.0.0.1:" + ports.get(host - 1);
    }

    Path directory(int host) {
        return root.resolve("h" + host);
    }

    RaftHost host(int host) {
        return Objects.requireNonNull(running.get(host));
    }

    RaftClient<Long, Long, Long> group(String name) {
        return client.group(name, new SumMachine());
    }

    List<String> groupDirectories(int host) {
        try (Stream<Path> all = Files.list(directory(host).resolve("groups"))) {
            return all.filter(Files::isDirectory)
                    .map(path -> path.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    void start(int host) {
        RaftSettings settings = RaftSettings.of(spec -> (host <= 3 ? spec.members("h1", "h2", "h3") : spec.joining())
                .cluster("shop")
                .node("h" + host)
                .timing(Duration.ofMillis(40), Duration.ofMillis(200), Duration.ofMillis(400))
                .snapshots(new SnapshotPolicy(100, 1 << 20, 10)));
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(host))
                .peer("h1", address(1))
                .peer("h2", address(2))
                .peer("h3", address(3));
        running.put(
                host,
                value(customizer
                        .apply(HostServer.of(settings)
                                .kind("sum", group -> new SumMachine())
                                .transport(transport)
                                .directory(directory(host))
                                .warmUp(false))
                        .start()));
    }

    void stop(int host) {
        await(host(host).close());
        running.remove(host);
    }

    @Override
    public void close() {
        await(client.close().thenMany(Flux.fromIterable(running.values()).flatMap(RaftHost::close)));
    }
}
