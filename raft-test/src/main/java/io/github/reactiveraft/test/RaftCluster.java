package io.github.reactiveraft.test;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A simulated cluster that runs your state machine in virtual time, on the test's thread. Its nodes are the production
 * code. Network, disks, clocks and threads are simulated, and one seed determines every random choice, so a run can be
 * repeated exactly. The safety rules of Raft are checked after every step. The clocks are exact and no message is lost,
 * unless the test asks for such faults.
 *
 * <pre>{@code
 * RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Tally::new);
 * StepVerifier.create(cluster.submit(5L)).expectNext(5L).verifyComplete();
 * }</pre>
 *
 * <p><b>Time</b> does not pass until the test calls {@link #advance} or waits. A StepVerifier advances it while it
 * expects a signal, and in {@code thenAwait} and {@code expectNoEvent}; {@code block()} advances it until the result
 * arrives. That holds for every publisher that depends on the cluster. The publishers of this class also advance time
 * for any other subscriber: its request returns only when the publisher has terminated or the demand is met. So
 * {@code flatMap} and {@code zip} run them one after the other: wrap what must run concurrently in
 * {@link #drive(Flux)}. All signals come on the test's thread.
 *
 * <p><b>Failures</b> name the seed and how to repeat the run. The run fails if a safety rule is broken, the state
 * machine throws, replicas differ, or a node stops unexpectedly. Then all current and future subscribers get an
 * {@link AssertionError}. A subscriber that waits longer than the {@link RaftClusterSpec#limit(Duration) limit}, by
 * default 60 s of virtual time, gets one as well, but the run can go on. If that ends a watch for which no StepVerifier
 * or {@code block()} waits, the test fails unless the watch has got all changes. All other errors are
 * {@link RaftException}s, as in production.
 *
 * <p>A cluster belongs to the thread that created it: calls from other threads throw {@link IllegalStateException}.
 * Clusters on different threads are independent.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class RaftCluster<C, Q, R> extends ClusterFaults implements AutoCloseable {

    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);

    private final SimCluster<C, Q, R> cluster;
    private final List<ClusterNode<C, Q, R>> nodes;
    private final LeaderFinder<C, Q, R> leadership;

    private RaftCluster(SimCluster<C, Q, R> cluster, RaftClusterSpec spec) {
        super(cluster, spec);
        this.cluster = cluster;
        this.nodes = IntStream.range(0, cluster.size())
                .mapToObj(
                        index -> new ClusterNode<>(cluster, index, machines.get(index), run, driver, this::watchStart))
                .toList();
        this.leadership = new LeaderFinder<>(nodes, cluster.checks()::membership, cluster.network());
        cluster.onNodeFailure((node, isStart, cause) -> onFailure(node, cause));
        cluster.startAll();
    }

    /**
     * Creates a cluster of three nodes with default settings and seed 0.
     *
     * @param machines creates a new state machine, for every start of a node
     */
    public static <C, Q, R> RaftCluster<C, Q, R> simulated(Supplier<? extends StateMachine<C, Q, R>> machines) {
        return simulated(machines, spec -> {});
    }

    /**
     * Creates a cluster whose nodes are all connected, and start as soon as virtual time advances.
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

    /**
     * Runs one linearizable read on the leader for each subscription. Like {@link #submit}, it waits for a leader if
     * there is none, and retries after {@link RaftException.NotLeader} and {@link RaftException.Unavailable}.
     */
    public Mono<R> read(Q query) {
        return driver.mono(leaderLife()
                .flatMap(node -> node.read(query, ReadMode.LINEARIZABLE))
                .retryWhen(run.timeout())
                .publishOn(run.clients()));
    }

    /**
     * Creates a remote client that runs the production code. Its messages cross the simulated network, where they can
     * be lost, late or duplicated like those of nodes. If a node cannot serve a request, the client tries the next one,
     * for up to 10 s. Its {@code watch()} begins after all commands that the cluster has applied, whoever has sent
     * them.
     *
     * @param name identifies the client; clients with different names make different random choices
     */
    public RaftClient<C, Q, R> client(String name) {
        return new TimeDrivingClient<>(cluster.clientWithExactWatches(name, CLIENT_TIMEOUT), driver, run.clients());
    }

    /**
     * Creates a {@link #client} for background subscriptions: calling {@code subscribe()} on its publishers does not
     * advance virtual time. A StepVerifier and {@code block()} still advance it.
     */
    public RaftClient<C, Q, R> backgroundClient(String name) {
        return driver.background().of(RaftClient.class, cluster.clientWithExactWatches(name, CLIENT_TIMEOUT));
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
     * <p>In a cluster that has never had a leader, this lets virtual time pass until the first election is over.
     *
     * @throws AssertionError if there is none, as just after a crash of the leader; {@link #awaitLeader} waits for the
     *     next one
     */
    public ClusterNode<C, Q, R> leader() {
        if (!cluster.checks().hasHadLeader() && !run.simulation().isRunning()) {
            run.requireOwner();
            driver.moveFor(
                    driver.currentWait(),
                    driver.limit(),
                    () -> leadership.current().isPresent());
        }
        return leadership
                .current()
                .orElseThrow(
                        () -> run.failure(
                                "nobody leads now: a leader that is paused or cut off does not count, and awaitLeader() waits for the next one"));
    }

    /** All nodes that are up except the {@link #leader()}, including those that are paused or cut off. */
    public List<ClusterNode<C, Q, R>> followers() {
        ClusterNode<C, Q, R> leader = leader();
        return nodes.stream().filter(node -> node.isUp() && node != leader).toList();
    }

    /** Advances virtual time until the majority of the cluster has a {@link #leader() leader}, and emits that node. */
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

    /**
     * Stops a node gracefully, with {@link RaftNode#close}: a leader transfers its leadership first. Completes when the
     * node is down. {@link #restart} starts it again.
     */
    public Mono<Void> stop(ClusterNode<C, Q, R> node) {
        return own(node).stop();
    }

    /**
     * Closes the stores of a {@link FileStateMachine} and deletes their directories; other state machines do not need
     * it. Afterwards, do not call {@link #advance}, or wait for a publisher of this cluster.
     * {@link RaftClusterExtension} calls this after every test.
     *
     * @throws AssertionError if the limit has ended a watch that would have got later changes
     */
    @Override
    public void close() {
        release();
        driver.requireAllServed();
    }

    @Override
    void release() {
        super.release();
        cluster.close();
    }

    @Override
    boolean isLeader(MachineFaults machine) {
        return cluster.isLeader(cluster.number(machine.id()));
    }

    /** The index after which a node's watch begins: 0 if the node may be behind, so that its catch-up shows. */
    private long watchStart(ClusterNode<C, Q, R> node) {
        return machines.get(nodes.indexOf(node)).mayHaveFallenBehind() ? 0 : cluster.lastCommandIndex();
    }

    private Mono<NodeLifetime<C, Q, R>> leaderLife() {
        return run.await(leadership::current).flatMap(ClusterNode::life);
    }
}
