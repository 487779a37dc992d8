package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.HostTransport;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport.Fault;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupHost;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.OneWayPeers;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import io.github.reactiveraft.core.runtime.internal.group.SpeedMeter;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.node.GroupControl;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * One start of a replica, and what it shares with the others. Used on the host's loop, except as a {@link GroupHost}.
 */
public final class HostedReplica implements LocalReplica, GroupHost {
    private static final String STUCK =
            "its tasks do not run, because a state machine blocks or the host is overloaded: look at the threads raft-groups in a thread dump";
    private static final String DAMAGED =
            "its log has lost entries by damage: keep all hosts running, and if none leads, see 'Damaged data' in docs/operate/troubleshooting.md";
    private static final String BLOCKED =
            "its state machine is blocked or far behind: look at the threads raft-state in a thread dump, and transfer the leadership if it leads";

    /** Background work counts for so many heartbeat intervals, because it pauses between its chunks. */
    private static final int BACKGROUND_TICKS = 10;

    private final GroupId group;
    private final String kind;
    private final SerialScheduler loop;
    private final ReplicaPause pause;
    private final IdleTracker idle;
    private final GroupTransport transport;
    private final HostBudgets budgets;
    private final Shared shared;
    private final HostLevels levels;
    private final HeapAccount heap;
    private final ImportLoad imported;
    private final CopyMeter copies;
    private final AtomicInteger backgroundTicks = new AtomicInteger();

    private volatile boolean isApplying;
    private volatile long appliedAt;
    private long seenApplied;
    private long keptBytes;
    private int watchBytes = Integer.MAX_VALUE;
    private long arrivingBytes;
    private boolean isNeeded;
    private boolean reportsOwnSize;
    private volatile String moveRefusal = "";
    private volatile @Nullable LeaderExecution execution;

    /**
     * What the host knows of the other hosts, for all its groups.
     *
     * @param erasures see {@link GroupHost#completeErasure}
     */
    public record Shared(
            OneWayPeers oneWay,
            SpeedMeter speed,
            Succession succession,
            BiFunction<HostedReplica, Erasure, Mono<Erasure>> erasures) {}

    public HostedReplica(
            CatalogGroup entry,
            SerialScheduler loop,
            HostTransport host,
            HostBudgets budgets,
            Shared shared,
            HostLevels levels,
            RaftTiming timing,
            StepObserver observer) {
        this.group = entry.id();
        this.kind = entry.spec().kind();
        this.loop = loop;
        this.appliedAt = loop.nanos() - timing.diskStall().toNanos();
        this.copies = new CopyMeter(loop::nanos, timing.diskStall().multipliedBy(3));
        this.budgets = budgets;
        this.shared = shared;
        this.levels = levels;
        this.heap = budgets.newAccount();
        this.imported = new ImportLoad(heap, entry.isImporting());
        this.pause = new ReplicaPause(loop, observer);
        this.idle = new IdleTracker(group.number(), loop, pause, timing);
        this.transport = new GroupTransport(host, group, loop);
    }

    public void started(RunningNode<?, ?, ?> running) {
        pause.started(running);
        reportsOwnSize = heap.isUsed();
    }

    @Override
    public GroupId group() {
        return group;
    }

    @Override
    public String kind() {
        return kind;
    }

    @Override
    public RunningNode<?, ?, ?> node() {
        return pause.node();
    }

    public GroupControl control() {
        return node().control();
    }

    public RaftView view() {
        return control().loop().view();
    }

    public Scheduler loop() {
        return loop;
    }

    /** Has to see every step of the node. */
    public StepObserver observer() {
        return pause;
    }

    public IdleTracker idle() {
        return idle;
    }

    public GroupTransport transport() {
        return transport;
    }

    /** The id of the log that it has; from any thread. */
    public Optional<ClusterId> clusterId() {
        return node().clusterIdentity().map(ClusterIdentity::id);
    }

    /** Why this leader cannot take its group to the target, or empty; from any thread. */
    public void moveRefused(String reason) {
        moveRefusal = reason;
    }

    /** Before the start: the replica is new on this host, and its group has a state of this size. */
    public void arrivesWith(long bytes, boolean replacesAnother) {
        arrivingBytes = bytes;
        isNeeded = replacesAnother;
    }

    /** During the start. Throws if the state has no room here, so that the planner chooses another host. */
    public void admit(StateMachine<?, ?, ?> machine) {
        execution = machine.leaderExecution().orElse(null);
        if (arrivingBytes > 0 && !(machine instanceof FileStateMachine) && !heap.tryExpect(arrivingBytes, isNeeded)) {
            throw new IllegalStateException(
                    "its state does not fit into the memory budget of this host: add hosts, " + HeapAccount.REMEDY);
        }
    }

    public HeapAccount heap() {
        return heap;
    }

    @Override
    public HeapAccount heapAccount(ProcessHeap ofProcess) {
        return heap;
    }

    public ImportLoad imported() {
        return imported;
    }

    @Override
    public Flux<ByteBuffer> admitState(Flux<ByteBuffer> chunks, long byteCount) {
        return imported.admit(copies.loading(chunks, byteCount), byteCount);
    }

    @Override
    public void onForcedRecovery() {
        imported.accept();
    }

    public HostReport.Replica report() {
        RaftStatus status = node().status();
        Optional<Fault> obstacle = obstacle(status);
        boolean isReady =
                obstacle.isEmpty() && (idle.isIdle() || control().diagnosis().isReady());
        HostReport.State unready =
                isReady || view().binding().isBound() ? HostReport.State.RUNNING : HostReport.State.EMPTY;
        // A pending import reports no leader, because the planner would then place the group.
        boolean leads = status.role() == Role.LEADER && !imported.isPending();
        return new HostReport.Replica(
                leads ? status.term() : 0,
                isReady ? HostReport.State.READY : unready,
                // A disabled handler leaves the replica ready, as on a single node: the other handlers still run.
                obstacle.or(() -> Optional.ofNullable(execution)
                                .flatMap(LeaderExecution::restartReason)
                                .flatMap(reason -> Fault.of(ProblemCode.HANDLER_DISABLED, reason)))
                        .or(() -> Fault.of(ProblemCode.MOVE_REFUSED, leads ? moveRefusal : "")));
    }

    /**
     * Whether the state machine's tasks wait too long. Loading a large state does not count, because the planner would
     * give up a new replica for that.
     */
    private boolean isMachineBehind() {
        GroupContext context = control().context();
        return context.threads().delay().compareTo(context.timing().diskStall()) > 0 && !copies.hasLoadedLately();
    }

    private Optional<Fault> obstacle(RaftStatus status) {
        if (idle.isStuck()) {
            return Fault.of(ProblemCode.PROCESS_STALLED, STUCK);
        }
        if (!status.storage().isWritable()) {
            return Optional.of(Fault.ofDisk("", status.storage()));
        }
        if (status.storage() == StorageHealth.DAMAGED && status.leader().isEmpty()) {
            return Fault.of(ProblemCode.LOG_DAMAGED, DAMAGED);
        }
        if (status.leader().filter(shared.oneWay()::cannotCall).isPresent()) {
            return Fault.of(
                    ProblemCode.ONE_WAY,
                    "it cannot connect to its leader " + status.leader().orElseThrow()
                            + ": check the firewall and that host's address");
        }
        return isMachineBehind() ? Fault.of(ProblemCode.OVERLOADED, BLOCKED) : Optional.empty();
    }

    /**
     * Whether a majority of its voters is known to run. One that joins has no voters yet, and nothing to do by itself.
     */
    boolean hasMajority(ClusterView cluster) {
        RaftView own = view();
        return new Quorum(own.membership()).isReached(voter -> voter.equals(own.self()) || cluster.runs(voter, group));
    }

    boolean sampleBackgroundWork() {
        return backgroundTicks.get() > 0 && backgroundTicks.getAndDecrement() > 0;
    }

    boolean sampleApplying() {
        long applied = idle.isIdle() ? seenApplied : node().status().lastApplied();
        isApplying = applied != seenApplied;
        seenApplied = applied;
        appliedAt = isApplying ? loop.nanos() : appliedAt;
        if (isApplying || keptBytes > watchBytes) {
            keptBytes = control().watches().keptBytes();
        }
        return isApplying;
    }

    /** Whether it has applied entries, and so stored them, after a stall that is known now began; from any thread. */
    public boolean hasWrittenLately() {
        return loop.nanos() - appliedAt
                < control().context().timing().diskStall().toNanos();
    }

    /** Of the changes that watchers may need, as of the last sample. */
    long keptBytes() {
        return keptBytes;
    }

    /** The changes of the last command stay whatever their size, until the host is short of memory. */
    void dropExcessChanges() {
        if (keptBytes > watchBytes && !isApplying && heap.isUsed()) {
            control().loop().execute(control().watches()::dropExcess);
        }
    }

    /** Keeps the account for a {@link LeaderExecution} that does not draw on the budget itself. */
    HeapAccount sampleHeap() {
        LeaderExecution own = execution;
        if (own != null && !reportsOwnSize) {
            heap.resize(own.heapBytes());
            own.limitHeap(own.heapBytes() + Math.max(0, heap.room()));
        }
        return heap;
    }

    void limitChanges(int bytes) {
        if (bytes != watchBytes) {
            watchBytes = bytes;
            control().loop().execute(() -> control().watches().limit(bytes));
        }
    }

    @Override
    public OptionalLong groupNumber() {
        return OptionalLong.of(group.number());
    }

    @Override
    public GroupContext pausable(GroupContext context) {
        return context.with(pause.timers(), pause.timers());
    }

    @Override
    public NodeTime contactClock(NodeTime time) {
        return pause.contactClock();
    }

    @Override
    public int timerSlowdown() {
        return idle.possibleSlowdown();
    }

    @Override
    public Duration silence(NodeId follower) {
        return idle.silence(follower);
    }

    @Override
    public OneWayPeers oneWayPeers() {
        return shared.oneWay();
    }

    @Override
    public SpeedMeter speed(NodeTime time) {
        return shared.speed();
    }

    @Override
    public Succession succession(NodeTime time, LeaderPolicy policy) {
        return shared.succession();
    }

    @Override
    public int bufferBytes() {
        return budgets.bufferBytes();
    }

    @Override
    public int backgroundShares() {
        backgroundTicks.set(BACKGROUND_TICKS);
        return Math.max(1, budgets.backgroundCount());
    }

    @Override
    public boolean hasOtherBusyGroup() {
        return budgets.applyingCount() > (isApplying ? 1 : 0);
    }

    @Override
    public <T> Mono<T> admitFetch(Mono<T> fetch) {
        return budgets.admitFetch(copies.receiving(fetch), loop);
    }

    @Override
    public void onFetched(long doneBytes, long totalBytes) {
        copies.onReceived(doneBytes, totalBytes);
    }

    @Override
    public Map<String, Long> figures() {
        return copies.figures();
    }

    @Override
    public Mono<Erasure> completeErasure(Erasure ofGroup) {
        return shared.erasures().apply(this, ofGroup);
    }

    @Override
    public int allowedLevel() {
        return levels.allowed();
    }

    /** Whether the next write should go through the host's journal; from any thread. */
    public boolean wantsJournal() {
        return levels.allowsJournal() && hasOtherBusyGroup();
    }
}
