package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.NetworkModel.Silence;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.assertj.core.api.AbstractStringAssert;

/** Production nodes in virtual time, each with settings, a transport and a disk of its own. All clocks are right. */
final class DiagnosedCluster {

    /** 1 January 2026. */
    private static final long START = 1_767_225_600_000L;

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final List<String> NAMES = List.of("n1", "n2", "n3", "n4", "n5");

    final Simulation simulation;
    final SimNetwork network;
    final Map<String, CrashDisk> disks = new TreeMap<>();
    /** Of nodes that are started from now on. */
    String[] members = {"n1", "n2", "n3"};

    /** Likewise; with 0, they give their cluster no id. */
    int maxFeatureLevel = Integer.MAX_VALUE;

    /** Likewise. */
    Supplier<Sum> machines = Sum::new;

    private final Map<String, SimProcess> processes = new TreeMap<>();
    private final Map<String, RaftNode<Long, String, Long>> nodes = new TreeMap<>();
    private final Map<String, Duration> clockErrors = new TreeMap<>();

    DiagnosedCluster() {
        this(1);
    }

    DiagnosedCluster(long seed) {
        simulation = Simulation.ofSeed(seed);
        network = new SimNetwork(simulation, NAMES.stream().map(NodeId::of).toList());
        network.model(NetworkModel.reliable().withSilence(Silence.REFUSED));
        for (String from : NAMES) {
            NAMES.forEach(to -> network.link(NodeId.of(from), NodeId.of(to), true));
        }
    }

    /** Three members with default settings. */
    static DiagnosedCluster ofThree() {
        DiagnosedCluster cluster = new DiagnosedCluster();
        List.of("n1", "n2", "n3").forEach(cluster::start);
        cluster.awaitLeader();
        return cluster;
    }

    void start(String name) {
        start(name, spec -> {});
    }

    void start(String name, Consumer<RaftSettings.Spec> settings) {
        start(name, settings, transport -> transport);
    }

    /** Starts a member from what its disk holds; its clock is wrong if the test has said so. */
    void start(String name, Consumer<RaftSettings.Spec> settings, UnaryOperator<RaftTransport> transport) {
        SimProcess process = simulation.process(name + "#" + simulation.taskCount());
        processes.put(name, process);
        CrashDisk disk = disks.computeIfAbsent(name, created -> new CrashDisk());
        List<Throwable> failures = new ArrayList<>();
        RaftServer.of(
                        machines.get(),
                        RaftSettings.of(spec -> settings.accept(
                                spec.cluster("diagnosed").node(name).members(members))))
                .transport(transport.apply(network.transport(process, NodeId.of(name))))
                .storage(RaftStorage.on(disk)
                        .with(StorageSettings.defaults().withSegmentBytes(4096))
                        .log())
                .schedulers(process.loop(), process.io())
                .time(clock(process.time(), name))
                .random(process.random("node"))
                .maxFeatureLevel(maxFeatureLevel)
                .start()
                .subscribe(node -> nodes.put(name, node), failures::add);
        await(() -> nodes.containsKey(name) || !failures.isEmpty());
        assertThat(failures).isEmpty();
    }

    private NodeTime clock(NodeTime process, String name) {
        return new NodeTime() {
            @Override
            public long nanos() {
                return process.nanos();
            }

            @Override
            public long wallMillis() {
                Duration error = clockErrors.getOrDefault(name, Duration.ZERO);
                return START + simulation.elapsed().plus(error).toMillis();
            }
        };
    }

    void setClockWrong(String name, Duration error) {
        clockErrors.put(name, error);
    }

    void kill(String name) {
        process(name).kill();
        nodes.remove(name);
        disks.computeIfPresent(name, (node, disk) -> disk.kill());
    }

    /** Lets nothing pass between two members any more. */
    void cut(String one, String other) {
        network.link(NodeId.of(one), NodeId.of(other), false);
        network.link(NodeId.of(other), NodeId.of(one), false);
    }

    SimProcess process(String name) {
        return Objects.requireNonNull(processes.get(name));
    }

    RaftNode<Long, String, Long> node(String name) {
        return Objects.requireNonNull(nodes.get(name), name + " is down");
    }

    void await(BooleanSupplier condition) {
        assertThat(simulation.runUntil(condition, LIMIT)).isTrue();
    }

    void advance(Duration time) {
        simulation.advance(time);
    }

    String awaitLeader() {
        List<String> leaders = new ArrayList<>();
        await(() -> {
            nodes.forEach((name, node) -> {
                if (node.status().role() == Role.LEADER) {
                    leaders.add(name);
                }
            });
            return !leaders.isEmpty();
        });
        advance(Duration.ofSeconds(1));
        return leaders.get(0);
    }

    /** The other members that run. */
    List<String> others(String... except) {
        return nodes.keySet().stream()
                .filter(name -> !List.of(except).contains(name))
                .toList();
    }

    Diagnosis diagnosis(String name) {
        return node(name).diagnosis();
    }

    List<Problem> problems(String name) {
        return ((RunningNode<?, ?, ?>) node(name))
                .control()
                .diagnosis()
                .problems()
                .all();
    }

    /** Waits at most a second for the cause, and requires it to stay. */
    AbstractStringAssert<?> assertNamed(String node, Cause cause, String... members) {
        simulation.runUntil(() -> diagnosis(node).cause() == cause, Duration.ofSeconds(1));
        Diagnosis first = diagnosis(node);
        assertThat(first.cause()).as(first.sentence()).isEqualTo(cause);
        advance(Duration.ofSeconds(3));
        Diagnosis latest = diagnosis(node);
        assertThat(latest.cause()).as(latest.sentence()).isEqualTo(cause);
        assertThat(latest.members()).extracting(NodeId::value).containsExactly(members);
        assertThat(latest.sentence()).as("one sentence").doesNotContain(". ").doesNotContain("%s");
        return assertThat(latest.sentence());
    }
}
