package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Inflicts {@link TailDamage} on the logs or the journal of a host, after a close or a crash. */
final class HostTailDamage {

    private final HostMachines machines;
    private final RandomGenerator random;

    /** @param isPromised is asked just before the process ends, whether the damage would have to be noticed */
    private record Planned(BooleanSupplier isPromised, Runnable damage) {}

    HostTailDamage(HostMachines machines) {
        this.machines = machines;
        this.random = machines.random;
    }

    void strike(SimHost host) {
        Optional<RaftHost> running = host.running().filter(each -> each.health().isReady());
        if (running.isEmpty() || machines.reserved.contains(host)) {
            return;
        }
        SimProcess process = host.process().orElseThrow();
        List<Planned> journal = planJournal(host);
        if (random.nextInt(3) == 0) {
            running.get()
                    .close()
                    .publishOn(machines.world)
                    .subscribe(none -> {}, machines.cluster.simulation()::fail, () -> {
                        crash(host, process, planLogs(host));
                        machines.crash(host, false);
                    });
        } else {
            List<Planned> planned = journal.isEmpty() || random.nextInt(4) == 0 ? planLogs(host) : journal;
            TailDamage.afterASecond(
                    process, machines.world, () -> machines.later(0, () -> crash(host, process, planned)));
        }
    }

    private void crash(SimHost host, SimProcess process, List<Planned> planned) {
        if (host.process().equals(Optional.of(process)) && !machines.reserved.contains(host)) {
            List<Planned> promised = planned.stream()
                    .filter(each -> each.isPromised().getAsBoolean())
                    .toList();
            machines.crash(host, random.nextBoolean());
            promised.forEach(each -> each.damage().run());
        }
    }

    /**
     * A journal may restore the older part of what is destroyed. Then only the last second is missing, which nothing
     * has to notice. So beside a journal, only a log is hit that has not been written to meanwhile.
     */
    private List<Planned> planLogs(SimHost host) {
        List<Planned> planned = new ArrayList<>();
        machines.logs(host).forEach((group, disk) -> {
            String end = TailDamage.endOfLog(disk.disk());
            boolean wasOpen = TailDamage.isUndisturbed(disk.disk());
            BooleanSupplier isPromised = () -> wasOpen
                    && TailDamage.isUndisturbed(disk.disk())
                    && disk.equals(machines.logs(host).get(group))
                    && machines.canDamage(group, host)
                    && (TailDamage.journals(host.directory().journal().disk()).isEmpty()
                            || (!needsJournal(disk) && end.equals(TailDamage.endOfLog(disk.disk()))));
            TailDamage.ofLog(disk.disk(), random)
                    .filter(tail -> random.nextBoolean())
                    .ifPresent(tail -> planned.add(new Planned(isPromised, () -> {
                        if (inflict(tail, host, disk)) {
                            onDamaged(host, group, disk);
                        }
                    })));
        });
        return planned;
    }

    private List<Planned> planJournal(SimHost host) {
        SimDisk journal = host.directory().journal();
        BooleanSupplier isPromised = () -> TailDamage.isUndisturbed(journal.disk())
                && machines.logs(host).keySet().stream().allMatch(group -> machines.canDamage(group, host));
        return TailDamage.ofJournal(journal.disk(), random).stream()
                .map(tail -> new Planned(isPromised, () -> {
                    if (inflict(tail, host, journal)) {
                        machines.logs(host).forEach((group, disk) -> {
                            if (needsJournal(disk)) {
                                onDamaged(host, group, disk);
                            }
                        });
                    }
                }))
                .toList();
    }

    private boolean inflict(TailDamage tail, SimHost host, SimDisk disk) {
        machines.cluster.simulation().note(host.id() + " gets " + tail);
        return tail.inflict(disk.disk(), random);
    }

    private void onDamaged(SimHost host, SimGroup group, SimDisk disk) {
        machines.cluster.faults().onFault(Fault.ROT_ENTRY, host.id());
        group.checks().onDamaged(host.id());
        machines.allowFailure(disk, StorageException.Reason.CORRUPT);
    }

    private static boolean needsJournal(SimDisk disk) {
        return disk.disk().names("").contains(JournalMark.NAME);
    }
}
