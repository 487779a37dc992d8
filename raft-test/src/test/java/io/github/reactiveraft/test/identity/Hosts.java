package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** Machines on one simulated network. Unlike in a simulated cluster, their nodes need not belong together. */
final class Hosts {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    final Simulation simulation;
    final SimNetwork network;

    private final Map<String, Host> hosts = new TreeMap<>();
    private Runnable invariant = () -> {};

    /** The machines n1 to n5. */
    Hosts(long seed) {
        this(seed, List.of("n1", "n2", "n3", "n4", "n5"));
    }

    Hosts(long seed, List<String> names) {
        simulation = Simulation.ofSeed(seed);
        network = new SimNetwork(simulation, names.stream().map(NodeId::of).toList());
        network.model(NetworkModel.reliable()
                .withCarriage(NetworkModel.Carriage.CONNECTIONS)
                .withSilence(NetworkModel.Silence.REFUSED));
        for (String from : names) {
            hosts.put(from, new Host(this, from));
            names.forEach(to -> network.link(NodeId.of(from), NodeId.of(to), true));
        }
    }

    Host host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    List<Host> all() {
        return List.copyOf(hosts.values());
    }

    List<Host> running() {
        return hosts.values().stream().filter(Host::isRunning).toList();
    }

    /** Starts these nodes as the initial members of a cluster, and lets the first one lead. */
    void bootstrap(String... names) {
        for (String name : names) {
            host(name).initialMembers(names).start();
        }
        awaitReady(names);
        lead(names[0]);
    }

    void lead(String name) {
        if (!host(name).isLeader()) {
            result(leader().node().admin().transferLeadership(NodeId.of(name)));
        }
        await(host(name)::isLeader);
        advance(Duration.ofSeconds(1));
    }

    Host leader() {
        await(() -> running().stream().anyMatch(Host::isLeader));
        return running().stream().filter(Host::isLeader).findFirst().orElseThrow();
    }

    /** Waits until the nodes are ready, and count towards the leader's quorum. */
    void awaitReady(String... names) {
        await(() -> Stream.of(names).map(this::host).allMatch(Host::isReady));
        advance(Duration.ofSeconds(1));
    }

    /** Delays all messages from and to a node. */
    void slow(String name, Duration oneWay) {
        for (String other : hosts.keySet()) {
            if (!other.equals(name)) {
                network.link(NodeId.of(name), NodeId.of(other)).slow(oneWay, Duration.ZERO);
                network.link(NodeId.of(other), NodeId.of(name)).slow(oneWay, Duration.ZERO);
            }
        }
    }

    /** From now on, checks after every task that no node is diagnosed with one of these causes. */
    void forbid(Cause... causes) {
        invariant = () -> running().forEach(host -> {
            Diagnosis diagnosis = host.node().diagnosis();
            assertThat(diagnosis.cause()).as(diagnosis.sentence()).isNotIn((Object[]) causes);
        });
    }

    void advance(Duration time) {
        runUntil(() -> false, time);
    }

    void await(BooleanSupplier condition) {
        assertThat(runUntil(condition, LIMIT)).as(this::diagnoses).isTrue();
    }

    private String diagnoses() {
        return running().stream()
                .map(host -> host.node().diagnosis().sentence())
                .collect(Collectors.joining("\n"));
    }

    private boolean runUntil(BooleanSupplier condition, Duration limit) {
        return simulation.runUntil(
                () -> {
                    invariant.run();
                    return condition.getAsBoolean();
                },
                limit);
    }

    /** Lets time pass until a call has ended, and throws its error if it has one. */
    <T> T result(Mono<T> call) {
        CompletableFuture<T> result = call.toFuture();
        await(result::isDone);
        return Mono.fromFuture(result).blockOptional().orElseThrow();
    }

    /** Likewise for a call without a result. */
    void complete(Mono<Void> call) {
        result(call.thenReturn(true));
    }
}
