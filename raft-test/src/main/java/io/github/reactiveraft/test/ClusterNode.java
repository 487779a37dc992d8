package io.github.reactiveraft.test;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One node of a {@link RaftCluster}; stays the same object when the node crashes and restarts. Its methods use this
 * node only and try once. If the node is just starting, they wait for it.
 *
 * <p>Every {@code Mono} and {@code Flux} moves virtual time, see {@link RaftCluster}. Only the thread that created the
 * cluster may use a node.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class ClusterNode<C, Q, R> {

    private final SimCluster<C, Q, R> cluster;
    private final int index;
    private final MachineFaults machine;
    private final ClusterRun run;
    private final TimeDriver driver;

    ClusterNode(SimCluster<C, Q, R> cluster, int index, MachineFaults machine, ClusterRun run, TimeDriver driver) {
        this.cluster = cluster;
        this.index = index;
        this.machine = machine;
        this.run = run;
        this.driver = driver;
    }

    /** Throws if this is a node of another cluster, or if another thread than the cluster's calls. */
    ClusterNode<C, Q, R> requireIn(ClusterRun expected) {
        expected.requireOwner();
        if (!run.equals(expected)) {
            throw new IllegalArgumentException("This " + this + " is a node of another cluster");
        }
        return this;
    }

    /** The name of the node: n1, n2 and so on. */
    public NodeId id() {
        return cluster.id(index);
    }

    /**
     * Submits a command to this node, which forwards it if it does not lead. Several subscriptions submit it only once,
     * see {@link RaftNode#submit}. A paused node answers after it is resumed.
     *
     * @return the result, or an error of {@link RaftNode#submit}: {@link RaftException.Unavailable} if the node is
     *     down, {@link RaftException.OutcomeUnknown} if it crashes meanwhile
     */
    public Mono<R> submit(C command) {
        return driver.mono(new AtMostOnceCommand<>(life(), command).outcome().publishOn(run.clients()));
    }

    /**
     * Runs one linearizable read on this node for each subscription.
     *
     * @return the answer, or an error of {@link RaftNode#read}: {@link RaftException.Unavailable} if the node is down
     *     or crashes meanwhile
     */
    public Mono<R> read(Q query) {
        return read(query, ReadMode.LINEARIZABLE);
    }

    /** See {@link RaftNode#read(Object, ReadMode)}. */
    public Mono<R> read(Q query, ReadMode mode) {
        return driver.mono(life().flatMap(node -> node.read(query, mode)).publishOn(run.clients()));
    }

    /** Changes the members of the cluster through this node, see {@link RaftAdmin#changeMembers}. */
    public Flux<MemberStep> members(Members wanted) {
        return driver.flux(life().flatMapMany(node -> node.members(wanted)).publishOn(run.clients()));
    }

    /** The members of the cluster, see {@link RaftAdmin#members()}. */
    public Mono<Members> members() {
        return driver.mono(life().flatMap(NodeLifetime::members).publishOn(run.clients()));
    }

    /**
     * The changes that this node applies after the subscription. If the node is just starting, after its start. The
     * Flux never completes, so request or {@code take} as many changes as you expect. It ends with
     * {@link RaftException.Unavailable} when the node crashes, or at once if the node is down.
     */
    public Flux<Change<R>> watch() {
        return driver.flux(life().flatMapMany(NodeLifetime::watch).publishOn(run.clients(), 1));
    }

    /**
     * The changes from an index on, see {@link RaftNode#watch(long)}; otherwise like {@link #watch()}. To continue
     * after a restart or on another node, pass the index after the last change that you saw.
     */
    public Flux<Change<R>> watch(long fromIndex) {
        return driver.flux(life().flatMapMany(life -> life.watch(fromIndex)).publishOn(run.clients(), 1));
    }

    /** The changes after a position, see {@link RaftNode#watch(WatchPosition)}; otherwise like {@link #watch()}. */
    public Flux<Change<R>> watch(WatchPosition position) {
        return driver.flux(life().flatMapMany(life -> life.watch(position)).publishOn(run.clients(), 1));
    }

    /**
     * The changes of a topic from an index on, see {@link RaftNode#watch(String, long)}; otherwise like
     * {@link #watch()}.
     */
    public Flux<Change<R>> watch(String topic, long fromIndex) {
        return driver.flux(
                life().flatMapMany(life -> life.watch(topic, fromIndex)).publishOn(run.clients(), 1));
    }

    /**
     * The changes of a topic after a position, see {@link RaftNode#watch(String, WatchPosition)}; otherwise like
     * {@link #watch()}.
     */
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return driver.flux(
                life().flatMapMany(life -> life.watch(topic, position)).publishOn(run.clients(), 1));
    }

    /** The node's own view of itself, which may be out of date. Empty while the node is down or starting. */
    public Optional<RaftStatus> status() {
        return cluster.status(index);
    }

    /** Whether the node has a running process. Also true while it starts or is paused. */
    public boolean isUp() {
        return machine.isUp();
    }

    /** Whether the node is paused. */
    public boolean isPaused() {
        return cluster.isPaused(index);
    }

    /**
     * Why the node could not start: its disk has no room. Empty after the next restart. A node that stops for any other
     * reason fails the run.
     */
    public Optional<Throwable> failure() {
        return cluster.machines().get(index).failure();
    }

    /**
     * Whether the node believes that it leads. A node that is cut off may believe so while another one leads already.
     */
    public boolean isLeader() {
        return cluster.isLeader(index);
    }

    /**
     * The production node, for methods that are missing here and for subscriptions in the background:
     * {@code subscribe()} moves no virtual time. Subscribers get no signal when the node crashes. Empty while the node
     * is down or starting.
     */
    public Optional<RaftNode<C, Q, R>> raft() {
        run.catchUp();
        return cluster.node(index).map(node -> driver.background().of(RaftNode.class, node));
    }

    MachineFaults machine() {
        return machine;
    }

    Mono<NodeLifetime<C, Q, R>> life() {
        return run.await(() -> {
            if (!isUp()) {
                throw new RaftException.Unavailable(id() + " is down");
            }
            return cluster.node(index).map(node -> new NodeLifetime<>(node, machine.end()));
        });
    }

    boolean isRunning() {
        return isUp() && !isPaused();
    }

    /** What is left of the process when the node has closed, goes as well, unless another was started meanwhile. */
    Mono<Void> stop() {
        return driver.mono(Mono.defer(() -> {
            Optional<RaftNode<C, Q, R>> stopping = isUp() ? cluster.node(index) : Optional.empty();
            return stopping.map(node -> node.close().publishOn(run.clients()).doOnSuccess(none -> {
                        if (cluster.node(index).equals(stopping)) {
                            cluster.faults().onFault(Fault.PLANNED_STOP, id());
                            cluster.kill(index);
                            machine.end().tryEmitEmpty();
                        }
                    }))
                    .orElse(Mono.empty());
        }));
    }

    void restartWith(Supplier<StateMachine<C, Q, R>> release) {
        run.requireOwner();
        cluster.install(index, release);
        machine.restart();
    }

    /** The name. */
    @Override
    public String toString() {
        return id().value();
    }
}
