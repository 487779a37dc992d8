package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.replicas.ReplicaComparison;
import io.github.reactiveraft.test.replicas.TemporaryStores;
import io.github.reactiveraft.test.sim.check.SafetyChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import reactor.core.scheduler.Scheduler;

/**
 * A cluster of production nodes in virtual time. The safety rules of Raft are checked after every step. Nothing happens
 * unless time moves, by {@link #advance} or {@link #runUntil}. Members are numbered from 0.
 *
 * <p>A broken rule ends the run with an {@link AssertionError} that names the seed and shows the last events. Only the
 * thread that created the cluster may use it.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class SimCluster<C, Q, R> extends SimMachines implements AutoCloseable {

    private final Supplier<StateMachine<C, Q, R>> machines;
    private final SimGroup group;
    private final List<SimNode<C, Q, R>> nodes = new ArrayList<>();
    private final TemporaryStores replays;
    private final boolean[] connected;
    private NodeFailures failures = (node, isStart, cause) -> simulation().fail(cause);

    private SimCluster(Supplier<StateMachine<C, Q, R>> machines, ClusterSpec spec) {
        super(spec, "n");
        this.machines = machines;
        this.replays = new TemporaryStores(spec.temporaryDirectory());
        ReplicaComparison<C, Q, R> comparison = new ReplicaComparison<>(machines, replays, simulation()::fail);
        if (spec.mayReplicasDiffer()) {
            comparison.ignoreDifferences();
        }
        this.group = new SimGroup(network(), comparison);
        this.connected = new boolean[network().nodes().size()];
        settings().forEach(settings -> nodes.add(new SimNode<>(this, group, settings, machines)));
        IntStream.range(0, size()).forEach(this::disconnect);
    }

    /**
     * A cluster in which no member is started yet.
     *
     * @param machines creates a new state machine, for every start of a member
     * @param spec changes the defaults
     */
    public static <C, Q, R> SimCluster<C, Q, R> of(
            Supplier<StateMachine<C, Q, R>> machines, Consumer<ClusterSpec> spec) {
        return new SimCluster<>(machines, ClusterSpec.of(spec));
    }

    @Override
    public List<SimMachine> machines() {
        return Collections.unmodifiableList(nodes);
    }

    /** What is known about the whole cluster, such as the committed log and the contents of disks. */
    @SuppressWarnings("exports")
    public SafetyChecks checks() {
        return group.checks();
    }

    /** Adds an observer for the steps of all members. */
    public void observe(NodeObserver observer) {
        group.observer().observe(observer);
    }

    /** The number of members. */
    public int size() {
        return nodes.size();
    }

    /** The name of a member. */
    public NodeId id(int node) {
        return nodes.get(node).id();
    }

    /**
     * The number of the member with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public int number(NodeId id) {
        return IntStream.range(0, size())
                .filter(node -> id(node).equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no member " + id + ", only "
                        + nodes.stream().map(SimNode::id).toList()));
    }

    /** Lets virtual time pass. */
    public void advance(Duration duration) {
        simulation().advance(duration);
    }

    /**
     * Lets virtual time pass until a condition is true or the limit is over.
     *
     * @return whether the condition is true
     */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        return simulation().runUntil(condition, limit);
    }

    /** Starts and connects all members that are down. */
    public void startAll() {
        for (int node = 0; node < size(); node++) {
            if (!isUp(node)) {
                start(node);
            }
            connect(node);
        }
    }

    /** Starts a member from what its disk holds, without any connections. Kills it first if it still runs. */
    public void start(int node) {
        crash(node);
        nodes.get(node).start();
    }

    /** Disconnects a member and kills its process. Its disk stays. */
    public void crash(int node) {
        disconnect(node);
        nodes.get(node).endProcess(false);
    }

    /** Kills a member's process, like {@code kill -9}. Its links stay as they are. */
    public void kill(int node) {
        nodes.get(node).endProcess(false);
    }

    /** Cuts a member's power: its process dies, and its disk can lose what was not synced. */
    public void powerCut(int node) {
        nodes.get(node).endProcess(true);
    }

    /** Starts a member that is down. Its links stay as they are. */
    public void boot(int node) {
        nodes.get(node).start();
    }

    /** The process of a member; empty while the member is down. */
    public Optional<SimProcess> process(int node) {
        return nodes.get(node).process();
    }

    /** Freezes a member's process, see {@link SimProcess#pause}. Does nothing if the member is down. */
    public void pause(int node) {
        process(node).ifPresent(SimProcess::pause);
    }

    /** Resumes a paused member, see {@link SimProcess#resume}. Does nothing if the member is down. */
    public void resume(int node) {
        process(node).ifPresent(SimProcess::resume);
    }

    /** Whether a member has a process that is paused. */
    public boolean isPaused(int node) {
        return process(node).filter(SimProcess::isPaused).isPresent();
    }

    /** Delays every task of a member, see {@link SimProcess#slow}. Does nothing if the member is down. */
    public void slow(int node, Duration longestDelay) {
        process(node).ifPresent(process -> process.slow(longestDelay));
    }

    /** Slows down a member's file operations, see {@link SimProcess#slowFiles}. Does nothing if the member is down. */
    public void slowFiles(int node, long factor) {
        process(node).ifPresent(process -> process.slowFiles(factor));
    }

    /**
     * Blocks or unblocks a member's file operations, see {@link SimProcess#stallFiles}. Does nothing if the member is
     * down.
     */
    public void stallFiles(int node, boolean enabled) {
        process(node).ifPresent(process -> process.stallFiles(enabled));
    }

    /** Changes the speed of a member's clocks, see {@link SimProcess#clockRate}. Does nothing if the member is down. */
    public void clockRate(int node, double factor) {
        process(node).ifPresent(process -> process.clockRate(factor));
    }

    /**
     * Moves a member's wall clock forward or back, see {@link SimProcess#wallClockJump}. Does nothing if the member is
     * down.
     */
    public void wallClockJump(int node, Duration step) {
        process(node).ifPresent(process -> process.wallClockJump(step));
    }

    /**
     * The disk of a member.
     *
     * @throws IllegalStateException if the spec does not use {@link ClusterSpec#disks}
     */
    public SimDisk disk(int node) {
        return nodes.get(node).simulatedDisk();
    }

    /**
     * Tells the safety checks that a member's disk is lost or cannot be trusted. From now on, they ignore both the disk
     * and the member's messages.
     */
    public void giveUp(int node) {
        group.observer().onLost(id(node));
        group.onEnded(id(node));
    }

    /**
     * Replaces the disk of a member that is down by an empty one. From now on, the safety checks treat the member as a
     * new node under the old name.
     *
     * @param isJoining whether it waits to be added when it starts; otherwise it starts with the settings that it had
     */
    public void renew(int node, boolean isJoining) {
        disk(node).replace();
        group.observer().onReplaced(id(node));
        if (isJoining) {
            nodes.get(node).use(spec.settingsOf(id(node).value(), List.of()));
        }
    }

    /** Lets a member use another release of the state machine from its next start on. */
    public void install(int node, Supplier<StateMachine<C, Q, R>> release) {
        nodes.get(node).install(release);
    }

    /** Changes {@link ClusterSpec#maxFeatureLevel} for each member from its next start on. */
    public void maxFeatureLevel(int level) {
        spec.maxFeatureLevel(level);
    }

    /**
     * Sets the listener that is called when a member cannot start or stops by itself. By default, such a failure fails
     * the run.
     */
    public void onNodeFailure(NodeFailures listener) {
        failures = listener;
    }

    /** Whether a member has a process. */
    public boolean isUp(int node) {
        return process(node).isPresent();
    }

    /** Connects a member with all members that are connected, in both directions. */
    public void connect(int node) {
        connected[node] = true;
        for (int other = 0; other < size(); other++) {
            if (connected[other]) {
                link(node, other, true);
            }
        }
    }

    /** Cuts all links of a member, in both directions. Two disconnected members cannot talk to each other either. */
    public void disconnect(int node) {
        connected[node] = false;
        for (int other = 0; other < size(); other++) {
            link(node, other, false);
        }
    }

    /**
     * Returns whether the test has connected this member to the simulated network, and has not disconnected or crashed
     * it since.
     */
    public boolean isConnected(int node) {
        return connected[node];
    }

    private void link(int one, int other, boolean isWhole) {
        network().link(id(one), id(other), isWhole);
        network().link(id(other), id(one), isWhole);
    }

    NodeFailures failures() {
        return failures;
    }

    @Override
    Collection<SimGroup> applicationGroups() {
        return List.of(group);
    }

    @Override
    void compareGroups() {
        group.compareReplicas();
        replays.close();
    }

    /** Closes the stores of a {@code FileStateMachine} and deletes their directories. Time must not move afterwards. */
    @Override
    public void close() {
        simulation().endPoolTasks();
        try (replays) {
            nodes.forEach(SimNode::closeStore);
        }
    }

    /** A member's own view of itself. Empty while it is down or starting. */
    public Optional<RaftStatus> status(int node) {
        return node(node).map(RaftNode::status);
    }

    /** Whether a member believes that it leads. */
    public boolean isLeader(int node) {
        return status(node).filter(status -> status.role() == Role.LEADER).isPresent();
    }

    /** The term of a member; 0 while it is down. */
    public long term(int node) {
        return status(node).map(RaftStatus::term).orElse(0L);
    }

    /** The production node of a member. Empty while it is down or starting. */
    public Optional<RaftNode<C, Q, R>> node(int node) {
        return Optional.ofNullable(nodes.get(node).running());
    }

    /**
     * Creates a remote client that runs the production code.
     *
     * @param name identifies the client in the simulated network
     * @param timeout how long the client retries a call that failed or whose outcome is unknown
     * @param members the numbers of the members that the client knows; if none are given, it knows all members
     */
    public RaftClient<C, Q, R> client(String name, Duration timeout, int... members) {
        int[] known = members.length == 0 ? IntStream.range(0, size()).toArray() : members;
        List<NodeId> ids = IntStream.of(known).mapToObj(this::id).toList();
        ClientBounds bounds = ClientBounds.defaults().withPatience(timeout);
        return SimGateway.client(machines.get(), network(), NodeId.of(name), ids, bounds);
    }

    /**
     * Like {@link #client}, for a client that knows all members. Its {@code watch()} begins exactly after
     * {@link #lastCommandIndex}, whichever member it reaches, and however long that takes.
     */
    public RaftClient<C, Q, R> clientWithExactWatches(String name, Duration timeout) {
        Codecs<C, Q, R> codecs = machines.get();
        Scheduler timers = simulation().scheduler();
        SimClientLinks links =
                new SimClientLinks(network(), NodeId.of(name), network().nodes(), "");
        links.beginWatchesAfter(this::lastCommandIndex);
        return SimGateway.client(codecs, links, timers, ClientBounds.defaults().withPatience(timeout));
    }

    /** The codecs of a new state machine, for a client. */
    public Codecs<C, Q, R> codecs() {
        return machines.get();
    }

    /** The log index of the last command that any member has applied; 0 if there is none. */
    public long lastCommandIndex() {
        return group.lastCommandIndex();
    }

    /** Submits a command to a member. The member handles it when time moves. */
    public SimSubmission<R> submit(int node, C command) {
        return nodes.get(node).submit(command);
    }

    /**
     * The commands that a member has applied, over all its restarts. The list begins with the first command that the
     * cluster ever applied.
     */
    @SuppressWarnings("unchecked") // The state machine has decoded them.
    public List<C> applied(int node) {
        return Collections.unmodifiableList((List<C>) group.appliedBy(id(node)));
    }
}
