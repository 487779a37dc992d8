package io.github.reactiveraft.test;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A simulated cluster that runs your state machine in virtual time, on the test's thread. Its nodes are the production
 * code. Network, disks, clocks and threads are simulated, and one seed decides everything. The safety rules of Raft are
 * checked after every step.
 *
 * <pre>{@code
 * RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Tally::new);
 * StepVerifier.create(cluster.submit(5L)).expectNext(5L).verifyComplete();
 * }</pre>
 *
 * <p><b>Time</b> stands still until the test moves it, by {@link #advance} or by subscribing. To subscribe to a
 * {@code Mono} or {@code Flux} of this class, or to request from it, runs the simulation inside that call until the
 * publisher has ended or the demand is met. A subscription inside a chain, such as the {@code read} in
 * {@code submit(1L).then(read("total"))}, does not: the outermost subscriber runs the simulation for all of them.
 * Operators that subscribe to one publisher after the other wait for one after the other. Wrap what must run
 * concurrently, or has delays of its own, in {@link #drive(Flux)}. All signals come on the test's thread.
 *
 * <p><b>Failures</b> name the seed and how to repeat the run. The run fails if a safety rule is broken, the state
 * machine throws, replicas differ, or a node stops without a reason. Then all subscribers get an
 * {@link AssertionError}, the present and the later ones. A subscriber that waits longer than the limit, by default 60
 * s of virtual time, gets one as well, but the run can go on. All other errors are {@link RaftException}s, as in
 * production.
 *
 * <p>A cluster belongs to the thread that created it: calls from other threads throw {@link IllegalStateException}.
 * Clusters on different threads are independent.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class RaftCluster<C, Q, R> {

    private final SimCluster<C, Q, R> cluster;
    private final NodeProcesses processes;
    private final ClusterRun run;
    private final TimeDriver driver;
    private final NetworkSplit split;
    private final List<ClusterNode<C, Q, R>> nodes;
    private final LeaderFinder<C, Q, R> leadership;
    private final Chaos chaos;

    private RaftCluster(SimCluster<C, Q, R> cluster, RaftClusterSpec spec) {
        this.cluster = cluster;
        this.processes = new NodeProcesses(cluster, spec.hasDisks());
        this.run = new ClusterRun(cluster, processes, spec.reproduction());
        this.driver = new TimeDriver(run, spec.limit());
        this.split = new NetworkSplit(cluster);
        this.nodes = IntStream.range(0, cluster.size())
                .mapToObj(index -> new ClusterNode<>(cluster, index, processes, run, driver))
                .toList();
        this.leadership = new LeaderFinder<>(nodes, cluster.checks()::membership, split);
        this.chaos = new Chaos(this, split, cluster.simulation().random("chaos"), spec.hasDisks());
        cluster.startAll();
    }

    /** A cluster of three nodes with default settings and seed 0. */
    public static <C, Q, R> RaftCluster<C, Q, R> simulated(Supplier<? extends StateMachine<C, Q, R>> machines) {
        return simulated(machines, spec -> {});
    }

    /**
     * A cluster whose nodes are about to start, all of them connected. Virtual time has not moved yet.
     *
     * @param machines creates a new state machine, for every start of a node
     * @param spec changes the defaults
     * @throws IllegalArgumentException if a value of the spec or of its settings is out of range
     */
    public static <C, Q, R> RaftCluster<C, Q, R> simulated(
            Supplier<? extends StateMachine<C, Q, R>> machines, Consumer<RaftClusterSpec> spec) {
        RaftClusterSpec described = new RaftClusterSpec();
        spec.accept(described);
        return new RaftCluster<>(SimCluster.of(machines::get, described::describe), described);
    }

    /**
     * Submits a command to the cluster, like a client that retries: finds the leader of the majority, waits for one if
     * there is none, and tries again after {@link RaftException.NotLeader} and {@link RaftException.Unavailable}.
     * Several subscriptions submit the command only once.
     *
     * @return the result; or {@link RaftException.OutcomeUnknown}, after which the command may have been executed; or
     *     another error of {@link RaftNode#submit}
     */
    public Mono<R> submit(C command) {
        AtMostOnceCommand<C, R> once = new AtMostOnceCommand<>(leaderLife(), command);
        return driver.mono(once.outcome().retryWhen(run.timeout()).publishOn(run.clients()));
    }

    /** Runs one linearizable read for each subscription, as patiently as {@link #submit}. */
    public Mono<R> read(Q query) {
        return driver.mono(leaderLife()
                .flatMap(node -> node.read(query, ReadMode.LINEARIZABLE))
                .retryWhen(run.timeout())
                .publishOn(run.clients()));
    }

    /**
     * A production client in another process. Its messages cross the simulated network, where they can be lost, late or
     * duplicated like those of nodes. If a node does not help, it tries the next one, for up to 10 s.
     *
     * @param name tells clients apart; another name gives other random choices
     */
    public RaftClient<C, Q, R> client(String name) {
        return new TimeDrivingClient<>(backgroundClient(name), driver, run.clients());
    }

    /** A {@link #client} that moves no time, for code with endless subscriptions. Wrap calls in {@link #drive}. */
    public RaftClient<C, Q, R> backgroundClient(String name) {
        return cluster.client(name, Duration.ofSeconds(10));
    }

    /** Moves time for a Mono that is composed of this cluster's publishers or uses its {@link #scheduler()}. */
    public <T> Mono<T> drive(Mono<T> whole) {
        return driver.mono(whole);
    }

    /** Like {@link #drive(Mono)}. Time moves only after the whole is subscribed to, so its parts run concurrently. */
    public <T> Flux<T> drive(Flux<T> whole) {
        return driver.flux(whole);
    }

    /** Until it is disposed, {@code block()} on the test's thread moves time, without {@link #drive}. */
    public Disposable driveBlockingCalls() {
        return driver.driveBlockingCalls();
    }

    /** A scheduler in this cluster's virtual time, for operators such as {@code timeout} and {@code delayElement}. */
    public Scheduler scheduler() {
        return run.clients();
    }

    /** All nodes, up or down, in the order of their numbers. */
    public List<ClusterNode<C, Q, R>> nodes() {
        return nodes;
    }

    /**
     * The node with this number; the first one is 1.
     *
     * @throws IllegalArgumentException if there is none
     */
    public ClusterNode<C, Q, R> node(int number) {
        return node("n" + number);
    }

    /**
     * The node with this name, such as {@code n1}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public ClusterNode<C, Q, R> node(String name) {
        return nodes.stream()
                .filter(node -> node.id().value().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no node " + name + ", only " + nodes));
    }

    /**
     * The current leader of the majority. A node that is paused or cut off does not count, even if it still believes
     * that it leads.
     *
     * @throws AssertionError if there is none at this moment; {@link #awaitLeader} waits for one
     */
    public ClusterNode<C, Q, R> leader() {
        return leadership.current().orElseThrow(() -> run.failure("nobody leads now: awaitLeader() first"));
    }

    /** All nodes that are up except the {@link #leader()}, including those that are paused or cut off. */
    public List<ClusterNode<C, Q, R>> followers() {
        ClusterNode<C, Q, R> leader = leader();
        return nodes.stream().filter(node -> node.isUp() && node != leader).toList();
    }

    /** Waits for a leader of the majority. */
    public Mono<ClusterNode<C, Q, R>> awaitLeader() {
        return driver.mono(run.await(leadership::current));
    }

    /**
     * Waits until there is a leader, and all nodes have applied everything in its log. Ignores nodes that are down,
     * paused or cut off from the leader.
     */
    public Mono<Void> awaitConverged() {
        return driver.mono(run.await(leadership::converged).then());
    }

    /** Cuts these nodes off from all others, in both directions, but not from each other. */
    public void partition(ClusterNode<?, ?, ?>... together) {
        split.part(Stream.of(together).map(this::own).map(ClusterNode::index).toList());
    }

    /** Cuts a node off from all others, in both directions. */
    public void isolate(ClusterNode<?, ?, ?> node) {
        partition(node);
    }

    /** Delays all messages from one node to another by this much, but not those in return; zero ends it. */
    public void slowLink(ClusterNode<?, ?, ?> from, ClusterNode<?, ?, ?> to, Duration delay) {
        NodeProcesses.requireDelay(delay);
        cluster.network().link(own(from).id(), own(to).id()).slow(delay, Duration.ZERO);
    }

    /** Ends all partitions and slow links. */
    public void heal() {
        run.requireOwner();
        split.heal();
        cluster.network().calm();
    }

    /** Changes how messages travel from now on. For example, {@link NetworkModel#unreliable} loses some of them. */
    public void network(NetworkModel model) {
        run.requireOwner();
        cluster.network().model(model);
    }

    /** Kills a node's process, like {@code kill -9}. Its disk keeps everything that was written. */
    public void crash(ClusterNode<?, ?, ?> node) {
        own(node).crash();
    }

    /**
     * Cuts the power of a node's machine. The process dies, and the disk may lose or tear every write that was not
     * synced.
     *
     * @throws IllegalStateException if the spec sets a {@link RaftClusterSpec#storage storage}
     */
    public void powerCut(ClusterNode<?, ?, ?> node) {
        own(node).powerCut();
    }

    /**
     * Stops a node in order, with {@link RaftNode#close}: a leader hands over first. Completes when the node is down.
     * {@link #restart} starts it again.
     */
    public Mono<Void> stop(ClusterNode<C, Q, R> node) {
        return own(node).stop();
    }

    /** Starts a node from what its disk holds; kills it first if it runs. Partitions stay as they are. */
    public void restart(ClusterNode<?, ?, ?> node) {
        own(node).restart();
    }

    /**
     * Freezes a node's process, like a long garbage collection: it keeps its connections but does not respond. Does
     * nothing to a node that is down.
     */
    public void pause(ClusterNode<?, ?, ?> node) {
        processes.pause(own(node).index());
    }

    /** Ends a pause. Everything that became due in the meantime happens now. */
    public void resume(ClusterNode<?, ?, ?> node) {
        processes.resume(own(node).index());
    }

    /**
     * Delays every step of a node by up to this long, as if it had to wait for a processor. Zero or a restart ends it.
     * Does nothing to a node that is down.
     */
    public void slow(ClusterNode<?, ?, ?> node, Duration longestDelay) {
        processes.slow(own(node).index(), longestDelay);
    }

    /**
     * Makes a node's clocks too fast or too slow, until the node restarts. Does nothing to a node that is down.
     *
     * @param factor 0.1 to 10; 1 is the right speed
     */
    public void clockRate(ClusterNode<?, ?, ?> node, double factor) {
        processes.clockRate(own(node).index(), factor);
    }

    /**
     * Makes a node's file operations take longer than the usual 0.1 to 2 ms, until the node restarts. Does nothing to a
     * node that is down.
     *
     * @param factor how many times as long, from 1; 1 is the usual speed
     */
    public void slowDisk(ClusterNode<?, ?, ?> node, int factor) {
        processes.slowDisk(own(node).index(), factor);
    }

    /**
     * Blocks all file operations of a node, also the current one, until {@link #resumeDisk} or a restart. Does nothing
     * to a node that is down.
     */
    public void stallDisk(ClusterNode<?, ?, ?> node) {
        processes.stallDisk(own(node).index(), true);
    }

    /** Ends {@link #stallDisk}. */
    public void resumeDisk(ClusterNode<?, ?, ?> node) {
        processes.stallDisk(own(node).index(), false);
    }

    /** Holds up a {@code BlockingStateMachine} for this long, or until a restart. */
    public void stallStateMachine(ClusterNode<?, ?, ?> node, Duration duration) {
        processes.stallStateMachine(own(node).index(), duration);
    }

    /**
     * Fills a node's disk. When the node needs a new log file, it accepts no more entries and does not lead. It
     * recovers by itself after {@link #freeDisk}.
     *
     * @throws IllegalStateException if the spec sets a {@link RaftClusterSpec#storage storage}
     */
    public void fullDisk(ClusterNode<?, ?, ?> node) {
        processes.fullDisk(own(node).index(), true);
    }

    /** Ends {@link #fullDisk}, and throws the same exception. */
    public void freeDisk(ClusterNode<?, ?, ?> node) {
        processes.fullDisk(own(node).index(), false);
    }

    /**
     * Injects random faults for this long: crashes, power cuts, pauses, isolated nodes and partitions. At most two are
     * active at once, each for up to three seconds, so the majority may be lost for a while. At the end, or when
     * cancelled, all nodes run and are connected, including those that the test itself took down. There are no power
     * cuts if the spec sets a {@link RaftClusterSpec#storage storage}.
     *
     * <p>To run it concurrently with clients, use {@link #drive(Flux)}. The limit for waiting subscribers then counts
     * from the end of the chaos.
     */
    public Mono<Void> chaos(Duration duration) {
        return driver.mono(Mono.defer(() -> {
            driver.occupy(duration);
            return chaos.during(duration);
        }));
    }

    /**
     * Lets virtual time pass. With StepVerifier, use {@code then(() -> cluster.advance(..))} instead of
     * {@code thenAwait}.
     *
     * @throws AssertionError if the run has failed
     * @throws IllegalStateException if called from inside the simulation; use a delay on {@link #scheduler()} there
     */
    public void advance(Duration duration) {
        driver.advance(duration);
    }

    /** How much virtual time has passed. */
    public Duration elapsed() {
        return cluster.simulation().elapsed();
    }

    /** The seed that decides this run. */
    public long seed() {
        return cluster.simulation().seed();
    }

    /** A hash of everything that has happened so far. Two runs with the same hash were the same. */
    public long traceHash() {
        return cluster.simulation().traceHash();
    }

    /**
     * Fails if the run has failed or any replicas differ. {@link RaftClusterExtension} calls this after every test.
     *
     * @throws AssertionError if the run has failed
     */
    public void check() {
        run.check();
    }

    /** What a failure of the test should show as well; one of the run itself does so already. */
    String lastLogLines() {
        return run.simulation().failure().isPresent() ? "" : run.simulation().lastLogLines();
    }

    private Mono<NodeLifetime<C, Q, R>> leaderLife() {
        return run.await(leadership::current).flatMap(ClusterNode::life);
    }

    private ClusterNode<?, ?, ?> own(ClusterNode<?, ?, ?> node) {
        return node.requireIn(run);
    }
}
