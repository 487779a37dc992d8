package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHostDirectory;
import io.github.reactiveraft.test.sim.SimHosts;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** What operators do wrong with hosts, and how they repair it a few seconds later. */
final class HostMistakes {
    private final HostMachines machines;
    private final SimHosts cluster;
    private final Map<SimDisk, OldCopy> copies = new LinkedHashMap<>();

    enum Kind {
        WIPE_HOST,
        WIPE_GROUP,
        LOSE_CATALOG_COPY,
        MISSING_JOURNAL,
        DAMAGE_JOURNAL,
        MOVE_GROUP,
        SWAP_HOSTS,
        SWAP_GROUPS,
        OLD_COPY,
        MISSING_KIND,
        FAILING_MACHINE
    }

    private record OldCopy(CrashDisk disk, Incarnation incarnation) {}

    HostMistakes(HostMachines machines) {
        this.machines = machines;
        this.cluster = machines.cluster;
    }

    void make() {
        Kind kind = machines.any(List.of(Kind.values()));
        boolean losesData = EnumSet.of(
                        Kind.WIPE_HOST, Kind.WIPE_GROUP, Kind.SWAP_GROUPS, Kind.OLD_COPY, Kind.DAMAGE_JOURNAL)
                .contains(kind);
        SimHost host = losesData ? machines.victim.orElse(null) : machines.any(cluster.hosts());
        if (host != null && isAvailable(host) && make(kind, host)) {
            machines.note(kind, host.id());
        }
    }

    private boolean isAvailable(SimHost host) {
        return host.running().isPresent()
                && !machines.reserved.contains(host)
                && !host.directory().groups().isEmpty();
    }

    private boolean make(Kind kind, SimHost host) {
        SimHostDirectory directory = host.directory();
        GroupId group = machines.any(directory.groups());
        return switch (kind) {
            case WIPE_HOST -> canLoseAll(host) && whileDown(host, directory::wipe);
            case WIPE_GROUP ->
                machines.canLose(cluster.group(group), host) && whileDown(host, () -> directory.wipe(group));
            case LOSE_CATALOG_COPY -> whileDown(host, directory.catalogCopy()::replace);
            case MISSING_JOURNAL -> moveJournalAway(host);
            case DAMAGE_JOURNAL -> damageJournal(host);
            case MOVE_GROUP -> moveAway(host, directory.group(group));
            case SWAP_HOSTS -> swapHosts(host, machines.any(cluster.hosts()));
            case SWAP_GROUPS -> swapGroups(host, group, machines.any(directory.groups()));
            case OLD_COPY -> canLoseAll(host) && setBack(host);
            case MISSING_KIND ->
                forAWhile(
                        List.of(host),
                        () -> host.install(Map.of(HostMachines.PLAIN, machines::plain)),
                        () -> host.install(machines.kinds()));
            case FAILING_MACHINE -> {
                machines.isBugDue = true;
                yield true;
            }
        };
    }

    /** Flips a bit of each file, or makes one of its sectors unreadable. */
    private void damage(CrashDisk disk) {
        for (String name : disk.names("")) {
            if (disk.size(name) > 0 && machines.random.nextBoolean()) {
                disk.flip(name, machines.random.nextLong(disk.size(name)), 1);
            } else if (disk.size(name) > 0) {
                disk.breakSector(name, machines.random.nextInt(DiskDamage.sectorCount(disk, name)));
            }
        }
    }

    /** The host goes on without the replica, and must keep its journal. */
    private boolean moveAway(SimHost host, SimDisk replica) {
        machines.allowFailure(replica, StorageException.Reason.IO);
        return forAWhile(
                List.of(host),
                () -> replica.disk().moved(true),
                () -> replica.disk().moved(false));
    }

    /** The replicas that need it refuse to start until it is back. The others get no new one meanwhile. */
    private boolean moveJournalAway(SimHost host) {
        SimDisk journal = host.directory().journal();
        AtomicReference<CrashDisk> aside = new AtomicReference<>(journal.disk());
        return machines.logs(host).values().stream().anyMatch(HostMistakes::needsJournal)
                && forAWhile(
                        List.of(host),
                        () -> {
                            machines.logs(host)
                                    .values()
                                    .forEach(log -> machines.allowFailure(log, StorageException.Reason.CORRUPT));
                            aside.set(journal.disk().copy());
                            journal.replace();
                            journal.guard(() -> false);
                        },
                        () -> {
                            journal.replaceBy(Objects.requireNonNull(aside.get()));
                            journal.guard(() -> true);
                            journal.disk().mend();
                        });
    }

    private boolean damageJournal(SimHost host) {
        if (machines.logs(host).values().stream().noneMatch(HostMistakes::needsJournal) || !canDamageAll(host)) {
            return false;
        }
        // After a power cut, damage to the last write could not be told from a torn write.
        machines.crash(host, false);
        damage(host.directory().journal().disk());
        machines.logs(host).forEach((group, disk) -> {
            if (needsJournal(disk)) {
                group.checks().onDamaged(host.id());
                machines.allowFailure(disk, StorageException.Reason.CORRUPT);
            }
        });
        return true;
    }

    private static boolean needsJournal(SimDisk disk) {
        return disk.disk().names("").contains(JournalMark.NAME);
    }

    private boolean canDamageAll(SimHost host) {
        return machines.logs(host).keySet().stream().allMatch(group -> machines.canDamage(group, host));
    }

    private boolean canLoseAll(SimHost host) {
        return machines.logs(host).keySet().stream().allMatch(group -> machines.canLose(group, host));
    }

    private boolean whileDown(SimHost host, Runnable mistake) {
        machines.crash(host, machines.random.nextBoolean());
        mistake.run();
        return true;
    }

    private boolean forAWhile(List<SimHost> hosts, Runnable mistake, Runnable repair) {
        machines.reserved.addAll(hosts);
        restart(hosts, mistake);
        machines.world.schedule(
                () -> {
                    restart(hosts, repair);
                    hosts.forEach(machines.reserved::remove);
                },
                machines.random.nextLong(500, 5_000),
                TimeUnit.MILLISECONDS);
        return true;
    }

    private static void restart(List<SimHost> hosts, Runnable change) {
        hosts.forEach(host -> host.kill(false));
        change.run();
        hosts.forEach(SimHost::start);
    }

    /** A host opens the catalog first, and must get no further. */
    private boolean swapHosts(SimHost one, SimHost other) {
        return !one.equals(other)
                && isAvailable(other)
                && swap(
                        List.of(one, other),
                        one.directory().catalog(),
                        other.directory().catalog());
    }

    private boolean swapGroups(SimHost host, GroupId one, GroupId other) {
        return !one.name().equals(other.name())
                && Stream.of(one, other)
                        .allMatch(id -> cluster.group(id)
                                .checks()
                                .disk(host.id())
                                .incarnation()
                                .isPresent())
                && swap(
                        List.of(host),
                        host.directory().group(one),
                        host.directory().group(other));
    }

    private boolean swap(List<SimHost> hosts, SimDisk one, SimDisk other) {
        machines.allowFailure(one, StorageException.Reason.IDENTITY);
        machines.allowFailure(other, StorageException.Reason.IDENTITY);
        Runnable swap = () -> {
            CrashDisk first = one.disk().copy();
            one.replaceBy(other.disk().copy());
            other.replaceBy(first);
            one.disk().mend();
            other.disk().mend();
        };
        return forAWhile(hosts, swap, swap);
    }

    /** Puts back the copies that the other members can recognise as old. If there are none, makes copies for later. */
    private boolean setBack(SimHost host) {
        Map<SimGroup, SimDisk> old = machines.logs(host);
        old.entrySet().removeIf(log -> {
            OldCopy copy = copies.get(log.getValue());
            return copy == null
                    || machines.random.nextInt(3) == 0
                    || !machines.isMetByAll(
                            log.getKey(),
                            host,
                            known -> known.continues(copy.incarnation()) && !known.equals(copy.incarnation()));
        });
        if (old.isEmpty()) {
            whileDown(
                    host,
                    () -> machines.logs(host)
                            .forEach((group, disk) -> group.checks()
                                    .disk(host.id())
                                    .incarnation()
                                    .ifPresent(now -> copies.put(
                                            disk, new OldCopy(disk.disk().copy(), now)))));
            return false;
        }
        return forAWhile(
                List.of(host),
                () -> old.forEach((group, disk) -> {
                    group.checks().onLost(host.id());
                    disk.replaceBy(Objects.requireNonNull(copies.remove(disk)).disk());
                }),
                () -> wipeOldCopies(host));
    }

    private void wipeOldCopies(SimHost host) {
        if (cluster.catalog().checks().isLost(host.id())) {
            host.directory().wipe();
        }
        host.directory().groups().stream()
                .filter(id -> cluster.group(id).checks().isLost(host.id()))
                .forEach(host.directory()::wipe);
    }
}
