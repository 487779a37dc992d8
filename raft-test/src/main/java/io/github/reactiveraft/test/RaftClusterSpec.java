package io.github.reactiveraft.test;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.sim.ClusterSpec;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The options of {@link RaftCluster#simulated}. Every method returns the same spec. */
public final class RaftClusterSpec {

    private static final Duration SHORTEST_LIMIT = Duration.ofMillis(1);
    private static final Duration LONGEST_LIMIT = Duration.ofDays(1);
    private static final int SEGMENT_BYTES = 64 * 1024;
    private static final int DIGEST_ENTRY_COUNT = 20;

    private int nodeCount = 3;
    private int newcomerCount;
    private long seed;
    private boolean hasWrongClocks;
    private String reproduction = "";
    private Duration limit = Duration.ofSeconds(60);
    private NetworkModel network = NetworkModel.reliable();
    private @Nullable Supplier<LogStorage> storage;
    private StorageSettings disks = StorageSettings.defaults().withSegmentBytes(SEGMENT_BYTES);
    private SnapshotPolicy snapshots = SnapshotPolicy.defaults();
    private Consumer<RaftSettings.Spec> settings = spec -> {};
    private Duration maxQueueTime = Duration.ZERO;
    private boolean checksSnapshots;
    private @Nullable Duration probation;
    private @Nullable CodeTimes codeTimes;
    private boolean handsOverWhenSlow = true;

    RaftClusterSpec() {}

    /**
     * The number of nodes, 1 to 31; default 3. Their names are n1, n2 and so on.
     *
     * @throws IllegalArgumentException from {@link RaftCluster#simulated} if it is out of range
     */
    public RaftClusterSpec nodes(int count) {
        this.nodeCount = count;
        return this;
    }

    /**
     * Sets the number of extra nodes, which run but are not members until the test adds them: 0 to 31, default 0. They
     * are numbered after the initial {@link #nodes}, so with three of those, the first extra node is n4. See
     * {@link io.github.reactiveraft.api.RaftAdmin#changeMembers}.
     *
     * @throws IllegalArgumentException from {@link RaftCluster#simulated} if it is out of range
     */
    public RaftClusterSpec newcomers(int count) {
        this.newcomerCount = count;
        return this;
    }

    /** Sets the seed that determines all random choices of the run; default 0. {@link RaftClusters} sets it for you. */
    public RaftClusterSpec seed(long number) {
        this.seed = number;
        return this;
    }

    /**
     * Sets the text with which failure messages explain how to repeat the run. {@link RaftClusters} sets it for you.
     */
    public RaftClusterSpec reproduction(String line) {
        this.reproduction = line;
        return this;
    }

    /**
     * How much virtual time a subscriber may wait for a result, 1 ms to 1 day; default 60 s. Raise it for tests that
     * wait longer. Lower it to see sooner that a Flux does not end.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public RaftClusterSpec limit(Duration virtualTime) {
        if (virtualTime.compareTo(SHORTEST_LIMIT) < 0 || virtualTime.compareTo(LONGEST_LIMIT) > 0) {
            throw new IllegalArgumentException("A limit takes 1 ms to 1 day, but is " + virtualTime);
        }
        this.limit = virtualTime;
        return this;
    }

    /** Sets the initial behaviour of the network, such as delays and losses; default {@link NetworkModel#reliable}. */
    public RaftClusterSpec network(NetworkModel model) {
        this.network = model;
        return this;
    }

    /**
     * Gives a node a wall clock that is wrong by up to an hour, with a new error at each start. The nodes then warn
     * about their clocks, and the log time may jump when all of them restart. By default, all clocks are exact.
     */
    public RaftClusterSpec wrongClocks() {
        this.hasWrongClocks = true;
        return this;
    }

    /**
     * The size of log files on the simulated disks; default 64 KiB. With 4 KiB, a node needs a new file after a few
     * dozen commands. Replaces an earlier {@link #storage}.
     *
     * @throws IllegalArgumentException if it is less than 4 KiB or more than 1 GiB
     */
    public RaftClusterSpec disks(int segmentBytes) {
        this.disks = StorageSettings.defaults().withSegmentBytes(segmentBytes);
        this.storage = null;
        return this;
    }

    /**
     * Uses another storage instead of the production storage on a simulated disk. It keeps everything when a node
     * crashes. Power cuts and full disks are not available.
     *
     * @param storages creates an empty storage for each node
     */
    public RaftClusterSpec storage(Supplier<LogStorage> storages) {
        this.storage = storages;
        return this;
    }

    /**
     * When nodes take snapshots and remove the old log; default {@link SnapshotPolicy#defaults}, whose thresholds most
     * tests do not reach. To see snapshots in a test, use {@code new SnapshotPolicy(20, Long.MAX_VALUE, 5)}.
     */
    public RaftClusterSpec snapshots(SnapshotPolicy policy) {
        this.snapshots = policy;
        return this;
    }

    /**
     * Fails the test if the state machine's snapshots are wrong, however short the test is. At its end, the commands of
     * the test are applied again to new state machines, which pass through snapshots. That finds a snapshot that is
     * empty, leaves out a field, or shows later commands, and a {@code restore} that keeps a part of the former state.
     * Declare a field {@code transient} if it is no part of the state, such as a cache.
     *
     * <p>Without this option, a wrong snapshot may only log a warning. The check runs in
     * {@link SimulatedCluster#check}, which {@link RaftClusters} calls for you. It skips services, and a
     * {@code FileStateMachine}, for which there is the {@code StateMachineContract}.
     */
    public RaftClusterSpec checkSnapshots() {
        this.checksSnapshots = true;
        return this;
    }

    /**
     * Changes the settings of every node. The names of the cluster and the node, and the members, are already set.
     * Unless you change it here, nodes compare digests of their state every 20 entries.
     */
    public RaftClusterSpec settings(Consumer<RaftSettings.Spec> changes) {
        this.settings = changes;
        return this;
    }

    /**
     * Sets the length of a first probation on all nodes or hosts. If it is not set, a preferred leader gets the
     * leadership back soon after its first crash, and with zero after each. See
     * {@link io.github.reactiveraft.core.RaftServer#probation}.
     *
     * @throws IllegalArgumentException from {@link RaftCluster#simulated} if it is out of range
     */
    public RaftClusterSpec probation(Duration first) {
        this.probation = first;
        return this;
    }

    /**
     * Sets whether a slow or far leader hands over; default true. See
     * {@link io.github.reactiveraft.core.RaftServer#handOverWhenSlow}.
     */
    public RaftClusterSpec handOverWhenSlow(boolean isOn) {
        this.handsOverWhenSlow = isOn;
        return this;
    }

    /**
     * Lets all nodes or hosts refuse new commands while their oldest unanswered one has waited longer than this; by
     * default there is no limit. See {@link io.github.reactiveraft.core.RaftServer#maxQueueTime}.
     *
     * @throws IllegalArgumentException from {@link RaftCluster#simulated} if it is out of range
     */
    public RaftClusterSpec maxQueueTime(Duration limit) {
        this.maxQueueTime = Objects.requireNonNull(limit, "limit");
        return this;
    }

    /**
     * Sets how long the calls to the state machine take on all nodes; by default, they take no time. It also gives the
     * simulation the thread pools of production, even with {@link CodeTimes#none}: a service's handlers run beside the
     * node's other work, and each blocking effect has a thread. Such code, and the operators that follow it, then run
     * on other threads than the test's, but never at the same time as it.
     */
    public RaftClusterSpec codeTimes(CodeTimes times) {
        this.codeTimes = Objects.requireNonNull(times, "times");
        return this;
    }

    Optional<CodeTimes> codeTimes() {
        return Optional.ofNullable(codeTimes);
    }

    Duration limit() {
        return limit;
    }

    String reproduction() {
        return reproduction.isEmpty() ? "spec -> spec.seed(" + seed + ")" : reproduction;
    }

    boolean checksSnapshots() {
        return checksSnapshots;
    }

    boolean hasDisks() {
        return storage == null;
    }

    void describe(ClusterSpec spec) {
        spec.nodes(nodeCount)
                .newcomers(newcomerCount)
                .seed(seed)
                .reproduction(reproduction())
                .network(network)
                .disks(disks)
                .snapshots(snapshots)
                .maxQueueTime(maxQueueTime)
                .handOverWhenSlow(handsOverWhenSlow)
                .settings(more -> settings.accept(more.digests(DIGEST_ENTRY_COUNT)));
        if (!hasWrongClocks) {
            spec.exactClocks();
        }
        if (probation != null) {
            spec.probation(probation);
        }
        if (storage != null) {
            spec.storage(storage);
        }
    }
}
