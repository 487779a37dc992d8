package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.test.replicas.TemporaryStores;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The machine of one member of a {@link SimCluster}. */
final class SimNode<C, Q, R> extends SimMachine {

    private final SimCluster<C, Q, R> cluster;
    private final SimGroup group;
    private final MemberDisk disk;
    private final TemporaryStores directories;
    /** Those that the node has not decided on, in the order they were offered. */
    private final Deque<SimSubmission<R>> offered = new ArrayDeque<>();
    /** Those that have no end yet. */
    private final Set<SimSubmission<R>> open = new LinkedHashSet<>();

    private RaftSettings settings;
    private Supplier<StateMachine<C, Q, R>> machines;
    private @Nullable RaftNode<C, Q, R> running;

    /** The latest state machine with files, which may be closed. */
    private @Nullable ObservedFileMachine<C, Q, R> store;

    SimNode(
            SimCluster<C, Q, R> cluster,
            SimGroup group,
            RaftSettings settings,
            Supplier<StateMachine<C, Q, R>> machines) {
        super(cluster.network(), settings.node());
        this.cluster = cluster;
        this.group = group;
        this.settings = settings;
        this.machines = machines;
        this.disk =
                cluster.spec.media().of(cluster.simulation(), settings.node().value());
        this.directories = new TemporaryStores(cluster.spec.temporaryDirectory());
        if (disk instanceof SimDisk simulated) {
            simulated.onWrite(this::onWritten);
        }
    }

    @Nullable
    RaftNode<C, Q, R> running() {
        return running;
    }

    @Override
    void runIn(SimProcess fresh) {
        RaftServer<C, Q, R> server = server();
        Duration probation = cluster.spec.leaders().probation();
        fresh.schedule(probation == null ? server : server.probation(probation))
                .transport(cluster.network().transport(fresh, id()))
                .storage(group.storage(id(), disk.storage(), fresh::beforeWrite))
                .time(fresh.time())
                .maxQueueTime(cluster.spec.maxQueueTime())
                .maxFeatureLevel(cluster.spec.maxFeatureLevel())
                .handOverWhenSlow(cluster.spec.leaders().handsOverWhenSlow())
                .random(random(fresh))
                .observe(new Observer(group.observer(id(), fresh.time())))
                .start()
                .subscribe(node -> onStarted(fresh, node), cause -> onFailed(fresh, cause));
    }

    private RaftServer<C, Q, R> server() {
        StateMachine<C, Q, R> observed = group.machine(id(), code(), machines, cluster.simulation()::fail);
        if (observed instanceof ObservedFileMachine<C, Q, R> withFiles) {
            store = withFiles;
        }
        RaftServer<C, Q, R> server = RaftServer.of(observed, settings);
        // The codec is for a member that has moved back to the heap.
        return store == null
                ? server
                : server.checkpointCodec(store.checkpointCodec()).temporaryDirectory(directories.newDirectory());
    }

    private RandomGenerator random(SimProcess of) {
        RandomGenerator random = of.random("node");
        int number = settings.members().headSet(id()).size() + 1;
        return cluster.spec.hasElectionOrder() ? new MemberOrderedRandom(random, number) : random;
    }

    private void onStarted(SimProcess of, RaftNode<C, Q, R> node) {
        running = node;
        node.terminated().subscribe(none -> {}, cause -> onFailed(of, cause));
    }

    private void onFailed(SimProcess of, Throwable cause) {
        if (of.isAlive()) {
            boolean isStart = running == null;
            running = null;
            onStopped(isStart, cause);
            cluster.failures().onFailure(id(), isStart, cause);
        }
    }

    /** Changes the settings for the next start. */
    void use(RaftSettings newSettings) {
        settings = newSettings;
    }

    /** Changes the state machine for the next start. */
    void install(Supplier<StateMachine<C, Q, R>> release) {
        machines = release;
    }

    SimDisk simulatedDisk() {
        if (disk instanceof SimDisk simulated) {
            return simulated;
        }
        throw new IllegalStateException("The members of this cluster keep their logs in memory");
    }

    @Override
    public void fillDisks(boolean enabled) {
        simulatedDisk().disk().full(enabled);
    }

    @Override
    List<MemberDisk> disks() {
        return List.of(disk);
    }

    @Override
    void onKilled() {
        group.onEnded(id());
        running = null;
    }

    @Override
    void onDown() {
        closeStore();
        offered.clear();
        open.forEach(SimSubmission::onCrash);
        open.clear();
    }

    /** Closes the store of a state machine with files, and deletes its directory. */
    void closeStore() {
        try (directories) {
            if (store != null) {
                store.release();
            }
        }
    }

    SimSubmission<R> submit(C command) {
        RaftNode<C, Q, R> node = running;
        StateMachine<C, Q, R> machine = machines.get();
        SimSubmission<R> submission =
                new SimSubmission<>(Bytes.of(machine.commandCodec().encode(command)));
        if (node == null) {
            submission.onError(new RaftException.Unavailable(id() + " is not running"));
            return submission;
        }
        offered.add(submission);
        open.add(submission);
        node.submit(command).doFinally(end -> open.remove(submission)).subscribe(submission::onResult, cause -> {
            offered.remove(submission);
            submission.onError(cause);
        });
        return submission;
    }

    /** Proposals are told apart by what they carry: of equal ones, the one that was offered first is meant. */
    private void onAccepted(Effect.Accepted accepted) {
        long index = accepted.firstIndex();
        for (var proposal : accepted.proposals()) {
            for (SimSubmission<R> submission : offered) {
                if (proposal.type() == EntryType.COMMAND && submission.payload().equals(proposal.payload())) {
                    offered.remove(submission);
                    submission.onAccepted(accepted.term(), index, group.checks().applicationIndex(id(), index));
                    break;
                }
            }
            index++;
        }
    }

    /** Its name and its state, for people. */
    @Override
    public String toString() {
        if (failure().isPresent()) {
            return id() + " stopped by itself: " + failure().get();
        }
        String status = running == null ? "is starting" : running.status().toString();
        return id()
                + process()
                        .map(up -> (up.isPaused() ? " is paused, " : " ") + status)
                        .orElse(" is down");
    }

    private final class Observer implements StepObserver {
        private final StepObserver checked;

        Observer(StepObserver checked) {
            this.checked = checked;
        }

        @Override
        public void onStep(Event event, List<Effect> effects, RaftView view) {
            checked.onStep(event, effects, view);
            for (Effect effect : effects) {
                if (effect instanceof Effect.Accepted accepted) {
                    onAccepted(accepted);
                }
            }
        }

        @Override
        public void onRestored(SnapshotMeta snapshot) {
            checked.onRestored(snapshot);
        }
    }
}
