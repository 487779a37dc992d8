package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.Simulation;
import io.github.reactiveraft.test.sim.check.SafetyChecks;
import io.github.reactiveraft.test.wire.RSocketCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;

/** The machines of a cluster of hosts. A host or a replica that stops although nothing was done to it ends the run. */
final class HostMachines implements SimHosts.Listener {
    static final String PLAIN = "plain";
    static final String BLOCKING = "blocking";

    private static final int HOST_COUNT = 5;
    private static final String BUG = "This state machine fails on purpose";

    final SimHosts cluster;
    final RandomGenerator random;
    final Scheduler world;
    final int initialCount;
    final boolean hasZones;

    /** Whether damage may hit any host, and so a majority of a group. */
    final boolean damagesMajority;

    /** The processes that use the groups. In each, all groups share the connections. */
    final List<HostClient> clients;

    /** The only host that ever loses directories, and mostly the only damaged one; half of the runs have none. */
    final Optional<SimHost> victim;

    /** The hosts that an operator is repairing, and that nothing else starts or damages meanwhile. */
    final Set<SimHost> reserved = new LinkedHashSet<>();

    /** The groups whose creation was confirmed. */
    final Set<GroupId> created = new LinkedHashSet<>();

    /** The groups whose deletion was ordered. */
    final Set<GroupId> deleted = new LinkedHashSet<>();

    /** The groups with a replica that waits for an operator. */
    final Set<GroupId> failed = new LinkedHashSet<>();

    /** Whether the next command that a plain state machine applies makes it fail. */
    boolean isBugDue;

    /** The operators' actions and mistakes that took place. */
    final Set<Enum<?>> happened = new LinkedHashSet<>();

    private final Set<AllowedFailure> allowedFailures = new LinkedHashSet<>();
    private final List<SimDisk> aloneByTheirLogs = new ArrayList<>();
    private boolean isOver;

    private record AllowedFailure(SimDisk disk, StorageException.Reason reason) {}

    HostMachines(ChaosPlan plan, String reproduction) {
        random = Simulation.ofSeed(plan.seed()).random("hosts");
        initialCount = random.nextInt(3, HOST_COUNT + 1);
        cluster = new SimHosts(
                kinds(),
                spec -> spec.nodes(initialCount)
                        .newcomers(HOST_COUNT - initialCount)
                        .seed(plan.seed())
                        .reproduction(reproduction)
                        .network(plan.network())
                        .disks(StorageSettings.defaults().withSegmentBytes(plan.segmentBytes()))
                        .snapshots(new SnapshotPolicy(random.nextInt(5, 40), 16 << 10, random.nextInt(5)))
                        .settings(settings -> settings.limits(plan.limits())
                                .sessions(plan.sessions())
                                .digests(7)));
        world = cluster.simulation().scheduler();
        victim = Optional.of(any(cluster.hosts().subList(0, initialCount))).filter(host -> plan.seed() % 2 == 0);
        damagesMajority = plan.damagesMajority() && victim.isPresent();
        if (plan.has(Fault.CORRUPT_FRAME)) {
            cluster.network().codec(new RSocketCodec());
        }
        hasZones = random.nextInt(4) == 0;
        if (hasZones) {
            for (SimHost host : cluster.hosts()) {
                String zone = "z" + random.nextInt(3);
                host.configure(server -> server.zone(zone));
            }
        }
        cluster.listen(this);
        clients = List.of(client("c1"), client("c2"));
    }

    HostClient client(String name) {
        return RemoteClients.ofHosts(cluster.network(), name, ClientBounds.defaults());
    }

    Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds() {
        return Map.of(PLAIN, this::plain, BLOCKING, group -> new BlockingRegisters(cluster.simulation()::fail));
    }

    RegisterMachine plain(GroupId group) {
        return new RegisterMachine() {
            @Override
            RegisterAnswer apply(RegisterWrite write) {
                if (isBugDue && !isOver) {
                    isBugDue = false;
                    cluster.simulation().note("A state machine of " + group + " fails");
                    throw new IllegalStateException(BUG);
                }
                return super.apply(write);
            }
        };
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    void note(Enum<?> what, Object where) {
        happened.add(what);
        cluster.simulation().note(what + " " + where);
    }

    /** Does something later, unless the faults are over by then. */
    void later(long millis, Runnable action) {
        world.schedule(
                () -> {
                    if (!isOver) {
                        action.run();
                    }
                },
                millis,
                TimeUnit.MILLISECONDS);
    }

    /** Does something at random intervals until the faults are over. */
    void repeat(long meanMillis, Runnable action) {
        later(random.nextLong(2 * meanMillis), () -> {
            action.run();
            repeat(meanMillis, action);
        });
    }

    /** Takes a host down, and starts it again later. */
    void crash(SimHost host, boolean isPowerCut) {
        host.kill(isPowerCut);
        world.schedule(
                () -> boot(host), random.nextLong(50, random.nextInt(5) == 0 ? 12_000 : 2_000), TimeUnit.MILLISECONDS);
    }

    void boot(SimHost host) {
        if (host.process().isEmpty() && !reserved.contains(host)) {
            host.start();
        }
    }

    /** Lets the replica on this disk stop for this reason. */
    void allowFailure(SimDisk disk, StorageException.Reason reason) {
        allowedFailures.add(new AllowedFailure(disk, reason));
    }

    /** The catalog and the groups of a host, with their disks. */
    Map<SimGroup, SimDisk> logs(SimHost host) {
        Map<SimGroup, SimDisk> logs = new LinkedHashMap<>();
        logs.put(cluster.catalog(), host.directory().catalog());
        host.directory()
                .groups()
                .forEach(id -> logs.put(cluster.group(id), host.directory().group(id)));
        return logs;
    }

    /** The host whose data the next damage hits. */
    Optional<SimHost> nextDamaged() {
        return damagesMajority ? Optional.of(any(cluster.hosts())) : victim;
    }

    /** Whether this host's replica may be damaged. A group's only voter never is, because it would not start again. */
    boolean canDamage(SimGroup group, SimHost host) {
        return holdsForVoters(group, host, voters -> voters.size() > (damagesMajority ? 1 : 2));
    }

    /**
     * Whether the other voters are a majority, and the group can tell the data of this host from an empty directory.
     * Empty initial members that are a majority rightly bootstrap again, unless the catalog has the group's id. The
     * catalog's own bootstrap is strict.
     */
    boolean canLose(SimGroup group, SimHost host) {
        Membership now = group.checks().membership();
        boolean isProtected = group.equals(cluster.catalog())
                || created.stream().map(cluster::group).anyMatch(group::equals);
        Predicate<NodeId> isEmpty = voter ->
                voter.equals(host.id()) || group.checks().disk(voter).log().lastIndex() == 0;
        return holdsForVoters(
                        group,
                        host,
                        voters -> voters.size() > 2
                                && (isProtected
                                        || 2 * voters.stream().filter(isEmpty).count() <= voters.size()))
                && (!now.hasMember(host.id()) || now.dataOf(host.id()) != 0 || isMetByAll(group, host, known -> true));
    }

    /** Tests each present or planned set of voters that has this host. False before the first commit. */
    private static boolean holdsForVoters(SimGroup group, SimHost host, Predicate<Set<NodeId>> condition) {
        Membership now = group.checks().membership();
        return !now.equals(Membership.NONE)
                && Stream.of(now.voters(), now.outgoing(), now.end().voters())
                        .filter(voters -> voters.contains(host.id()))
                        .allMatch(condition);
    }

    /** Whether all other members have such an incarnation of this host's replica on their disks. */
    boolean isMetByAll(SimGroup group, SimHost host, Predicate<Incarnation> isWanted) {
        return group.checks().membership().members().keySet().stream()
                .filter(other -> !other.equals(host.id()))
                .map(other ->
                        group.checks().disk(other).hardState().incarnations().get(host.id()))
                .allMatch(known -> known != null && isWanted.test(known));
    }

    /** The condition of the known limit {@code ALONE_BY_ITS_DAMAGED_LOG}. No real only voter is ever damaged. */
    boolean hasReplicaAloneByItsLog() {
        return cluster.hosts().stream()
                .flatMap(host -> logs(host).values().stream())
                .anyMatch(aloneByTheirLogs::contains);
    }

    /** Two kinds of damage may together leave a file that meets the known limit {@code WHOLE_FILE_UNREADABLE}. */
    private boolean explains(SimDisk disk, StorageException failure) {
        return allowedFailures.contains(new AllowedFailure(disk, failure.reason()))
                || (failure.reason() == StorageException.Reason.IO
                        && DiskDamage.unreadableSegment(disk.disk())
                                .filter(segment -> failure.toString().contains(segment))
                                .isPresent());
    }

    @Override
    public void onFailure(NodeId id, @Nullable GroupId group, Throwable cause) {
        SimHost host = cluster.host(id.value());
        SimGroup log = group == null ? cluster.catalog() : cluster.group(group);
        SimDisk disk = logs(host).get(log);
        boolean isExplained = log.checks().isLost(id)
                || Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                        .anyMatch(each -> each instanceof StorageException storage
                                ? disk != null && explains(disk, storage)
                                : group != null && BUG.equals(each.getMessage()));
        if (disk != null
                && String.valueOf(cause).contains("By what is left of its log, this member is the only voter")) {
            aloneByTheirLogs.add(disk);
        }
        if (!isExplained) {
            cluster.simulation()
                    .fail(new AssertionError(
                            id + " stopped " + Objects.toString(group, "itself") + " without a reason: " + cause,
                            cause));
        } else if (group != null) {
            failed.add(group);
        } else {
            world.schedule(() -> crash(host, random.nextBoolean()));
        }
    }

    @Override
    public void onDeleting(NodeId host, GroupId group) {
        SafetyChecks checks = cluster.group(group).checks();
        Membership now = checks.membership();
        cluster.simulation().note(host + " deletes " + group);
        // A group that has never served begins again under another number if one of its hosts is drained.
        boolean isRenewed = !created.contains(group) && !latest(group.name()).equals(group);
        if (!deleted.contains(group)
                && !isRenewed
                && now.hasVoter(host)
                && checks.counts(host, now)
                && !checks.isLost(host)) {
            cluster.simulation().fail(new AssertionError(host + " deletes " + group + ", whose members are " + now));
        }
    }

    /** The last group of this name of which a replica was started. */
    GroupId latest(String name) {
        return cluster.groups().stream()
                .filter(id -> id.name().equals(name))
                .max(Comparator.comparingLong(GroupId::number))
                .orElseThrow();
    }

    /** Lets no further faults begin or end by themselves, and ends those of these hosts. */
    void heal(List<SimHost> hosts) {
        isOver = true;
        for (SimHost host : hosts) {
            host.process().ifPresent(Machines::heal);
            host.directory().full(false);
            host.directory().disks().forEach(disk -> disk.disk().mend());
            boot(host);
        }
    }
}
