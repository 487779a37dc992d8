package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimProcess;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The disks of the {@link Machines}: spoils and replaces them, and judges whether that explains why a node stops. A
 * node that stops although nothing was done to it ends the run.
 */
final class MachineDisks {

    private final SimCluster<?, ?, ?> cluster;
    private final Machines machines;
    private final RandomGenerator random;
    /** Copies of members' disks, made while they were down. */
    private final SortedMap<Integer, OldCopy> copies = new TreeMap<>();
    /** Those that are to start, once more, from an older copy. */
    private final SortedSet<Integer> setBack = new TreeSet<>();
    /** What was done to a member's disk that may stop it. */
    private final InjectedDiskFaults diskFaults = new InjectedDiskFaults();

    /** Whether the faults are over, so that damage which has waited for its moment no longer happens. */
    private boolean isHealed;

    MachineDisks(SimCluster<?, ?, ?> cluster, Machines machines, RandomGenerator random) {
        this.cluster = cluster;
        this.machines = machines;
        this.random = random;
    }

    /** Does something to a member's disk while the member is down, after which it may not come up again by itself. */
    boolean spoil(int node, Fault fault, SpoiledDisk spoiling) {
        if (cluster.node(node).isEmpty() || diskFaults.isFull(node) || machines.isLost(node)) {
            return false;
        }
        machines.kill(node, random.nextBoolean());
        boolean isSpoiled = spoiling.isSpoiled(cluster.disk(node).disk());
        if (isSpoiled) {
            diskFaults.put(node, fault);
            if (InjectedDiskFaults.DAMAGE.contains(fault)) {
                cluster.checks().onDamaged(cluster.id(node));
            }
            if (!InjectedDiskFaults.LATER.contains(fault)) {
                cluster.faults().onFault(fault, cluster.id(node));
            }
        }
        machines.bootLater(node);
        return isSpoiled;
    }

    /** Destroys the end of a victim's log, either after a close or after a crash that comes a second from now. */
    void damageTail(int node) {
        Optional<SimProcess> process = cluster.process(node);
        if (process.isEmpty() || cluster.node(node).isEmpty()) {
            return;
        }
        if (random.nextBoolean()) {
            machines.stop(node, () -> chooseTail(node).ifPresent(tail -> damageTail(node, tail)));
        } else {
            chooseTail(node)
                    .ifPresent(tail -> TailDamage.afterASecond(process.get(), machines.world(), () -> {
                        if (cluster.process(node).equals(process)) {
                            damageTail(node, tail);
                        }
                    }));
        }
    }

    private Optional<TailDamage> chooseTail(int node) {
        return TailDamage.ofLog(cluster.disk(node).disk(), random);
    }

    private void damageTail(int node, TailDamage tail) {
        if (!isHealed
                && machines.mayBeDamaged(node)
                && TailDamage.isUndisturbed(cluster.disk(node).disk())) {
            cluster.simulation().note(cluster.id(node) + " gets " + tail);
            spoil(node, Fault.ROT_ENTRY, disk -> tail.inflict(disk, random));
        }
    }

    /** Whether a member's log has a file with another one behind it. */
    boolean hasEarlierLogFile(int node) {
        return DiskDamage.segments(cluster.disk(node).disk()).size() > 1;
    }

    /** A member's disk gave something else than stands there. */
    void onMisread(int node, Fault fault) {
        cluster.faults().onFault(fault, cluster.id(node));
    }

    /** Does something to a disk; answers whether that was possible. */
    interface SpoiledDisk {
        boolean isSpoiled(CrashDisk disk);
    }

    /** A running member's disk fails something from now on; answers whether there is one. */
    boolean damage(int node, Fault fault, SpoiledDisk damaging) {
        if (cluster.node(node).isEmpty() || machines.isLost(node)) {
            return false;
        }
        // It has survived whatever was done to it before its start.
        diskFaults.survived(node);
        return diskFaults.putIfAbsent(node, fault)
                && damaging.isSpoiled(cluster.disk(node).disk());
    }

    /** A member's disk has room again. */
    void free(int node) {
        cluster.disk(node).disk().full(false);
        diskFaults.repair(node);
    }

    /** Puts an empty disk into a member, which then has forgotten everything. */
    void replaceDisk(int node) {
        if (machines.isChanging() || machines.recognition().awaitsFirstAdmission(node)) {
            replace(node, Fault.LOST_DISK);
            return;
        }
        machines.kill(node, true);
        machines.giveUp(node);
        cluster.disk(node).replace();
        diskFaults.put(node, Fault.LOST_DISK);
        cluster.faults().onFault(Fault.LOST_DISK, cluster.id(node));
        machines.bootLater(node);
    }

    /** Puts an empty disk into a machine, so that its node is a new one; answers whether that could be spared. */
    boolean replace(int node, Fault fault) {
        boolean isReplaced = machines.mayBeSpoiled(node)
                && (machines.isLost(node) || cluster.node(node).isPresent())
                && machines.recognition().isMetByAll(node);
        if (isReplaced) {
            machines.kill(node, true);
            cluster.renew(node, fault == Fault.REPLACE_MEMBER);
            diskFaults.forget(node);
            copies.remove(node);
            setBack.remove(node);
            machines.trustAgain(node);
            cluster.faults().onFault(fault, cluster.id(node));
            machines.bootLater(node);
        }
        return isReplaced;
    }

    /** Puts an older copy of its disk into a running member; if there is none yet, makes one for later. */
    void setBack(int node) {
        OldCopy copy = copies.get(node);
        if (copy == null) {
            Optional<Incarnation> now = cluster.checks().disk(cluster.id(node)).incarnation();
            machines.kill(node, random.nextBoolean());
            CrashDisk made = cluster.disk(node).disk().copy();
            now.ifPresent(incarnation -> copies.put(node, new OldCopy(made, incarnation)));
            machines.bootLater(node);
        } else if (machines.recognition().isMetByAllSince(node, copy.incarnation())) {
            machines.kill(node, true);
            machines.giveUp(node);
            cluster.disk(node).replaceBy(copy.disk());
            diskFaults.put(node, Fault.OLD_COPY);
            setBack.add(node);
            cluster.faults().onFault(Fault.OLD_COPY, cluster.id(node));
            machines.bootLater(node);
        }
    }

    boolean hasOldCopy(int node) {
        return diskFaults.has(node, Fault.OLD_COPY);
    }

    private record OldCopy(CrashDisk disk, Incarnation incarnation) {}

    void onFailure(NodeId id, boolean isStart, Throwable cause) {
        int node = cluster.number(id);
        if (machines.isLost(node)) {
            return;
        }
        // Where only one member voted, nobody else needs to have what a damaged log lacks.
        if (machines.isChanging() && isStart && diskFaults.isTooDamaged(node, cause)) {
            machines.giveUp(node);
            return;
        }
        Fault injected = diskFaults.of(node);
        if (!diskFaults.explains(node, isStart, cause)) {
            String doings = injected == null ? "nothing was done to its disk" : injected + " is no reason";
            String what = id + " stopped, and " + doings + ": " + cause.getMessage();
            cluster.simulation().fail(new AssertionError(what, cause));
            return;
        }
        if (injected == Fault.READ_ERROR || injected == Fault.SYNC_ERROR) {
            cluster.faults().onFault(injected, id);
        }
        // Not from inside the failing node's own work.
        machines.world().schedule(() -> {
            machines.kill(node, random.nextBoolean());
            diskFaults.remove(node, Fault.READ_ERROR);
            machines.bootLater(node);
        });
    }

    /** Nobody runs on data that is older than what others know of. */
    void requireSound() {
        diskFaults
                .unfit()
                .forEach(node -> Finding.requireSafety(
                        machines.isLost(node) || cluster.node(node).isEmpty(),
                        () -> cluster.id(node) + " has started in spite of " + diskFaults.of(node)));
    }

    /** A sync that was to fail dies with its process. */
    void onKill(int node) {
        diskFaults.endProcess(node);
    }

    /**
     * Whether a member whose data is lost may start now. An older copy may start so often only: with every start in a
     * row that nobody notices it is harder to recognise.
     */
    boolean admitLost(int node) {
        return diskFaults.has(node, Fault.LOST_DISK) || setBack.remove(node);
    }

    /** Ends the faults that last, and lets an older copy start once more. */
    void heal(int node) {
        isHealed = true;
        cluster.disk(node).disk().mend();
        diskFaults.repair(node);
        if (diskFaults.has(node, Fault.OLD_COPY)) {
            setBack.add(node);
        }
    }
}
