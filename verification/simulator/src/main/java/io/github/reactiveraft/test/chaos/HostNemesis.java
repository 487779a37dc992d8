package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.test.sim.Disturbance;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.SimProcess;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.random.RandomGenerator;

/** Strikes hosts with the faults of a plan. Lost disks and old copies are among the {@link HostMistakes}. */
final class HostNemesis {
    private static final long TAIL_DAMAGE_MILLIS = 4_000;
    private static final int FILE_WORK_LOOK_COUNT = 300;

    private final HostMachines machines;
    private final SimHosts cluster;
    private final RandomGenerator random;
    private final NetworkNemesis links;
    private final ProcessNemesis processes;
    private final HostTailDamage tails;

    HostNemesis(HostMachines machines) {
        this.machines = machines;
        cluster = machines.cluster;
        random = machines.random;
        tails = new HostTailDamage(machines);
        links = new NetworkNemesis(
                cluster.network(), cluster.hosts().stream().map(SimHost::id).toList(), random, machines::later);
        processes = new ProcessNemesis(
                id -> cluster.host(id.value()).process(), cluster.faults(), random, machines::later, false);
    }

    static List<Fault> faults() {
        return EnumSet.range(Fault.LOSS, Fault.MISDIRECTED_READ).stream()
                .filter(Nemesis::isStruck)
                .toList();
    }

    void start(ChaosPlan plan) {
        List<Fault> choices = faults().stream().filter(plan::has).toList();
        if (!choices.isEmpty()) {
            machines.repeat(
                    2 * plan.faultInterval().toMillis(),
                    () -> strike(machines.any(choices), machines.any(cluster.hosts())));
        }
        if (plan.has(Fault.ROT_ENTRY)) {
            // As one of many faults, it would seldom meet a journal that is in use.
            machines.repeat(TAIL_DAMAGE_MILLIS, () -> machines.nextDamaged().ifPresent(tails::strike));
        }
    }

    /** Stops, and repairs all hosts but one or two, among which is the one that loses data. Returns the others. */
    List<NodeId> healMajority() {
        List<SimHost> healthy = new ArrayList<>(cluster.hosts());
        healthy.remove(machines.victim.orElseGet(() -> machines.any(healthy)));
        if (random.nextBoolean()) {
            healthy.remove(machines.any(healthy));
        }
        List<NodeId> ids = healthy.stream().map(SimHost::id).toList();
        links.healAmong(ids);
        machines.heal(healthy);
        return ids;
    }

    void end() {
        links.heal();
        cluster.network().model(cluster.network().model().withDisturbance(Disturbance.NONE));
        machines.heal(cluster.hosts());
    }

    private void strike(Fault fault, SimHost host) {
        switch (fault) {
            case CRASH -> machines.crash(host, false);
            case POWER_CUT ->
                (random.nextInt(4) == 0 ? cluster.hosts() : List.of(host)).forEach(each -> machines.crash(each, true));
            case LOST_WRITE, TORN_WRITE -> powerCutInFileWork(host, FILE_WORK_LOOK_COUNT);
            case PLANNED_STOP -> host.running().ifPresent(running -> stop(host, running));
            case PAUSE, SLOW_NODE, CLOCK_RATE, CLOCK_JUMP, SLOW_SYNC, STALLED_SYNC ->
                processes.strike(fault, host.id());
            case DISK_FULL -> fill(host);
            case READ_ERROR, SYNC_ERROR -> failOnce(fault, host);
            case ROT_ENTRY, ROT_STATE, ROT_HEADER, ROT_SNAPSHOT, STALE_READ, MISDIRECTED_READ ->
                machines.nextDamaged().ifPresent(victim -> damage(fault, victim));
            default ->
                links.strike(
                        fault,
                        host.id(),
                        machines.any(cluster.hosts().stream()
                                        .filter(other -> !other.equals(host))
                                        .toList())
                                .id());
        }
    }

    private void powerCutInFileWork(SimHost host, int lookCount) {
        if (lookCount > 0 && host.process().filter(SimProcess::isInFileWork).isEmpty()) {
            machines.later(1, () -> powerCutInFileWork(host, lookCount - 1));
            return;
        }
        machines.crash(host, true);
        for (SimDisk disk : host.directory().disks()) {
            cluster.faults().counts().add(Fault.LOST_WRITE, disk.disk().lostCount());
            cluster.faults().counts().add(Fault.TORN_WRITE, disk.disk().tornCount());
        }
    }

    private void stop(SimHost host, RaftHost running) {
        cluster.faults().onFault(Fault.PLANNED_STOP, host.id());
        running.close()
                .publishOn(machines.world)
                .subscribe(none -> {}, cluster.simulation()::fail, () -> machines.crash(host, false));
    }

    private void fill(SimHost host) {
        cluster.faults().onFault(Fault.DISK_FULL, host.id());
        // A host cannot start without room. A replica that runs has to wait for it.
        machines.allowFailure(host.directory().catalog(), StorageException.Reason.FULL);
        host.directory().full(true);
        machines.later(random.nextLong(1_000, 15_000), () -> host.directory().full(false));
    }

    private void failOnce(Fault fault, SimHost host) {
        SimDisk disk = machines.any(host.directory().disks());
        machines.allowFailure(disk, StorageException.Reason.IO);
        if (fault == Fault.READ_ERROR && disk.equals(host.directory().journal())) {
            // Any replica may be the one that reads the journal.
            machines.logs(host).values().forEach(log -> machines.allowFailure(log, StorageException.Reason.IO));
        }
        cluster.faults().onFault(fault, host.id());
        if (fault == Fault.READ_ERROR) {
            machines.crash(host, false);
            disk.disk().failRead();
        } else {
            disk.disk().failForce(disk.disk().forceCount() + 1);
        }
    }

    private void damage(Fault fault, SimHost host) {
        if (host.running().filter(running -> running.health().isReady()).isEmpty()
                || machines.reserved.contains(host)) {
            return;
        }
        machines.crash(host, random.nextBoolean());
        machines.logs(host).forEach((group, disk) -> {
            if (random.nextBoolean()
                    && group.checks().disk(host.id()).incarnation().isPresent()
                    && machines.canDamage(group, host)
                    && new DiskDamage(random).inflict(fault, disk.disk(), () -> {})) {
                cluster.faults().onFault(fault, host.id());
                if (InjectedDiskFaults.DAMAGE.contains(fault)) {
                    group.checks().onDamaged(host.id());
                    machines.allowFailure(disk, StorageException.Reason.CORRUPT);
                }
            }
        });
    }
}
