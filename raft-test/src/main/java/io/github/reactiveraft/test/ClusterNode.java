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
import java.util.function.ToLongFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One node of a {@link RaftCluster}. It stays the same object when the node crashes and restarts. Its methods call only
 * this node, and do not retry. If the node is still starting, they wait for it.
 *
 * <p>Every {@code Mono} and {@code Flux} of this class advances virtual time, as described in {@link RaftCluster}. Only
 * the thread that created the cluster may use a node.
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
    private final ToLongFunction<ClusterNode<C, Q, R>> watchStart;

    ClusterNode(
            SimCluster<C, Q, R> cluster,
            int index,
            MachineFaults machine,
            ClusterRun run,
            TimeDriver driver,
            ToLongFunction<ClusterNode<C, Q, R>> watchStart) {
        this.cluster = cluster;
        this.index = index;
        this.machine = machine;
        this.run = run;
        this.driver = driver;
        this.watchStart = watchStart;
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
     * Submits a command to this node, which forwards it to the leader if necessary. Several subscriptions submit it
     * only once, see {@link RaftNode#submit}. A paused node answers after it is resumed.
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

    /**
     * Runs one read in the given mode on this node for each subscription. See {@link RaftNode#read(Object, ReadMode)}.
     */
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
     * Emits the changes that this node applies after the subscription. If the node is still starting, the watch begins
     * when it has started. A node that has had no fault leaves out what any node has applied, so the watch begins after
     * the commands of the test's set-up. The Flux never completes, so request or {@code take} as many changes as you
     * expect. It ends with {@link RaftException.Unavailable} when the node crashes, or at once if the node is down.
     */
    public Flux<Change<R>> watch() {
        return driver.flux(Flux.defer(() -> {
            long acknowledged = watchStart.applyAsLong(this);
            return life().flatMapMany(NodeLifetime::watch)
                    .filter(change -> change.index() > acknowledged)
                    .publishOn(run.clients(), 1);
        }));
    }

    /**
     * Emits the changes starting at a log index, as {@link RaftNode#watch(long)} does. Like {@link #watch()}, it never
     * completes, and fails if the node is down or crashes. To continue after a restart or on another node, pass the
     * index after the last change that you saw.
     */
    public Flux<Change<R>> watch(long fromIndex) {
        return driver.flux(life().flatMapMany(life -> life.watch(fromIndex)).publishOn(run.clients(), 1));
    }

    /**
     * Emits the changes after a position, as {@link RaftNode#watch(WatchPosition)} does. Like {@link #watch()}, it
     * never completes, and fails if the node is down or crashes.
     */
    public Flux<Change<R>> watch(WatchPosition position) {
        return driver.flux(life().flatMapMany(life -> life.watch(position)).publishOn(run.clients(), 1));
    }

    /**
     * Emits the changes of one topic starting at a log index, as {@link RaftNode#watch(String, long)} does. Like
     * {@link #watch()}, it never completes, and fails if the node is down or crashes.
     */
    public Flux<Change<R>> watch(String topic, long fromIndex) {
        return driver.flux(
                life().flatMapMany(life -> life.watch(topic, fromIndex)).publishOn(run.clients(), 1));
    }

    /**
     * Emits the changes of one topic after a position, as {@link RaftNode#watch(String, WatchPosition)} does. Like
     * {@link #watch()}, it never completes, and fails if the node is down or crashes.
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
     * Returns the error if the node could not start because its disk is full. It is empty otherwise, and a restart
     * clears it. If a node stops by itself for any other reason, the whole run fails.
     */
    public Optional<Throwable> failure() {
        return cluster.machines().get(index).failure();
    }

    /**
     * Whether the node believes that it is the leader. An isolated node may still believe so after another leader was
     * elected.
     */
    public boolean isLeader() {
        return cluster.isLeader(index);
    }

    /**
     * Returns the underlying {@link RaftNode}, or empty while the node is down or starting. Use it for methods that
     * this class lacks, and for background subscriptions: calling {@code subscribe()} on its publishers does not
     * advance virtual time. Its subscribers get no signal when the node crashes.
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

    /** Returns the name of the node, such as {@code n1}. */
    @Override
    public String toString() {
        return id().value();
    }
}
