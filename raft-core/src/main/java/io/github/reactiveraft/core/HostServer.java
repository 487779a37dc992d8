package io.github.reactiveraft.core;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.HostTransport;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.host.internal.AdoptedFiles;
import io.github.reactiveraft.core.host.internal.CatalogGuard;
import io.github.reactiveraft.core.host.internal.CatalogTransport;
import io.github.reactiveraft.core.host.internal.HostDirectory;
import io.github.reactiveraft.core.host.internal.HostParts;
import io.github.reactiveraft.core.host.internal.HostRuntime;
import io.github.reactiveraft.core.host.internal.HostThreads;
import io.github.reactiveraft.core.host.internal.StoredNode;
import io.github.reactiveraft.core.host.internal.catalog.AdoptedGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogMachine;
import io.github.reactiveraft.core.host.internal.replica.HostLevels;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.host.internal.replica.SerialScheduler;
import io.github.reactiveraft.core.host.internal.replica.TurnQueue;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.QueueTime;
import io.github.reactiveraft.core.storage.HostStorage;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Configures and starts a host, which runs the replicas of many groups; see {@code docs/develop/hosts.md}. Immutable:
 * every method returns a new configuration. Nothing happens until {@link #start} is subscribed to.
 *
 * <pre>{@code
 * HostServer.of(settings)
 *         .kind("counter", group -> new CounterStateMachine())
 *         .transport(transport)
 *         .directory(directory)
 *         .start()
 * }</pre>
 */
public final class HostServer {
    private static final int MAX_THREADS = 1_024;
    private static final long MIN_MEMORY_BYTES = 1 << 20;

    private final RaftSettings settings;
    private final HostSetup setup;

    private HostServer(RaftSettings settings, HostSetup setup) {
        this.settings = settings;
        this.setup = setup;
    }

    /**
     * Begins the configuration of a host.
     *
     * @param settings its members are the initial hosts, all of which must run for the bootstrap; a later host is set
     *     to join. Timing, limits and policies apply to each group, the background rate to the host as a whole. A host
     *     always forwards, and re-adds empty members
     */
    public static HostServer of(RaftSettings settings) {
        return new HostServer(settings, new HostSetup());
    }

    /** The name of the cluster that the directory of a host or a node belongs to; empty if it is new. Blocks. */
    public static Optional<String> clusterOf(Path directory) {
        try {
            return AdoptedFiles.identityIn(directory)
                    .map(identity -> identity.owner().cluster());
        } catch (IOException unreadable) {
            throw StorageErrors.unreadable(directory.toString(), unreadable);
        }
    }

    /**
     * Lets the host run groups of this kind. At least one is required.
     *
     * @param machines creates a new state machine for each start of a replica, on a thread that may block. A replica
     *     does not start with one that is in use or was used, see {@link RaftServer#of}
     * @throws IllegalArgumentException if the name is not valid, or is used already
     */
    public HostServer kind(String name, Function<GroupId, ? extends StateMachine<?, ?, ?>> machines) {
        if (setup.kinds.containsKey(GroupSpec.requireName("kind", name))) {
            throw new IllegalArgumentException("The kind " + name + " is defined twice");
        }
        return with(next -> next.kinds.put(name, machines));
    }

    /** Connects the host to the others and to clients. Required. */
    public HostServer transport(HostTransport transport) {
        return with(next -> next.transport = transport);
    }

    /**
     * Stores all groups in this directory, which is created if it is missing. Required. Each host needs its own.
     *
     * <p>The directory of a single node becomes the first group, with the name of the kind that can read its data, once
     * all its members run as hosts. See {@code docs/operate/growth.md}.
     */
    public HostServer directory(Path directory) {
        return with(next -> {
            next.directory = directory;
            next.storage = null;
        });
    }

    /** Replaces the {@link #directory}, as in tests. */
    public HostServer storage(HostStorage storage) {
        return with(next -> {
            next.directory = null;
            next.storage = storage;
        });
    }

    /** Keeps the states of the groups elsewhere than on the heap. The setting {@code store} uses this. */
    public HostServer store(ReplicaStore store) {
        return with(next -> next.store = store);
    }

    /** Gives this group to the clients that name none, in place of {@code main}. Set the same on all hosts. */
    public HostServer mainGroup(String name) {
        return with(next -> next.mainGroup = GroupSpec.requireName("group", name));
    }

    /** Hosts of one zone may fail together, so the replicas of a group are spread over as many zones as possible. */
    public HostServer zone(String name) {
        return with(next -> next.zone = GroupSpec.requireName("zone", name));
    }

    /**
     * The sizes of the pools that all groups share, 1 to 1,024. A group takes at most one thread of each at a time.
     *
     * @param loops for Raft and for ordinary state machines; default: one for each processor, and at least 2
     * @param blocking for file work, and in each of the three pools of state machines that block; default 8
     */
    public HostServer threads(int loops, int blocking) {
        if (Math.min(loops, blocking) < 1 || Math.max(loops, blocking) > MAX_THREADS) {
            throw new IllegalArgumentException(
                    "threads takes 1 to " + MAX_THREADS + " for each pool, but is " + loops + " and " + blocking);
        }
        return with(next -> {
            next.loopCount = loops;
            next.blockingCount = blocking;
        });
    }

    /**
     * The heap that all groups share for waiting requests, the ends of their logs, and the changes that watchers may
     * need: 1 MiB or more, by default a quarter of the heap. The states themselves are not part of it: services and
     * recipes keep to the memory budget of the process, which {@code docs/operate/checklist.md} describes.
     */
    public HostServer memory(long bytes) {
        if (bytes < MIN_MEMORY_BYTES) {
            throw new IllegalArgumentException(
                    "memory takes " + MIN_MEMORY_BYTES + " (1 MiB) or more, but is " + bytes);
        }
        return with(next -> next.memoryBytes = bytes);
    }

    /**
     * Holds back the features above a level in every group on this host; see {@link RaftServer#maxFeatureLevel}.
     *
     * @throws IllegalArgumentException if the level is below 1, because groups need their ids
     */
    public HostServer maxFeatureLevel(int level) {
        if (level < LibraryFeature.CLUSTER_ID.level()) {
            throw new IllegalArgumentException("A host needs feature level 1 or more, but it is " + level);
        }
        return with(next -> next.node.options = next.node.options.withMaxFeatureLevel(level));
    }

    /**
     * Sets the length of a host's first probation, for all groups; see {@link RaftServer#probation}.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public HostServer probation(Duration first) {
        return with(next -> next.node.leaders = next.node.leaders.withFirstProbation(first));
    }

    /** Sets whether a slow host hands over the groups that it leads; see {@link RaftServer#handOverWhenSlow}. */
    public HostServer handOverWhenSlow(boolean isOn) {
        return with(next -> next.node.leaders = next.node.leaders.withHandOverWhenSlow(isOn));
    }

    /**
     * Lets each group refuse new commands while its oldest one has waited longer; see {@link RaftServer#maxQueueTime}.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public HostServer maxQueueTime(Duration limit) {
        return with(next -> next.node.maxQueueTime = QueueTime.checked(limit));
    }

    /** See {@link RaftServer#checkpointCodec}. */
    public HostServer checkpointCodec(CheckpointCodec codec) {
        return with(next -> next.node.codec = codec);
    }

    /** See {@link RaftServer#warmUp}. */
    public HostServer warmUp(boolean isOn) {
        return with(next -> next.node.warmsUp = isOn);
    }

    /** Runs all groups on these two schedulers, as a simulation does; see {@link RaftServer#schedulers}. */
    public HostServer schedulers(Scheduler loop, Scheduler io) {
        return with(next -> next.node.schedulers = NodeSchedulers.lent(loop, io));
    }

    /** Replaces the machine's clocks. */
    public HostServer time(NodeTime time) {
        return with(next -> next.node.time = time);
    }

    /** Replaces the source of randomness; it is used by one thread at a time. */
    public HostServer random(RandomGenerator random) {
        return with(next -> next.node.random = random);
    }

    /** Reports the steps of the catalog, and those of each start of a replica, to a test kit. */
    public HostServer observe(StepObserver catalog, Function<GroupId, StepObserver> replicas) {
        return with(next -> {
            next.node.observer = catalog;
            next.observers = replicas;
        });
    }

    /**
     * Starts the host, and emits it once it listens. Its replicas start afterwards; see {@link RaftHost#health}.
     *
     * @return the running host; or {@link RaftException.Fatal}, as {@link RaftServer#start}
     */
    public Mono<RaftHost> start() {
        return UserCodeGuard.around(setup.node.onStartThread(settings.node(), Mono.defer(() -> {
            HostTransport shared = setup.transport;
            Path directory = setup.directory;
            if (shared == null || (directory == null && setup.storage == null) || setup.kinds.isEmpty()) {
                throw new IllegalStateException("A host needs kind(…), transport(…) and directory(…) before start()");
            }
            return (directory == null ? Mono.<StoredNode>empty() : nodeIn(directory))
                    .singleOptional()
                    .flatMap(adopted -> start(shared, adopted.orElse(null)));
        })));
    }

    private Mono<StoredNode> nodeIn(Path directory) {
        return StoredNode.in(
                        directory,
                        settings,
                        setup.kinds,
                        machine -> setup.store
                                .server(machine, settings)
                                .codec()
                                .or(() -> Optional.ofNullable(setup.node.codec)))
                .onErrorMap(
                        HostServer::isRefusal,
                        refused -> new RaftException.Fatal(
                                settings.node() + " cannot start: " + refused.getMessage(), refused));
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof IOException
                || failure instanceof UncheckedIOException
                || failure instanceof StorageException
                || failure instanceof IllegalStateException
                || failure instanceof IllegalArgumentException;
    }

    private Mono<RaftHost> start(HostTransport shared, @Nullable StoredNode adopted) {
        NodeSchedulers lent = setup.node.schedulers;
        HostThreads threads = lent == null
                ? HostThreads.own(settings.node(), setup.loopCount, setup.blockingCount)
                : HostThreads.lent(lent.loop(), lent.io(), setup.node.time, setup.blockingCount);
        Path directory = setup.directory;
        HostStorage storage = directory == null
                ? Objects.requireNonNull(setup.storage)
                : new HostDirectory(directory, adopted != null, threads.background(), threads.records());
        SplittableRandom seeds =
                new SplittableRandom(Objects.requireNonNullElseGet(setup.node.random, SecureRandom::new)
                        .nextLong());
        TurnQueue turns = new TurnQueue(threads.loops(), lent == null ? setup.loopCount : 1, setup.node.time);
        HostJournal journal = storage instanceof JournalStorage files
                ? new HostJournal(
                        files,
                        serial(threads.journal(), threads)::schedule,
                        turns,
                        threads::inASecond,
                        setup.node.time,
                        seeds.split())
                : null;
        HostParts parts = new HostParts(
                settings,
                setup.zone,
                new TreeSet<>(setup.kinds.keySet()),
                shared,
                storage,
                threads.loops(),
                turns,
                journal,
                threads.io(),
                setup.node.time,
                setup.memoryBytes,
                new HostLevels(setup.node.options.maxFeatureLevel()),
                adopted,
                setup.observers,
                (replica, own) -> startReplica(replica, own, storage, journal, threads, seeds.split()));
        CatalogTransport transport = new CatalogTransport(shared, adopted, setup.mainGroup);
        CatalogMachine machine = new CatalogMachine(transport::placement);
        AtomicBoolean isStarted = new AtomicBoolean();
        NodeSetup ofCatalog = setup.node.copy();
        ofCatalog.host = new CatalogGuard(machine, parts, transport);
        return new RaftServer<>(machine, parts.catalogSettings(), ofCatalog)
                .transport(transport)
                .storage(storage.catalogLog())
                .strictBootstrap()
                .start()
                .doOnNext(node -> isStarted.set(true))
                .doFinally(end -> {
                    if (!isStarted.get()) {
                        threads.end().run();
                    }
                })
                .flatMap(node -> HostRuntime.start(
                        parts, (RunningNode<String, String, String>) node, machine, transport, threads.end()));
    }

    private Mono<RunningNode<?, ?, ?>> startReplica(
            HostedReplica replica,
            RaftSettings own,
            HostStorage storage,
            @Nullable HostJournal journal,
            HostThreads threads,
            RandomGenerator random) {
        Function<GroupId, ? extends StateMachine<?, ?, ?>> machines = setup.kinds.get(replica.kind());
        if (machines == null) {
            return Mono.error(new IllegalStateException(
                    "this host does not know the kind " + replica.kind() + ": start it with that kind again"));
        }
        SerialScheduler io = serial(threads.io(), threads);
        Supplier<LogStorage> log = () -> journal != null && storage instanceof JournalStorage files
                ? files.log(
                        replica.group(), new JournalAccess(journal, io::schedule, io::runIfIdle, replica::wantsJournal))
                : storage.log(replica.group());
        NodeSetup hosted = setup.node.copy();
        hosted.host = replica;
        hosted.ofMachine = () -> new MachineSchedulers(
                serial(threads.state(), threads),
                serial(threads.queries(), threads),
                serial(threads.files(), threads),
                Mono.empty());
        return new IoLane(threads.starts())
                .<RaftServer<?, ?, ?>>call(() -> setup.store.server(
                        Objects.requireNonNull(machines.apply(replica.group()), "The kind's function returned null"),
                        own))
                .flatMap(server -> server.on(hosted, replica::admit)
                        .transport(replica.transport())
                        .storage(log.get())
                        .schedulers(replica.loop(), io)
                        .warmUp(false)
                        .random(random)
                        .observe(replica.observer())
                        .start())
                .map(node -> (RunningNode<?, ?, ?>) node);
    }

    private SerialScheduler serial(Scheduler pool, HostThreads threads) {
        return SerialScheduler.blocking(pool, threads.loops(), setup.node.time);
    }

    private HostServer with(Consumer<HostSetup> change) {
        HostSetup next = setup.copy();
        change.accept(next);
        return new HostServer(settings, next);
    }

    /** The options of a {@link HostServer}, which changes only a copy that it has not published yet. */
    private static final class HostSetup {
        /** Those that a host has in common with a single node. */
        NodeSetup node = new NodeSetup();

        SortedMap<String, Function<GroupId, ? extends StateMachine<?, ?, ?>>> kinds = new TreeMap<>();

        @Nullable
        HostTransport transport;

        @Nullable
        Path directory;

        @Nullable
        HostStorage storage;

        Function<GroupId, StepObserver> observers = group -> StepObserver.NONE;
        ReplicaStore store = RaftServer::of;
        String zone = "";
        String mainGroup = AdoptedGroup.FORMER_NAME;
        int loopCount = Math.max(2, Runtime.getRuntime().availableProcessors());
        int blockingCount = 8;
        long memoryBytes = Runtime.getRuntime().maxMemory() / 4;

        HostSetup copy() {
            HostSetup copy = new HostSetup();
            copy.node = node.copy();
            copy.kinds = new TreeMap<>(kinds);
            copy.transport = transport;
            copy.directory = directory;
            copy.storage = storage;
            copy.observers = observers;
            copy.store = store;
            copy.zone = zone;
            copy.mainGroup = mainGroup;
            copy.loopCount = loopCount;
            copy.blockingCount = blockingCount;
            copy.memoryBytes = memoryBytes;
            return copy;
        }
    }
}
