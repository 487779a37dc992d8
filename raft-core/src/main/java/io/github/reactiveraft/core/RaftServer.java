package io.github.reactiveraft.core;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.compat.SnapshotMembersGuard;
import io.github.reactiveraft.core.runtime.internal.files.MachineFiles;
import io.github.reactiveraft.core.runtime.internal.group.BlockingThreads;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.group.HandlerThreads;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.group.MachineUse;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import io.github.reactiveraft.core.runtime.internal.group.QueueTime;
import io.github.reactiveraft.core.runtime.internal.history.ForcedRecovery;
import io.github.reactiveraft.core.runtime.internal.identity.StoredBinding;
import io.github.reactiveraft.core.runtime.internal.log.LogMemberships;
import io.github.reactiveraft.core.runtime.internal.state.DigestRecorder;
import io.github.reactiveraft.core.runtime.internal.state.LogCompaction;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotDigests;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.warmup.internal.FailOverWarmUp;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Configures and starts a node. Immutable: every method returns a new configuration. Nothing happens until
 * {@link #start} is subscribed to, and each subscription starts a node.
 *
 * <pre>{@code
 * RaftServer.of(new CounterStateMachine(), settings)
 *         .transport(transport)
 *         .directory(directory)
 *         .start()
 * }</pre>
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class RaftServer<C, Q, R> {

    private static final Logger LOG = LoggerFactory.getLogger(RaftServer.class);

    private final StateMachine<C, Q, R> machine;
    private final RaftSettings settings;
    private final NodeSetup setup;

    RaftServer(StateMachine<C, Q, R> machine, RaftSettings settings, NodeSetup setup) {
        this.machine = machine;
        this.settings = settings;
        this.setup = setup;
    }

    /**
     * Begins the configuration of a node.
     *
     * @param machine a new state machine. The start fails if another node uses it, or has left its state in it. Only a
     *     {@link BlockingStateMachine}, which each start clears or opens anew, can be reused after its node has stopped
     */
    public static <C, Q, R> RaftServer<C, Q, R> of(StateMachine<C, Q, R> machine, RaftSettings settings) {
        return new RaftServer<>(machine, settings, new NodeSetup());
    }

    /**
     * Sets the transport that connects the node to the other members. It is required, even for a cluster of one node.
     */
    public RaftServer<C, Q, R> transport(RaftTransport transport) {
        return with(next -> next.transport = transport);
    }

    /** Sets the storage for the log, term and vote. Either this or {@link #directory} is required. */
    public RaftServer<C, Q, R> storage(LogStorage storage) {
        return with(next -> next.storage = storage);
    }

    /**
     * Stores the node's data in this directory, which is created if it is missing. Each node needs its own directory.
     */
    public RaftServer<C, Q, R> directory(Path directory) {
        return storage(RaftStorage.in(directory).log());
    }

    /**
     * Bootstraps a cluster only when all initial members answer and have no data. By default, a majority of them is
     * enough, so members that have lost their disks together can bootstrap a second cluster while the others are down.
     * Set it on all members, and leave it set permanently.
     */
    public RaftServer<C, Q, R> strictBootstrap() {
        return with(next -> next.options = next.options.withStrictBootstrap());
    }

    /**
     * Keeps the cluster from enabling features above this level, so that members can still be rolled back to an earlier
     * release. Level 1 gives the cluster its id, and allows snapshots of files; level 2 lets services log their writes
     * in place of their commands. By default, the cluster switches to a level as soon as all members support it. A
     * switch is final: a lower level here does not undo it. The level also limits which commands of the recipes are
     * available, see {@link StateMachine#commandVersionAt}. The manual's page on upgrades has the level for each
     * release.
     *
     * @throws IllegalArgumentException if the level is negative
     */
    public RaftServer<C, Q, R> maxFeatureLevel(int level) {
        return with(next -> next.options = next.options.withMaxFeatureLevel(level));
    }

    /**
     * Sets the length of a member's first probation. A member that was slow, or was lost as the leader, gets the
     * leadership neither by a preference nor by the hosts' balancing for this time, and is a late choice as a
     * successor. Each further failure doubles the time, up to 15 minutes. If this is not set, the time is 30 s, and a
     * first loss starts no probation. Set the same on all members.
     *
     * @param first 1 s to 15 minutes, or zero for no probations
     * @throws IllegalArgumentException if it is out of range
     */
    public RaftServer<C, Q, R> probation(Duration first) {
        return with(next -> next.leaders = next.leaders.withFirstProbation(first));
    }

    /**
     * Sets whether a leader hands over if commits would take half the time with another member; default true. With
     * false, a slow member is still reported, but its slowness has no effect on who leads, and causes no
     * {@link #probation}. Set the same on all members.
     */
    public RaftServer<C, Q, R> handOverWhenSlow(boolean isOn) {
        return with(next -> next.leaders = next.leaders.withHandOverWhenSlow(isOn));
    }

    /**
     * Sheds load: new commands fail with {@link io.github.reactiveraft.api.RaftException.Overloaded} while the oldest
     * unanswered command on this node has waited longer than this. By default there is no limit. Set one if callers
     * give up after a timeout and try again. Otherwise a short burst can leave a queue in which all work is for callers
     * who have gone, and which never ends.
     *
     * <p>Choose a quarter to a half of the callers' timeout, and well above the usual latency. Set the same on all
     * members. Commands that are admitted already, {@link StateMachine#bypassesCommandQueues urgent} ones and reads are
     * not affected.
     *
     * @param limit 50 ms to 1 hour, or zero for no limit
     * @throws IllegalArgumentException if it is out of range
     */
    public RaftServer<C, Q, R> maxQueueTime(Duration limit) {
        return with(next -> next.maxQueueTime = QueueTime.checked(limit));
    }

    /**
     * Runs the node on your own schedulers: {@code loop} for the protocol, and {@code io} for file operations. They
     * must outlive the node. Each must run one task at a time, in order. Tasks of {@code io} block and must not be
     * interrupted. By default, the node creates a thread for {@code io}. For {@code loop}, it uses the
     * {@link RaftTransport#lane transport's thread} if the transport offers one, and otherwise creates another.
     */
    public RaftServer<C, Q, R> schedulers(Scheduler loop, Scheduler io) {
        NodeSchedulers schedulers = NodeSchedulers.lent(loop, io);
        return with(next -> next.schedulers = schedulers);
    }

    /**
     * Runs a {@link BlockingStateMachine} on your own schedulers, which must outlive the node. The node takes one
     * worker of each, which must run one task at a time, as those of {@code Schedulers.boundedElastic()} do. By
     * default, the node creates two threads, and a third for the files of checkpoints. Other state machines do not use
     * them.
     *
     * @param state runs the methods of the state machine
     * @param queries runs its views and the streams of its snapshots; a second worker handles the files of checkpoints
     */
    public RaftServer<C, Q, R> stateMachineSchedulers(Scheduler state, Scheduler queries) {
        Supplier<MachineSchedulers> lent = () -> MachineSchedulers.lent(state, queries);
        return with(next -> next.ofMachine = lent);
    }

    /**
     * Sets the codec with which an ordinary state machine can restore snapshots that a {@link FileStateMachine} wrote.
     * It is needed if other members keep their state in files, or if this node did so before.
     */
    public RaftServer<C, Q, R> checkpointCodec(CheckpointCodec codec) {
        return with(next -> next.codec = codec);
    }

    /**
     * Sets where the node creates the working directory of a {@link FileStateMachine} when the node's storage is not a
     * plain {@link #directory}, as in tests. The default is the system's temporary directory.
     */
    public RaftServer<C, Q, R> temporaryDirectory(Path parent) {
        return with(next -> next.temporary = parent);
    }

    /**
     * Runs the node on your own schedulers.
     *
     * @deprecated Use {@link #schedulers}.
     */
    @Deprecated(since = "0.3")
    @SuppressWarnings("InlineMeSuggester")
    public RaftServer<C, Q, R> lanes(Scheduler loop, Scheduler io) {
        return schedulers(loop, io);
    }

    /**
     * Sets whether {@link #start} first runs a fail-over in memory, so that the JVM has loaded the code of a leader
     * before clients wait for it. Only the first warm-up in a JVM takes time. Turn it off if a quick start matters more
     * than the first fail-over, as in a test or for a single node. It is on by default, unless the node runs on
     * {@link #schedulers your own schedulers}.
     */
    public RaftServer<C, Q, R> warmUp(boolean isOn) {
        return with(next -> next.warmsUp = isOn);
    }

    /** Replaces the system clocks that the node reads, for example with simulated ones. */
    public RaftServer<C, Q, R> time(NodeTime time) {
        return with(next -> next.time = time);
    }

    /** Replaces the node's random generator. Only one thread uses it, so it need not be thread-safe. */
    public RaftServer<C, Q, R> random(RandomGenerator random) {
        return with(next -> next.random = random);
    }

    /** Sets an observer that sees every step of the protocol. It is meant for test kits. */
    public RaftServer<C, Q, R> observe(StepObserver observer) {
        return with(next -> next.observer = observer);
    }

    /**
     * Starts the node: opens the storage, starts the transport, and then runs the protocol. It does not block the
     * subscriber's thread. Cancelling closes whatever was already opened. If the start fails because the port is in use
     * or the directory is locked, you can subscribe again, for example with {@code retryWhen}.
     *
     * @return the running node; or {@link RaftException.Fatal}, after everything was closed again. Its message gives
     *     the reason in one line: for example, the directory is in use or belongs to another node, a file is damaged,
     *     the port is in use, or the state machine was used before
     */
    public Mono<RaftNode<C, Q, R>> start() {
        return UserCodeGuard.around(setup.onStartThread(settings.node(), Mono.defer(() -> {
            RaftTransport transport = required(setup.transport, "transport");
            LogStorage storage = SnapshotMembersGuard.around(required(setup.storage, "storage"), settings.node());
            MachineUse use = null;
            try {
                use = MachineUse.claim(machine);
                return start(transport, storage, use);
            } catch (RuntimeException | LinkageError unusable) {
                if (use != null) {
                    use.end();
                }
                return Mono.error(fatal(unusable));
            }
        })));
    }

    private Mono<RaftNode<C, Q, R>> start(RaftTransport transport, LogStorage storage, MachineUse use) {
        Scheduler ofTransport = transport.lane(settings.node());
        NodeSchedulers schedulers =
                setup.schedulers != null ? setup.schedulers : NodeSchedulers.of(settings.node(), ofTransport);
        RandomGenerator random =
                setup.random != null ? setup.random : new SplittableRandom(new SecureRandom().nextLong());
        NodeParts parts = new NodeParts(
                settings, transport, storage, schedulers.loop(), schedulers.io(), setup.time, random, setup.observer);
        Scheduler handlers =
                setup.time instanceof SystemNodeTime ? HandlerThreads.shared() : HandlerThreads.within(parts);
        ProcessHeap heap = setup.time instanceof SystemNodeTime ? ProcessHeap.real() : ProcessHeap.simulated();
        if (!(machine instanceof BlockingStateMachine)) {
            return start(
                    parts,
                    GroupContext.of(parts, MachineThreads.LOOP, setup.host, use, handlers, heap, setup.maxQueueTime),
                    new MachineFiles.Places(parts.loop(), parts.io(), setup.temporary),
                    schedulers.end());
        }
        MachineSchedulers own = setup.ofMachine != null ? setup.ofMachine.get() : MachineSchedulers.of(settings.node());
        MachineThreads threads = new BlockingThreads(parts.loop(), own.state(), own.queries(), parts.time());
        return start(
                parts,
                GroupContext.of(parts, threads, setup.host, use, handlers, heap, setup.maxQueueTime),
                new MachineFiles.Places(own.state(), own.files(), setup.temporary),
                own.end().then(schedulers.end()));
    }

    /** @param end ends the threads, after the node or its failed start */
    private Mono<RaftNode<C, Q, R>> start(
            NodeParts parts, GroupContext group, MachineFiles.Places places, Mono<Void> end) {
        return Mono.usingWhen(
                        Mono.just(parts),
                        given -> open(given, group, places),
                        started -> Mono.empty(),
                        (given, failure) -> abandon(given, group)
                                .doFirst(group.heap()::close)
                                .then(end),
                        given -> abandon(given, group)
                                .doFirst(group.heap()::close)
                                .then(end))
                .doOnNext(node -> node.terminated().onErrorComplete().then(end).subscribe())
                .onErrorMap(this::fatal);
    }

    private Mono<RaftNode<C, Q, R>> open(NodeParts parts, GroupContext group, MachineFiles.Places places) {
        group.heap().offerTo(machine);
        StorageIdentity identity = new StorageIdentity(
                settings.cluster(),
                settings.group(),
                settings.node(),
                settings.isJoining() ? Membership.NONE : new Membership(settings.members()),
                parts.random().nextLong(1, Long.MAX_VALUE),
                RaftLimits.MOST_ENTRY_BYTES);
        return warmUp(parts)
                .then(parts.onIo(() -> LogMemberships.complete(parts.storage().open(identity), parts.storage())))
                .doOnNext(locked -> DigestRecorder.prepare(group, GroupStorage.of(parts), machine))
                .delayUntil(locked -> SnapshotDigests.prepare(group, GroupStorage.of(parts)))
                .delayUntil(locked ->
                        group.files().open(parts, machine, setup.codec, places).then(clear(group.threads())))
                .flatMap(found -> ForcedRecovery.complete(group, GroupStorage.of(parts), found, machine, setup.options))
                .map(found -> machine.leaderExecution().isPresent() ? LogCompaction.behindSnapshot(found) : found)
                .flatMap(recovered -> parts.onIo(() -> StoredBinding.read(parts, recovered, setup.options))
                        .flatMap(binding -> start(parts, recovered, binding, group)));
    }

    private Mono<?> clear(MachineThreads threads) {
        if (!(machine instanceof BlockingStateMachine<C, Q, R> store) || machine instanceof FileStateMachine) {
            return Mono.empty();
        }
        return threads.change(() -> {
            try {
                store.clear();
                return 0;
            } catch (Throwable thrown) {
                throw new IllegalStateException("The state machine threw in clear(): " + thrown, thrown);
            }
        });
    }

    /** Catches Throwable: the state machine's codecs may throw an Error, which not all operators handle. */
    private Mono<RaftNode<C, Q, R>> start(
            NodeParts parts, Recovered recovered, ClusterBindingState binding, GroupContext group) {
        try {
            return new RunningNode<>(parts, recovered, binding, machine, group, setup.leaders).start();
        } catch (Throwable thrown) {
            return Mono.error(fatal(thrown));
        }
    }

    /** By default not on a scheduler of the caller, which may be simulated, or shared with other work. */
    private Mono<Void> warmUp(NodeParts parts) {
        return Objects.requireNonNullElse(setup.warmsUp, setup.schedulers == null)
                ? parts.runOnIo(() -> {})
                        .then(FailOverWarmUp.ONCE)
                        .thenEmpty(UserCodeGuard.from(Mono.defer(parts.transport()::warmUp)))
                        .doOnError(failure -> LOG.warn(
                                "The first fail-over may be slower, because the transport's warm-up failed", failure))
                        .onErrorComplete()
                : Mono.empty();
    }

    /** The directory stays locked until the state machine has returned, or the next start would share its store. */
    private static Mono<Void> abandon(NodeParts parts, GroupContext group) {
        return UserCodeGuard.from(Mono.defer(parts.transport()::stop))
                .onErrorComplete(LinkageError.class)
                .then(group.threads().idle())
                .then(group.files().close())
                .then(parts.runOnIo(parts.storage()::close))
                .doOnTerminate(group.use()::end);
    }

    private RaftException fatal(Throwable failure) {
        if (failure instanceof RaftException known) {
            return known;
        }
        String reason = failure instanceof LinkageError
                ? failure + ". A library is missing, or has another version than its user needs; this is reactor-core "
                        + Objects.toString(Mono.class.getPackage().getImplementationVersion(), "of an unknown version")
                : failure.getMessage();
        return new RaftException.Fatal(settings.node() + " cannot start: " + reason, failure);
    }

    /** What converts the snapshots of files of this node. */
    Optional<CheckpointCodec> codec() {
        return machine instanceof FileStateMachine<C, Q, R> files
                ? Optional.of(files.checkpointCodec())
                : Optional.ofNullable(setup.codec);
    }

    /** The same state machine and codec, as a replica with the options of its host. */
    RaftServer<C, Q, R> on(NodeSetup host, Consumer<StateMachine<?, ?, ?>> admission) {
        admission.accept(machine);
        return new RaftServer<>(machine, settings, host)
                .with(next -> next.codec = next.codec == null ? setup.codec : next.codec);
    }

    private RaftServer<C, Q, R> with(Consumer<NodeSetup> change) {
        NodeSetup next = setup.copy();
        change.accept(next);
        return new RaftServer<>(machine, settings, next);
    }

    private static <T> T required(@Nullable T option, String name) {
        if (option == null) {
            throw new IllegalStateException("A node needs a " + name + ": call " + name + "(…) before start()");
        }
        return option;
    }
}
