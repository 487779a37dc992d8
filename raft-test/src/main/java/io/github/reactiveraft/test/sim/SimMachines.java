package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The machines of a {@link SimCluster} or of {@link SimHosts}, and the network between them. */
public abstract class SimMachines {
    final ClusterSpec spec;
    private final SimNetwork network;

    /** @param prefix comes before the number in the name of each machine */
    SimMachines(ClusterSpec spec, String prefix) {
        this.spec = spec;
        this.network = new SimNetwork(
                spec.simulation(),
                IntStream.rangeClosed(1, spec.nodeCount() + spec.newcomerCount())
                        .mapToObj(number -> NodeId.of(prefix + number))
                        .toList());
        network.model(spec.network());
    }

    /** Time, randomness and the trace of this run. */
    public Simulation simulation() {
        return network.simulation();
    }

    /** The network between the machines. */
    public SimNetwork network() {
        return network;
    }

    /** The faults that were injected so far. */
    public FaultLog faults() {
        return network.faults();
    }

    /** All machines, those of the initial members first. */
    public abstract List<? extends SimMachine> machines();

    /**
     * Compares all replicas completely and fails the run if they differ. Call it at the end: during the run, large
     * states are compared only now and then.
     */
    public void compareReplicas() {
        if (simulation().failure().isEmpty()) {
            check(this::compareGroups);
        }
    }

    private void check(Runnable withUsersCode) {
        simulation().quietly(() -> simulation().untimed(withUsersCode));
    }

    abstract void compareGroups();

    /**
     * Passes the commands of the run through snapshots of new state machines, and describes the first mistake.
     *
     * @param isStrict whether to compare their fields too, and to wait for snapshots on other threads
     */
    public Optional<String> findWrongSnapshot(boolean isStrict) {
        List<String> found = new ArrayList<>();
        check(() -> applicationGroups()
                .forEach(group -> group.wrongSnapshot(isStrict).ifPresent(found::add)));
        return found.stream().findFirst();
    }

    /** The number of the application's commands that were applied so far, in all groups. */
    public long commandCount() {
        return applicationGroups().stream()
                .mapToLong(group -> group.applied().size())
                .sum();
    }

    /** How often a replica of the application's groups has given up its log for the snapshot of another. */
    public long takenOverCount() {
        return applicationGroups().stream()
                .mapToLong(group -> group.checks().takenOverCount())
                .sum();
    }

    /** The groups that run the application's state machines. */
    abstract Collection<SimGroup> applicationGroups();

    /** The first settings of each machine. */
    List<RaftSettings> settings() {
        List<String> names = network.nodes().stream().map(NodeId::value).toList();
        return names.stream()
                .map(name -> spec.settingsOf(name, names.subList(0, spec.nodeCount())))
                .toList();
    }
}
