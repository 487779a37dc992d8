package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.test.chaos.serving.SlownessEvidence;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import reactor.core.scheduler.Scheduler;

/**
 * The machines of a cluster: takes them down in ways that leave something to recover from, starts them again, and
 * decides beforehand whose data may be spoiled beyond repair (the fault atlas): never that of so many that the rest has
 * no majority. Damage, which the others can repair, may be allowed on all.
 */
final class Machines {

    private final SimCluster<?, ?, ?> cluster;
    private final int initialMemberCount;
    private final Recognition recognition;
    private final LateMembers lateMembers;
    private final RandomGenerator random;
    private final MachineDisks disks;
    private final Scheduler world;
    private final Findings findings;
    /** Those whose data may be spoiled beyond repair. */
    private final SortedSet<Integer> victims = new TreeSet<>();
    /** Those whose data was. */
    private final SortedSet<Integer> lost = new TreeSet<>();
    /** Those that are not wanted yet. */
    private final SortedSet<Integer> resting = new TreeSet<>();
    /** Those that were asked to stop, and have not yet. */
    private final SortedSet<Integer> leaving = new TreeSet<>();
    /** Those that are not where they were at first. */
    private final SortedSet<Integer> moved = new TreeSet<>();
    /** Those that had evidence of their own slowness when the faults ended. */
    private final Set<Integer> slowUntilHealed = new TreeSet<>();

    private boolean isDamageOnAll;

    Machines(ChaosPlan plan, SimCluster<?, ?, ?> cluster) {
        this.cluster = cluster;
        this.initialMemberCount = plan.nodeCount();
        this.recognition = new Recognition(cluster, this, plan);
        this.lateMembers = new LateMembers(cluster, recognition, initialMemberCount);
        this.random = cluster.simulation().random("members");
        this.disks = new MachineDisks(cluster, this, random);
        this.world = cluster.simulation().scheduler();
        this.findings = new Findings(cluster.simulation());
        int victimCount = (initialMemberCount - 1) / 2;
        while (victims.size() < victimCount) {
            victims.add(random.nextInt(initialMemberCount));
        }
        if (isChanging()) {
            victims.add(cluster.size() - 1);
        }
        cluster.onNodeFailure(disks::onFailure);
        for (int node = 0; node < cluster.size(); node++) {
            NodeId id = cluster.id(node);
            cluster.disk(node).onFull(() -> cluster.faults().onFault(Fault.DISK_FULL, id));
        }
    }

    /** For whatever happens to the machines from outside. */
    Scheduler world() {
        return world;
    }

    /** What the run of these machines has found. */
    Findings findings() {
        return findings;
    }

    /** Who recognises whom. */
    Recognition recognition() {
        return recognition;
    }

    LateMembers lateMembers() {
        return lateMembers;
    }

    MachineDisks disks() {
        return disks;
    }

    int size() {
        return cluster.size();
    }

    NodeId id(int node) {
        return cluster.id(node);
    }

    boolean isUp(int node) {
        return cluster.isUp(node);
    }

    Optional<? extends RaftNode<?, ?, ?>> node(int node) {
        return cluster.node(node);
    }

    /** Those whose data was not lost: they have to come back. */
    List<Integer> trusted() {
        return IntStream.range(0, size())
                .filter(node -> !lost.contains(node))
                .boxed()
                .toList();
    }

    /** Whether members come and go. */
    boolean isChanging() {
        return cluster.size() > initialMemberCount;
    }

    /** Those that have to have the same state in the end. */
    List<Integer> members() {
        Membership membership = cluster.checks().membership();
        return trusted().stream().filter(node -> membership.hasMember(id(node))).toList();
    }

    /** Whether a member's data may ever be spoiled beyond repair. */
    boolean mayBeSpoiled(int node) {
        return victims.contains(node);
    }

    boolean hasMoved(int node) {
        return moved.contains(node);
    }

    /** Whether a member's data may be spoiled beyond repair, and is not yet. */
    boolean isVictim(int node) {
        return victims.contains(node) && !lost.contains(node);
    }

    /** Lets damage hit the logs and snapshots of all members. Only the victims still lose whole disks. */
    void allowDamageOnAll() {
        isDamageOnAll = true;
    }

    boolean mayBeDamaged(int node) {
        return isDamageOnAll ? !isLost(node) : isVictim(node);
    }

    /** The known limit that explains why too few voters can take part in an election now, if there is one. */
    Optional<KnownLimit> lackOfMajority() {
        if (isDamageOnAll && lateMembers.isMajoritySpoiled()) {
            return Optional.of(KnownLimit.MAJORITY_DAMAGED);
        }
        return Optional.of(KnownLimit.LATE_MEMBER_CANNOT_VOTE).filter(limit -> lateMembers.leaveNoMajority());
    }

    /** Takes a member down and starts it again some time later; answers whether it was up. */
    boolean crash(int node, boolean isPowerCut) {
        if (!isUp(node)) {
            return false;
        }
        kill(node, isPowerCut);
        bootLater(node);
        return true;
    }

    /** Asks a member to stop by itself, and starts it again some time after it has; answers whether it ran. */
    boolean stop(int node) {
        return stop(node, () -> {});
    }

    /** @param whenStopped runs before the process ends, and may end it */
    boolean stop(int node, Runnable whenStopped) {
        Optional<? extends RaftNode<?, ?, ?>> running = node(node);
        running.ifPresent(stopping -> leaving.add(node));
        running.ifPresent(stopping -> stopping.close()
                .subscribe(
                        none -> {},
                        failed -> {},
                        () -> world.schedule(() -> {
                            if (node(node).equals(running)) {
                                whenStopped.run();
                                crash(node, false);
                            }
                        })));
        return running.isPresent();
    }

    void kill(int node, boolean isPowerCut) {
        disks.onKill(node);
        leaving.remove(node);
        if (isPowerCut) {
            cluster.powerCut(node);
        } else {
            cluster.kill(node);
        }
    }

    void bootLater(int node) {
        long millis = random.nextInt(5) == 0 ? random.nextLong(3_000, 15_000) : random.nextLong(50, 3_000);
        world.schedule(() -> boot(node), millis, TimeUnit.MILLISECONDS);
    }

    /** Starts a member unless it is up, or is never to come back. */
    void boot(int node) {
        if (!isUp(node) && !resting.contains(node) && (!lost.contains(node) || disks.admitLost(node))) {
            cluster.boot(node);
        }
    }

    /** A member's data cannot be trusted any more. */
    void giveUp(int node) {
        lost.add(node);
        cluster.giveUp(node);
    }

    /** A member has a new disk and a new identity. */
    void trustAgain(int node) {
        lost.remove(node);
    }

    /** Starts a member at another address; answers whether it could be spared. */
    boolean move(int node) {
        boolean isMoved = victims.contains(node) && node(node).isPresent();
        if (isMoved) {
            kill(node, false);
            cluster.network().move(id(node));
            moved.add(node);
            cluster.faults().onFault(Fault.MOVE_MEMBER, id(node));
            bootLater(node);
        }
        return isMoved;
    }

    /** Replaces those that are of no use any more. */
    void replaceLost() {
        List.copyOf(lost).forEach(node -> disks.replace(node, Fault.REPLACE_MEMBER));
    }

    /** Notes that a new version has not come into force, which only a member that is lost for good may cause. */
    void onSwitchHeldUp(String what) {
        Finding finding = Finding.progress(what);
        findings.add(lost.isEmpty() ? finding : finding.expectedAs(KnownLimit.SWITCH_NEEDS_ALL_MEMBERS));
    }

    /** Whether a member's data was lost, so that what it does proves nothing any more. */
    boolean isLost(int node) {
        return lost.contains(node);
    }

    /** Takes down all but a bare majority, of members whose data is sound for certain, until {@link #wake}. */
    void rest() {
        for (int node : dispensable()) {
            resting.add(node);
            if (isUp(node)) {
                kill(node, false);
            }
        }
    }

    /** The victims, or none if the others may be damaged too, or need a member that has not been admitted yet. */
    private Set<Integer> dispensable() {
        return isDamageOnAll || lateMembers.needAnyOf(this::mayBeSpoiled) ? Set.of() : victims;
    }

    /** Those that a majority has to manage with. */
    List<Integer> awake() {
        return trusted().stream().filter(node -> !resting.contains(node)).toList();
    }

    /** Starts those again that were taken down. */
    void wake() {
        SortedSet<Integer> rested = new TreeSet<>(resting);
        resting.clear();
        rested.forEach(this::boot);
    }

    /** Ends everything that lasts: whoever can run, runs again. */
    void heal() {
        IntStream.range(0, size())
                .filter(node -> node(node).filter(SlownessEvidence::hasFigures).isPresent())
                .forEach(slowUntilHealed::add);
        IntStream.range(0, size()).forEach(this::heal);
    }

    boolean wasSlowUntilHealed(int node) {
        return slowUntilHealed.contains(node);
    }

    /** Heals only those whose data is sound for certain, and returns them. Others that are down stay down. */
    List<NodeId> healMajority() {
        resting.addAll(dispensable());
        awake().forEach(this::heal);
        return awake().stream().map(this::id).toList();
    }

    private void heal(int node) {
        cluster.process(node).ifPresent(Machines::heal);
        disks.heal(node);
        if (leaving.contains(node)) {
            kill(node, false);
        }
        boot(node);
    }

    static void heal(SimProcess process) {
        process.resume();
        process.slow(Duration.ZERO);
        process.slowFiles(1);
        process.stallFiles(false);
        process.stallStateMachine(false);
        process.clockRate(1);
    }
}
