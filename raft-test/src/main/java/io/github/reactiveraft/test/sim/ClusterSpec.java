package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.runtime.internal.group.QueueTime;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The options of {@link SimCluster#of}. Every method returns the same spec. */
public final class ClusterSpec {

    private static final int MAX_NODE_COUNT = 31;

    private int nodeCount = 3;
    private int newcomerCount;
    private long seed;
    private String reproduction = "";
    private NetworkModel network = NetworkModel.reliable();
    private SnapshotPolicy snapshots = SnapshotPolicy.defaults();
    private Consumer<RaftSettings.Spec> settings = spec -> {};
    private @Nullable Path temporaryDirectory;
    private Duration maxQueueTime = Duration.ZERO;
    private boolean mayReplicasDiffer;
    private boolean hasElectionOrder;
    private boolean hasExactClocks;
    private boolean hasFixedWindows;
    private int maxFeatureLevel = Integer.MAX_VALUE;
    private LeaderPolicy leaders = LeaderPolicy.DEFAULTS;
    private Media media = (simulation, node) -> new MemoryDisk(new MemoryStorage());

    /** What makes the disk of each member. */
    interface Media {
        MemberDisk of(Simulation simulation, String node);
    }

    ClusterSpec() {}

    static ClusterSpec of(Consumer<ClusterSpec> changes) {
        ClusterSpec spec = new ClusterSpec();
        changes.accept(spec);
        return spec;
    }

    /**
     * The number of members, 1 to 31; default 3.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public ClusterSpec nodes(int count) {
        if (count < 1 || count > MAX_NODE_COUNT) {
            throw new IllegalArgumentException("A cluster takes 1 to 31 nodes, but there are " + count);
        }
        this.nodeCount = count;
        return this;
    }

    /**
     * Adds nodes that are not members at first, but wait to be added; default 0, up to 31.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public ClusterSpec newcomers(int count) {
        if (count < 0 || count > MAX_NODE_COUNT) {
            throw new IllegalArgumentException("A cluster takes 0 to 31 newcomers, but there are " + count);
        }
        this.newcomerCount = count;
        return this;
    }

    /** Sets the seed that determines all random choices of the run; default 0. */
    public ClusterSpec seed(long number) {
        this.seed = number;
        return this;
    }

    /** Sets the text with which failure messages explain how to repeat the run, ideally a command line. */
    public ClusterSpec reproduction(String sentence) {
        this.reproduction = sentence;
        return this;
    }

    /** Sets the initial behaviour of the network, such as delays and losses; default {@link NetworkModel#reliable}. */
    public ClusterSpec network(NetworkModel model) {
        this.network = model;
        return this;
    }

    /**
     * Creates an empty storage for each member; by default it is in memory. It is opened at every start of the member,
     * and closed when the member crashes.
     */
    public ClusterSpec storage(Supplier<LogStorage> storages) {
        this.media = (simulation, node) -> new MemoryDisk(storages.get());
        return this;
    }

    /** Uses the production storage on simulated disks. */
    public ClusterSpec disks(StorageSettings storageSettings) {
        this.media = (simulation, node) -> new SimDisk(simulation, storageSettings, node);
        return this;
    }

    /** When members take snapshots; default {@link SnapshotPolicy#defaults}. */
    public ClusterSpec snapshots(SnapshotPolicy policy) {
        this.snapshots = policy;
        return this;
    }

    /** Changes the settings of every member. Names and members are set already. */
    public ClusterSpec settings(Consumer<RaftSettings.Spec> changes) {
        this.settings = changes;
        return this;
    }

    /** Lets the run continue when replicas differ, to see how the members handle it. */
    public ClusterSpec replicasMayDiffer() {
        this.mayReplicasDiffer = true;
        return this;
    }

    /**
     * Gives members with lower numbers shorter election timeouts, so that they start elections in the order of their
     * numbers. This works for up to nine members. By default, the seed determines who is first.
     *
     * <p>If the leader's connection closes, or if its heartbeats stop after they had long arrived on time, the
     * followers take turns in the order that the protocol gives them instead.
     */
    public ClusterSpec electionsInOrder() {
        this.hasElectionOrder = true;
        return this;
    }

    /** Starts every process with the right wall clock. By default, each start draws an error of up to an hour. */
    public ClusterSpec exactClocks() {
        this.hasExactClocks = true;
        return this;
    }

    /**
     * Lets members always use all of {@code windowBytes} for forwarded commands, snapshots and uncommitted writes. By
     * default, they adapt these windows to their links. This shows what the adaptation gains or costs.
     */
    public ClusterSpec fixedWindows() {
        this.hasFixedWindows = true;
        return this;
    }

    /**
     * Limits the feature level of all members, see {@link io.github.reactiveraft.core.RaftServer#maxFeatureLevel}. With
     * level 0, the cluster gets no id.
     */
    public ClusterSpec maxFeatureLevel(int level) {
        this.maxFeatureLevel = level;
        return this;
    }

    /**
     * Sets the length of a first probation; see {@link io.github.reactiveraft.core.RaftServer#probation}.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public ClusterSpec probation(Duration first) {
        this.leaders = leaders.withFirstProbation(first);
        return this;
    }

    /** Sets whether a slow leader hands over; see {@link io.github.reactiveraft.core.RaftServer#handOverWhenSlow}. */
    public ClusterSpec handOverWhenSlow(boolean isOn) {
        this.leaders = leaders.withHandOverWhenSlow(isOn);
        return this;
    }

    /**
     * Sets after which wait new commands are refused; see {@link io.github.reactiveraft.core.RaftServer#maxQueueTime}.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public ClusterSpec maxQueueTime(Duration limit) {
        this.maxQueueTime = QueueTime.checked(limit);
        return this;
    }

    /**
     * Where the stores of a {@link FileStateMachine} get their directories; default: the system's temporary directory.
     */
    public ClusterSpec temporaryDirectory(Path parent) {
        this.temporaryDirectory = parent;
        return this;
    }

    @Nullable
    Path temporaryDirectory() {
        return temporaryDirectory;
    }

    int maxFeatureLevel() {
        return maxFeatureLevel;
    }

    LeaderPolicy leaders() {
        return leaders;
    }

    Duration maxQueueTime() {
        return maxQueueTime;
    }

    boolean hasElectionOrder() {
        return hasElectionOrder;
    }

    boolean mayReplicasDiffer() {
        return mayReplicasDiffer;
    }

    int nodeCount() {
        return nodeCount;
    }

    int newcomerCount() {
        return newcomerCount;
    }

    NetworkModel network() {
        return network;
    }

    Media media() {
        return media;
    }

    Simulation simulation() {
        Simulation simulation =
                reproduction.isEmpty() ? Simulation.ofSeed(seed) : Simulation.ofSeed(seed, reproduction);
        if (hasExactClocks) {
            simulation.useExactClocks();
        }
        if (hasFixedWindows) {
            simulation.setLimit(Limit.LEAST_WINDOW_BYTES, Integer.MAX_VALUE);
        }
        return simulation;
    }

    /** @param initialMembers without the node itself if it is a newcomer */
    RaftSettings settingsOf(String node, List<String> initialMembers) {
        return RaftSettings.of(spec -> {
            spec.cluster("simulated").node(node).snapshots(snapshots);
            if (initialMembers.contains(node)) {
                spec.members(initialMembers.toArray(new String[0]));
            } else {
                spec.joining();
            }
            settings.accept(spec);
        });
    }
}
