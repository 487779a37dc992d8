package io.github.reactiveraft.test;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Creates the clusters of one test, all with the seed of the test, and checks them after it. Declare it as a parameter
 * of a test method that runs with {@link RaftClusterExtension}.
 */
public final class RaftClusters {

    private final long seed;
    private final String reproduction;
    private final List<SimulatedCluster> made = new ArrayList<>();

    RaftClusters(long seed, String reproduction) {
        this.seed = seed;
        this.reproduction = reproduction;
    }

    /** The seed of this test run. Use it for other random values of the test, too. */
    public long seed() {
        return seed;
    }

    /** Creates a cluster of three nodes like {@link RaftCluster#simulated(Supplier)}, with the seed of the test. */
    public <C, Q, R> RaftCluster<C, Q, R> simulated(Supplier<? extends StateMachine<C, Q, R>> machines) {
        return simulated(machines, spec -> {});
    }

    /**
     * Creates a cluster like {@link RaftCluster#simulated(Supplier, Consumer)}, with the seed of the test. Its failure
     * messages include the command that repeats the test.
     */
    public <C, Q, R> RaftCluster<C, Q, R> simulated(
            Supplier<? extends StateMachine<C, Q, R>> machines, Consumer<RaftClusterSpec> spec) {
        return keep(RaftCluster.simulated(machines, withSeed(spec)));
    }

    /**
     * Creates a cluster of hosts like {@link HostCluster#simulated}, with the seed of the test. Its failure messages
     * include the command that repeats the test.
     */
    public HostCluster hosts(
            Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds, Consumer<RaftClusterSpec> spec) {
        return keep(HostCluster.simulated(kinds, withSeed(spec)));
    }

    private Consumer<RaftClusterSpec> withSeed(Consumer<RaftClusterSpec> spec) {
        return described -> spec.accept(described.seed(seed).reproduction(reproduction));
    }

    private <T extends SimulatedCluster> T keep(T cluster) {
        cluster.driver.belongToRunningTest();
        made.add(cluster);
        return cluster;
    }

    /** Fails if the run of any cluster has failed, and closes all of them. */
    void checkAndClose() {
        try {
            made.forEach(SimulatedCluster::check);
            made.forEach(SimulatedCluster::warnOfWrongSnapshot);
        } finally {
            made.forEach(SimulatedCluster::release);
        }
    }

    /** What a failure that knows nothing of the simulation should say as well. */
    String hint() {
        String lines = made.stream().map(SimulatedCluster::lastLogLines).collect(Collectors.joining());
        return "Seed " + seed + "; to repeat: " + reproduction + lines;
    }
}
