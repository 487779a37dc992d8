package io.github.reactiveraft.api;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A member of a cluster that runs in this process. Start one with {@code RaftServer}, from the module
 * {@code raft-core}.
 *
 * <p>Everything is lazy: nothing happens before a subscription. Signals arrive on the node's event loop, the one thread
 * that also runs elections and replication: a subscriber that blocks or computes for long must first move to another
 * thread ({@code publishOn}). Errors are {@link RaftException}s, whose type says what the caller may do next. If a
 * subscriber throws, only its own subscription ends, and gets the exception by {@code onError}.
 *
 * <p>While no leader is known, as after a start, commands and linearizable reads wait for one, for at most the
 * {@link SessionPolicy#withRequestTimeout request timeout}. After the node has ended, every call fails at once with
 * {@link RaftException.Closed} or {@link RaftException.Fatal}, and {@link #status} says why.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public interface RaftNode<C, Q, R> extends RaftClient<C, Q, R> {

    /** This node's name. */
    NodeId id();

    /**
     * Executes a command. The result comes once a majority has the command on disk and the leader has applied it. Works
     * on every member: a follower forwards the command to the leader.
     *
     * <p>The {@code Mono} stands for one command, which is executed once (thesis §6.3). If the leader is lost before it
     * answers, this node asks the next one for the outcome, for at most the {@link SessionPolicy#withRequestTimeout
     * request timeout}. Subscribing again (retry, repeat) is safe, too: a command that was definitely not executed is
     * sent again; otherwise the subscriber gets the same outcome as before.
     *
     * <p>A command that is cancelled before the leader took it is withdrawn; afterwards it may still be executed.
     *
     * @return the result; or an error. Definitely not executed: {@link RaftException.NotLeader},
     *     {@link RaftException.Unavailable}, {@link RaftException.Overloaded}, {@link RaftException.Rejected},
     *     {@link RaftException.Closed} and {@link RaftException.Fatal}. Perhaps executed, now or later:
     *     {@link RaftException.OutcomeUnknown}, if this node ends, finds no leader in time, or is cut off until its
     *     session has ended. Executed, but without a result: {@link RaftException.ResultLost}
     */
    @Override
    Mono<R> submit(C command);

    /**
     * Answers a query from this replica's state, once that is as fresh as the mode demands. A follower that is too far
     * behind, or whose state machine has stalled, may let the leader answer a linearizable read instead. Works on every
     * member and writes nothing to the log. Each subscription reads anew.
     *
     * @return the answer; or {@link RaftException.NotLeader}, {@link RaftException.Unavailable},
     *     {@link RaftException.Overloaded}, {@link RaftException.Rejected}, {@link RaftException.Closed} and
     *     {@link RaftException.Fatal}
     */
    @Override
    Mono<R> read(Q query, ReadMode mode);

    /**
     * Watches the changes that this replica applies after the subscription, except those that were committed before
     * this node started; otherwise like {@link #watch(long)}. {@link RaftException.Compacted} shows how to read the
     * state first and then watch from there.
     */
    @Override
    Flux<Change<R>> watch();

    /**
     * Watches the changes of all commands starting at a log index, in log order, without gaps and each once: first the
     * past ones that this replica still has, then those that it applies. The changes of one command share its index and
     * come in the order in which they were emitted. All replicas have the same changes, so a watcher that has seen
     * everything up to an index can continue with the next one on any node: after a lost connection, a change of leader
     * or a restart.
     *
     * <p>The node keeps its newest changes in one buffer for all watchers ({@link RaftLimits#watchBytes}), so a slow
     * watcher costs nothing. Its watch fails when the next change was dropped, or is missing because the state came
     * with a snapshot. Each subscription is a separate watch, which does not complete by itself.
     *
     * @param fromIndex the first index wanted, from 1; may be in the future
     * @return the changes; or {@link RaftException.Compacted}, which says how to continue,
     *     {@link RaftException.Closed}, {@link RaftException.Fatal}, or {@link IllegalArgumentException} if the index
     *     is less than 1
     */
    @Override
    Flux<Change<R>> watch(long fromIndex);

    /**
     * Ends a watch of this node with {@link RaftException.Unavailable} when it may be missing changes: within two
     * election timeouts after the node is cut off from its leader, or cannot write its log. Without this, the watch is
     * quiet until the node has caught up. Use it as {@code node.watch(index).transform(node::failWhenStale)}.
     *
     * <p>The library's nodes override the default implementation, which returns the watch unchanged.
     */
    @Override
    default <T> Flux<T> failWhenStale(Flux<T> watch) {
        return watch;
    }

    /** The node's current status. All its values were captured at the same moment. */
    RaftStatus status();

    /**
     * The cluster that the data of this node belongs to; empty until the node has bootstrapped a cluster or was added
     * to one. Never blocks.
     */
    default Optional<ClusterIdentity> clusterIdentity() {
        return Optional.empty();
    }

    /** The name of this node's Raft group; see {@link RaftSettings#group}. */
    default String groupName() {
        return "main";
    }

    /** The codecs of this node's state machine. The library's nodes never return empty. */
    default Optional<Codecs<C, Q, R>> machineCodecs() {
        return Optional.empty();
    }

    /**
     * The latest members in this node's log, which may be behind {@link RaftAdmin#members}; empty until the node has
     * been added to a cluster. Never blocks.
     */
    default Optional<Members> knownMembers() {
        return Optional.empty();
    }

    /** The node's status, now and at every change; a slow subscriber gets only the latest. */
    Flux<RaftStatus> statuses();

    /** The node's role with its term, now and at every change; a slow subscriber gets only the latest. */
    Flux<RoleChange> roles();

    /**
     * Emits the members that the cluster will have after the membership change in progress, whoever started it. It is
     * empty if no change is in progress.
     */
    default Mono<Members> targetMembers() {
        return Mono.empty();
    }

    /**
     * Why the node has no leader, does not serve, or what else is wrong with the cluster: one sentence with the
     * members, the cause and the next step. The node concludes this from the requests that it sends and receives
     * anyway, so a follower with a leader knows little of the other members, unless {@link RaftAdmin#diagnose} has just
     * asked them. Callable on any thread, even if the node's event loop is blocked; never blocks, and takes
     * microseconds.
     *
     * <p>The library's nodes override the default implementation, which uses only {@link #status}.
     */
    default Diagnosis diagnosis() {
        return Diagnosis.of(status());
    }

    /**
     * Returns whether the node is ready and live, and why. The node is ready when it has a leader that it can connect
     * to, has applied what the leader had committed a moment ago, and either counts towards the quorum or is meant to
     * be a learner. It is not ready while commands or reads have waited for a {@link BlockingStateMachine} for more
     * than three times {@link RaftTiming#diskStall}. You can call this on any thread, even if the node's event loop is
     * blocked. It never blocks, and sends no requests.
     *
     * <p>The library's nodes override the default implementation, which never reports ready.
     */
    default Health health() {
        return Health.of(status());
    }

    /**
     * Starts to collect this node's metrics, until the result is disposed. The module {@code raft-micrometer} publishes
     * them as meters.
     *
     * @return the metrics; the library's nodes never return empty
     */
    default Optional<NodeMetrics> measure(NodeMetrics.Listener listener) {
        return Optional.empty();
    }

    /**
     * The problems that this node knows of; the worst first. This method never blocks, and sends no requests, so it
     * lacks the warnings that {@code raft diagnose} draws from the state machine's figures and from the free disk
     * space.
     */
    default List<ReportedProblem> reportedProblems() {
        return List.of();
    }

    /**
     * Completes when the node was closed; fails with {@link RaftException.Fatal} when it had to stop, for example
     * because its disk or its state machine failed.
     */
    Mono<Void> terminated();

    /**
     * Stops the node. A leader first transfers its leadership (thesis §3.10): it takes no more commands, asks a member
     * with a complete log to start an election, and stops once that one leads, or after an election timeout. Then the
     * node answers all waiting commands and reads, finishes its writes and releases the lock of its directory. Further
     * calls complete together with the first one.
     */
    @Override
    Mono<Void> close();

    /**
     * Lets the {@link #diagnosis} and the meters show when a task of yours keeps failing, such as saving backups. The
     * node stays ready. The library's nodes override the default implementation, which does nothing.
     *
     * @param problem returns empty while the task works, and otherwise a text to show after the node's name, such as
     *     "cannot save backups: free some space". It is called on any thread, and must not block
     * @return a handle; dispose it to end the monitoring
     */
    default Disposable monitor(Supplier<Optional<String>> problem) {
        return Disposables.single();
    }

    /**
     * Explains what is wrong with the cluster.
     *
     * @deprecated Use {@link RaftAdmin#diagnose()}.
     */
    @Deprecated(since = "0.3")
    @Override
    default Mono<Diagnosis> diagnose() {
        return Mono.defer(this::cluster).onErrorComplete().then(Mono.fromSupplier(this::diagnosis));
    }
}
