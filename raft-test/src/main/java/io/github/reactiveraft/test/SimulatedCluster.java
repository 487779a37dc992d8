package io.github.reactiveraft.test;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.SimMachines;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The base class of {@link RaftCluster} and {@link HostCluster}, which controls virtual time, the network and random
 * faults. A test that is written against this type works with both. On this page, "node" also means a host.
 */
public abstract class SimulatedCluster {

    private static final Logger LOG = LoggerFactory.getLogger(SimulatedCluster.class);

    final List<MachineFaults> machines;
    final ClusterRun run;
    final TimeDriver driver;
    private final SimMachines cluster;
    private final Chaos chaos;
    private final boolean checksSnapshots;

    SimulatedCluster(SimMachines cluster, RaftClusterSpec spec) {
        this.cluster = cluster;
        this.machines = cluster.machines().stream()
                .map(machine -> new MachineFaults(cluster, machine, spec.hasDisks()))
                .toList();
        this.run = new ClusterRun(cluster, spec.reproduction());
        this.driver = new TimeDriver(run, spec.limit());
        this.chaos = new Chaos(this, cluster.simulation().random("chaos"), spec.hasDisks());
        this.checksSnapshots = spec.checksSnapshots();
        spec.codeTimes().ifPresent(times -> cluster.machines().forEach(machine -> machine.codeTimes(times)));
    }

    /**
     * Keeps a node or a client from connecting to a node, like a firewall that drops packets. Connections in the other
     * direction still work, with their answers. {@link #heal} ends it.
     *
     * @param from the name of a node, such as {@code n1}, or of a client that was created before; the client of a
     *     {@link HostCluster} is named {@code client}
     * @param to the name of a node
     * @throws IllegalArgumentException if a name is unknown
     */
    public void blockConnections(String from, String to) {
        NodeId callee = nodeNamed(to);
        if (from.equals(to) || !cluster.network().hasNode(NodeId.of(from))) {
            throw new IllegalArgumentException(
                    from + " is neither another node nor a client: create a client before you block it");
        }
        machines.forEach(MachineFaults::onDisturbed);
        cluster.network().firewall().block(NodeId.of(from), callee, Firewall.Action.DROP);
    }

    /**
     * Closes a node's port to all other nodes and to clients. The connections that it opens itself still work.
     * {@link #heal} ends it.
     *
     * @throws IllegalArgumentException if no node has this name
     */
    public void blockIncoming(String node) {
        machines.forEach(MachineFaults::onDisturbed);
        cluster.network().firewall().blockIncoming(nodeNamed(node), Firewall.Action.DROP);
    }

    /**
     * Keeps a node from connecting to any other. The others and clients still connect to it. {@link #heal} ends it.
     *
     * @throws IllegalArgumentException if no node has this name
     */
    public void blockOutgoing(String node) {
        machines.forEach(MachineFaults::onDisturbed);
        cluster.network().firewall().blockOutgoing(nodeNamed(node), Firewall.Action.DROP);
    }

    /**
     * Delays all messages between a remote client and the nodes, in each direction. A delay of zero, or {@link #heal},
     * restores the normal speed.
     *
     * @param client the name of a client that was created before; that of a {@link HostCluster} is named {@code client}
     * @throws IllegalArgumentException if the name is unknown, or the delay is negative
     */
    public void slowClient(String client, Duration delay) {
        run.requireOwner();
        MachineFaults.requireDelay(delay);
        cluster.network().linksOf(NodeId.of(client)).forEach(link -> link.slow(delay, Duration.ZERO));
    }

    /**
     * Limits the bandwidth between a remote client and each node, in each direction. Commands, queries, results,
     * changes and backups then take as long as their bytes need. A limit of 0, or {@link #heal}, ends it.
     *
     * @param client the name of a client that was created before; that of a {@link HostCluster} is named {@code client}
     * @throws IllegalArgumentException if the name is unknown, or the limit is negative
     */
    public void narrowClient(String client, long bytesPerSecond) {
        run.requireOwner();
        MachineFaults.requireThroughput(bytesPerSecond);
        cluster.network().linksOf(NodeId.of(client)).forEach(link -> link.narrow(bytesPerSecond));
    }

    private NodeId nodeNamed(String name) {
        run.requireOwner();
        List<NodeId> all = machines.stream().map(MachineFaults::id).toList();
        return all.stream()
                .filter(id -> id.value().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no node " + name + ", only " + all));
    }

    /**
     * Gives each message from a node or client to another one a random delay within these bounds. The opposite
     * direction is not affected. {@link #heal} ends it.
     *
     * @param from the name of a node, or of a client that was created before; likewise {@code to}
     * @throws IllegalArgumentException if there is no such link, or unless the delays are zero or more and in this
     *     order
     */
    public void varyDelay(String from, String to, Duration shortest, Duration longest) {
        run.requireOwner();
        if (shortest.isNegative() || shortest.compareTo(longest) > 0) {
            throw new IllegalArgumentException(
                    "The delays are zero or more, and the shortest comes first, but they are " + shortest + " and "
                            + longest);
        }
        cluster.network().link(NodeId.of(from), NodeId.of(to)).slow(shortest, longest.minus(shortest));
        machines.forEach(MachineFaults::onDisturbed);
    }

    /**
     * Sets how long the calls to the state machines of one node take from now on, also after its restart. See
     * {@link RaftClusterSpec#codeTimes}.
     *
     * @throws IllegalArgumentException if no node has this name
     */
    public void codeTimes(String node, CodeTimes times) {
        NodeId id = nodeNamed(node);
        machines.stream().filter(machine -> machine.id().equals(id)).forEach(machine -> machine.codeTimes(times));
    }

    /**
     * Lets the code that calls this take so long in virtual time, as a computation or a blocking call would. Use it in
     * place of a sleep, for example in the stub of a payment provider that an effect calls. The simulated thread does
     * nothing else meanwhile, and the call is not interrupted. Effects and handlers have threads of their own only if
     * {@link RaftClusterSpec#codeTimes} is set.
     *
     * @throws IllegalArgumentException unless it is zero to one day
     * @throws IllegalStateException if the test itself calls it, and not code that the cluster runs
     */
    public void spend(Duration time) {
        cluster.simulation().spend(time);
    }

    /**
     * Creates a pool of so many threads in this cluster's virtual time, for blocking calls that {@link #spend} time. It
     * suits {@code subscribeOn}, and the {@code blockingScheduler} of the recipes. It takes no delayed tasks.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public Scheduler pool(int threadCount) {
        run.requireOwner();
        return cluster.simulation().pool(threadCount);
    }

    /** Ends all partitions, blocked connections, and slow or narrow links. */
    public void heal() {
        run.requireOwner();
        endPartitions();
        cluster.network().calm();
    }

    /** Changes how messages travel from now on. For example, {@link NetworkModel#unreliable} loses some of them. */
    public void network(NetworkModel model) {
        run.requireOwner();
        machines.forEach(MachineFaults::onDisturbed);
        cluster.network().model(model);
    }

    /**
     * Wraps a Mono so that it advances virtual time for any subscriber. Use it for a Mono that is composed of this
     * cluster's publishers, or that uses its {@link #scheduler()}. Time advances during the subscriber's request, and
     * therefore before any step of a StepVerifier runs.
     */
    public <T> Mono<T> drive(Mono<T> whole) {
        return driver.eager(whole);
    }

    /**
     * Wraps a Flux so that it advances virtual time for any subscriber, like {@link #drive(Mono)}. Time advances only
     * after the whole Flux is subscribed to, so calls that it combines with {@code flatMap} or {@code zip} run
     * concurrently.
     */
    public <T> Flux<T> drive(Flux<T> whole) {
        return driver.eager(whole);
    }

    /**
     * Does nothing.
     *
     * @deprecated {@code block()} always advances virtual time, so remove this call.
     */
    @Deprecated
    public Disposable driveBlockingCalls() {
        run.requireOwner();
        return Disposables.single();
    }

    /** A scheduler in this cluster's virtual time, for operators such as {@code timeout} and {@code delayElement}. */
    public Scheduler scheduler() {
        return run.clients();
    }

    /**
     * Injects random faults for this long: crashes, power cuts, pauses, isolated nodes and partitions. At most two are
     * active at once, each for up to three seconds, so the majority may be lost for a while. At the end, or when
     * cancelled, all nodes run and are connected, including those that the test itself took down. There are no power
     * cuts if the spec sets a {@link RaftClusterSpec#storage storage}.
     *
     * <p>To run it concurrently with clients, use {@link #drive(Flux)}. The {@link RaftClusterSpec#limit(Duration) time
     * limit} for waiting subscribers is then measured from the end of the chaos.
     */
    public Mono<Void> chaos(Duration duration) {
        return driver.mono(Mono.defer(() -> {
            driver.occupy(duration);
            return chaos.during(duration);
        }));
    }

    /**
     * Lets virtual time pass, and simulates every heartbeat of it. An hour takes seconds of real time, so use
     * {@link #skip} for days.
     *
     * @throws AssertionError if the run has failed
     * @throws IllegalStateException if called from inside the simulation; use a delay on {@link #scheduler()} there
     */
    public void advance(Duration duration) {
        driver.advance(duration);
    }

    /**
     * Lets virtual time pass, but does not simulate the time in which the cluster is idle. Each
     * {@link io.github.reactiveraft.api.StateMachine#nextWakeup wake-up}, such as a timer or an expiry of a service,
     * and each task on {@link #scheduler()} runs in order, at the time at which it is due. So the real time that a skip
     * takes depends on their number, and not on its length.
     *
     * <p>Skipped time counts for the log time, the wall clocks, {@link #scheduler()} and {@link #elapsed()}. It does
     * not count for the timeouts of nodes and clients, so it causes no election. Faults stay as they are.
     *
     * @throws AssertionError if the run has failed; or if more than a day is left, and something runs so often that
     *     this would take minutes of real time, as the renewals of a recipe's session do
     * @throws IllegalArgumentException if the duration is negative
     * @throws IllegalStateException if called from inside the simulation
     */
    public void skip(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("A skip takes zero or more, but is " + duration);
        }
        driver.skip(duration);
    }

    /** How much virtual time has passed, including what was skipped. */
    public Duration elapsed() {
        return cluster.simulation().elapsed();
    }

    /** The seed that determines all random choices of this run. */
    public long seed() {
        return cluster.simulation().seed();
    }

    /** A hash of everything that has happened so far. Two runs with the same hash were the same. */
    public long traceHash() {
        return cluster.simulation().traceHash();
    }

    /**
     * Fails if the run has failed, any replicas differ, or {@link RaftClusterSpec#checkSnapshots snapshots are wrong}.
     * {@link RaftClusterExtension} calls this after every test.
     *
     * @throws AssertionError if the run has failed
     */
    public void check() {
        run.check();
        driver.requireAllServed();
        if (checksSnapshots) {
            cluster.findWrongSnapshot(true).ifPresent(mistake -> {
                throw run.failure(mistake);
            });
        }
    }

    /** Logs a wrong snapshot. Call it only after the test, which may count its state machine's instances or calls. */
    void warnOfWrongSnapshot() {
        if (!checksSnapshots) {
            cluster.findWrongSnapshot(false)
                    .ifPresent(
                            mistake -> LOG.warn("{} To make this fail the test, add spec.checkSnapshots().", mistake));
        }
    }

    /** Cuts these machines off from all others, but not from each other. */
    void separate(List<MachineFaults> together) {
        List<NodeId> ids = together.stream().map(MachineFaults::id).toList();
        cluster.faults().onFault(Fault.PARTITION_SPLIT, ids);
        boolean isMinority = 2 * together.size() <= machines.size();
        machines.stream()
                .filter(machine -> together.contains(machine) == isMinority)
                .forEach(MachineFaults::onDisturbed);
        cluster.network().separate(ids);
    }

    void endPartitions() {
        cluster.network().firewall().open();
        cluster.network().separate(machines.stream().map(MachineFaults::id).toList());
    }

    /** Whether random faults should prefer this machine. They prefer no host, because all of those lead groups. */
    boolean isLeader(MachineFaults machine) {
        return false;
    }

    /** A test that fills a disk has to expect that nothing can start from it. Any other failure ends the run. */
    void onFailure(NodeId id, Throwable cause) {
        if (cluster.machines().stream()
                .noneMatch(
                        machine -> machine.id().equals(id) && machine.failure().isPresent())) {
            cluster.simulation().fail(cause);
        }
    }

    /** Time must not move afterwards. */
    void release() {
        driver.close();
        cluster.simulation().endPoolTasks();
    }

    /** What a failure of the test should show as well; one of the run itself does so already. */
    String lastLogLines() {
        return run.simulation().failure().isPresent() ? "" : run.simulation().lastLogLines();
    }
}
