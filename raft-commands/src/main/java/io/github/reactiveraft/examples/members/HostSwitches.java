package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.examples.members.NodeSwitches.Position;
import io.github.reactiveraft.examples.members.NodeSwitches.Refused;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Up to six hosts in this process, which can be stopped and started one by one. The first three are the initial ones.
 */
public final class HostSwitches implements Running {

    public static final String CLUSTER = "demo";
    private static final int HOST_COUNT = 6;
    private static final List<String> INITIAL = List.of("h1", "h2", "h3");

    private final SortedMap<NodeId, String> addresses = new TreeMap<>();
    private final SortedMap<NodeId, NodeSwitch<RaftHost>> switches = new TreeMap<>();
    private final List<NodeId> startedAtFirst;
    private final Sinks.Empty<Void> terminated = Sinks.empty();

    /** Looks for free ports after the given one, and for the hosts of an earlier run. Blocks. */
    public HostSwitches(int port, Path directory, UnaryOperator<HostServer> kinds) {
        FreePorts.after(port, HOST_COUNT)
                .forEach(free -> addresses.put(NodeId.of("h" + (addresses.size() + 1)), "127.0.0.1:" + free));
        for (NodeId id : addresses.keySet()) {
            Mono<RaftHost> starter = Mono.defer(() -> kinds.apply(server(id))
                    .directory(directory.resolve(id.value()))
                    .start());
            switches.put(
                    id,
                    new NodeSwitch<>(
                            id,
                            starter,
                            RaftHost::close,
                            RaftHost::terminated,
                            failure -> terminated.tryEmitError(failure)));
        }
        startedAtFirst = addresses.keySet().stream()
                .filter(id -> INITIAL.contains(id.value()) || Files.exists(directory.resolve(id.value())))
                .toList();
    }

    private HostServer server(NodeId id) {
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(id));
        for (NodeId peer : addresses.keySet()) {
            transport = transport.peer(peer.value(), address(peer));
        }
        return HostServer.of(RaftSettings.of(spec -> (INITIAL.contains(id.value())
                                ? spec.members(INITIAL.toArray(String[]::new))
                                : spec.joining())
                        .cluster(CLUSTER)
                        .node(id.value())))
                .transport(transport);
    }

    /** Starts the initial hosts, and those that have a directory. */
    public Mono<Void> startAll() {
        return Flux.fromIterable(startedAtFirst).concatMap(this::start).then();
    }

    public String address(NodeId host) {
        return Objects.requireNonNull(addresses.get(host));
    }

    /** The addresses of the hosts of {@link #startAll}. */
    public List<String> seeds() {
        return startedAtFirst.stream().map(this::address).toList();
    }

    /** The state of all six, also of those that were never started. */
    public SortedMap<NodeId, Position> positions() {
        SortedMap<NodeId, Position> positions = new TreeMap<>();
        switches.forEach((id, each) -> positions.put(id, each.position()));
        return positions;
    }

    /** What a running host knows, if possible a ready one; empty if none runs. */
    public Optional<Placement> placement() {
        return switches.values().stream()
                .flatMap(each -> each.running().stream())
                .min(Comparator.comparing(host -> !host.health().isReady()))
                .map(RaftHost::placement);
    }

    /** See {@link NodeSwitches#start}. */
    public Mono<Void> start(NodeId host) {
        return of(host).flatMap(NodeSwitch::start);
    }

    /** See {@link NodeSwitches#stop}. */
    public Mono<Void> stop(NodeId host) {
        return of(host).flatMap(NodeSwitch::stop);
    }

    private Mono<NodeSwitch<RaftHost>> of(NodeId host) {
        return Mono.justOrEmpty(switches.get(host))
                .switchIfEmpty(Mono.error(() -> new Refused("There is no host " + host + " here", false)));
    }

    @Override
    public Mono<Void> terminated() {
        return terminated.asMono();
    }

    @Override
    public Mono<Void> close() {
        return Mono.whenDelayError(
                        switches.values().stream().map(NodeSwitch::close).toList())
                .doFinally(end -> terminated.tryEmitEmpty());
    }
}
