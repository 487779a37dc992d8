package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.test.chaos.serving.LastingFaults;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck;
import io.github.reactiveraft.test.chaos.serving.ServingCheck;
import io.github.reactiveraft.test.chaos.serving.ServingGroup;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.Simulation;
import io.github.reactiveraft.test.sim.check.SafetyChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One seed for a cluster of hosts: faults and operators for a while, and then everything has to converge. */
final class HostChaosRun {
    static final Duration FAULTS = Duration.ofSeconds(40);
    private static final Duration RECOVERY = Duration.ofMinutes(2);
    private static final Duration FAIL_OVER = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofSeconds(1);

    final HostMachines machines;

    private final ChaosPlan plan;
    private final String reproduction;
    private final Findings findings;
    private final SimHosts cluster;
    private final Simulation simulation;
    private final HostOperator operator;
    private final HostOutages outages;
    private final HostBackups backups;

    /** Two seeds in ten have 50 groups, and the others 3 to 15. */
    HostChaosRun(long seed, String reproduction) {
        this.reproduction = reproduction;
        plan = ChaosPlan.of(seed, FAULTS);
        machines = new HostMachines(plan, reproduction);
        cluster = machines.cluster;
        simulation = cluster.simulation();
        findings = new Findings(simulation);
        outages = new HostOutages(machines);
        backups = new HostBackups(machines);
        operator = new HostOperator(machines, seed % 5 == 0 ? 50 : machines.random.nextInt(3, 16));
    }

    SimMachines cluster() {
        return cluster;
    }

    ChaosReport run() {
        Verdicts verdicts = findings.judge(reproduction, this::act);
        return new ChaosReport(
                plan.seed(),
                reproduction,
                simulation.elapsed(),
                Collections.emptySortedSet(),
                cluster.faults().counts(),
                Collections.emptySortedMap(),
                operator.workloads.stream()
                        .mapToInt(GroupWorkload::operationCount)
                        .sum(),
                cluster.groups().stream()
                        .mapToLong(id -> cluster.group(id).checks().takenOverCount())
                        .sum(),
                simulation.traceHash(),
                verdicts);
    }

    private void act() {
        disturb();
        boolean isAtRest = findings.check(() -> {
            converge();
            serveUnderNewFaults();
            converge();
            findings.check(this::requireCompleteReport);
            findings.check(this::checkProblems);
            converge();
        });
        cluster.compareReplicas();
        if (isAtRest) {
            findings.check(this::failOver);
        }
        operator.workloads.forEach(group -> group.judge(findings));
    }

    private void disturb() {
        cluster.hosts().forEach(SimHost::start);
        operator.createGroups();
        simulation.advance(Duration.ofMillis(machines.random.nextLong(6_000)));
        HostNemesis nemesis = new HostNemesis(machines);
        nemesis.start(plan);
        machines.repeat(machines.random.nextLong(700, 3_000), operator::act);
        machines.repeat(machines.random.nextLong(1_500, 6_000), new HostMistakes(machines)::make);
        // Backups take snapshots, so in most seeds the logs grow without them.
        if (plan.seed() % 4 == 3) {
            backups.start();
        }
        simulation.advance(plan.duration());
        serveWhileFaultsStay(nemesis);
        nemesis.end();
        simulation.note("All faults are over");
    }

    /** The operator's work goes on, so a group is checked only while the healthy hosts run a majority of it. */
    private void serveWhileFaultsStay(HostNemesis nemesis) {
        List<NodeId> healthy = nemesis.healMajority();
        simulation.note(healthy + " are healthy, and all other faults stay");
        operator.workloads.forEach(GroupWorkload::stop);
        simulation.advance(FAIL_OVER);
        List<ServingCheck<?, ?, ?>> checks = new ArrayList<>();
        for (GroupWorkload group : operator.live()) {
            checks.add(new ServingCheck<>(simulation, cluster.network(), group.serving(), healthy::contains)
                    .onlyWhile(() -> group.hasMajorityOn(healthy)));
        }
        ServingCheck.run(simulation, findings, checks);
    }

    private void converge() {
        await(this::notConverged, "The hosts do not converge", RECOVERY, () -> {
            operator.workloads.forEach(GroupWorkload::stop);
            operator.restartFailed();
            cluster.hosts().forEach(HostChaosRun::removeOrphanedJournal);
            return unsettled();
        });
        use(operator.live());
        Map<GroupId, Long> steps = new LinkedHashMap<>();
        await("Groups do not become idle", RECOVERY, () -> {
            // A host gives this advice only a moment after its last replica has gone.
            cluster.hosts().forEach(HostChaosRun::removeOrphanedJournal);
            List<GroupId> awake = cluster.groups().stream()
                    .filter(id ->
                            !Objects.equals(steps.get(id), cluster.group(id).stepCount()))
                    .toList();
            awake.forEach(id -> steps.put(id, cluster.group(id).stepCount()));
            return Stream.concat(awake.stream(), unsettled());
        });
    }

    private void use(List<GroupWorkload> groups) {
        Set<GroupId> unused = new LinkedHashSet<>();
        for (GroupWorkload group : groups) {
            unused.add(group.id);
            group.use().subscribe(none -> {}, simulation::fail, () -> unused.remove(group.id));
        }
        await("Groups do not answer", RECOVERY, unused::stream);
    }

    private Finding notConverged(String what) {
        boolean hasUnreadableFile = cluster.hosts().stream()
                .flatMap(host -> machines.logs(host).values().stream())
                .anyMatch(log -> DiskDamage.unreadableSegment(log.disk()).isPresent());
        if (hasUnreadableFile) {
            return Finding.progress(what).expectedAs(KnownLimit.WHOLE_FILE_UNREADABLE);
        }
        if (machines.hasReplicaAloneByItsLog()) {
            return Finding.progress(what).expectedAs(KnownLimit.ALONE_BY_ITS_DAMAGED_LOG);
        }
        Finding finding = outages.explain(Finding.progress(what), findings);
        if (finding.limit().isPresent() && !outages.stops(cluster.catalog())) {
            // A group that cannot recover must not keep the others from serving.
            findings.check(() -> use(operator.live().stream()
                    .filter(group -> !outages.stops(cluster.group(group.id)))
                    .toList()));
        }
        return finding;
    }

    /** The faults hit idle groups, so only the hosts can notice them. A group without a majority must harm no other. */
    private void serveUnderNewFaults() {
        List<NodeId> hosts = members().stream().map(SimHost::id).toList();
        LastingFaults faults = new LastingFaults(
                simulation,
                cluster.network(),
                hosts,
                id -> cluster.host(id.value()).process());
        List<NodeId> minority = faults.strike(hosts, (hosts.size() - 1) / 2, Optional.empty(), NodeId.of("c1"));
        List<ServingCheck<?, ?, ?>> checks = new ArrayList<>();
        List<Runnable> watchers = new ArrayList<>();
        for (GroupWorkload workload : operator.live()) {
            SafetyChecks log = cluster.group(workload.id).checks();
            if (new Quorum(log.membership()).isReached(voter -> !minority.contains(voter))) {
                var group = workload.serving();
                checks.add(new ServingCheck<>(simulation, cluster.network(), group, faults::isSound));
                RemoteWatcher watcher = new RemoteWatcher(
                        simulation, group.client(), log.committed().lastIndex());
                watchers.add(() -> watcher.requireCaughtUp(log));
            }
        }
        ServingCheck.run(simulation, findings, checks);
        watchers.forEach(findings::check);
        findings.check(() -> await(
                Finding::wording,
                "Hosts with a replica that serves are not ready",
                FAIL_OVER,
                () -> unreadyHosts(minority)));
        faults.end();
    }

    /** Groups without a majority must not make a host unready. */
    private Stream<Health> unreadyHosts(List<NodeId> minority) {
        return members().stream()
                .flatMap(host -> host.running().stream())
                .filter(host -> !minority.contains(host.id()) && !host.health().isReady())
                .filter(host -> operator.live().stream()
                        .flatMap(group -> host.replica(group.id.name()).stream())
                        .anyMatch(replica -> replica.node().health().isReady()))
                .map(RaftHost::health);
    }

    private List<SimHost> members() {
        return cluster.hosts().stream()
                .filter(host -> !cluster.catalog().checks().isOutside(host.id()))
                .toList();
    }

    private Stream<String> unsettled() {
        return Stream.concat(
                members().stream().flatMap(host -> unsettled(host).stream().map(what -> host.id() + " " + what)),
                operator.isDone() && backups.isDone() && machines.reserved.isEmpty()
                        ? Stream.empty()
                        : Stream.of("the operator waits"));
    }

    private Optional<String> unsettled(SimHost host) {
        RaftHost running = host.running().orElse(null);
        if (running == null) {
            return Optional.of("does not run");
        }
        Placement placement = running.placement();
        HostZoneCheck zones = new HostZoneCheck(placement);
        if (!placement.isBalanced() || !placement.problems().isEmpty()) {
            return Optional.of("sees " + placement
                    + placement.groups().values().stream()
                            .filter(group -> !group.readyHosts().equals(group.targetHosts())
                                    || !group.hosts().equals(group.targetHosts()))
                            .limit(2)
                            .toList());
        }
        if (!running.health().isReady()) {
            return Optional.of("is " + running.health());
        }
        List<GroupId> live = operator.live().stream().map(group -> group.id).toList();
        List<GroupId> listed =
                placement.groups().values().stream().map(GroupStatus::id).toList();
        List<GroupId> assigned = placement.groups().values().stream()
                .filter(group -> group.hosts().contains(host.id()))
                .map(GroupStatus::id)
                .toList();
        List<GroupId> learned = placement.groups().values().stream()
                .filter(group -> group.spec().learners().contains(host.id()))
                .map(GroupStatus::id)
                .toList();
        return difference("lists", listed, live)
                .or(zones::violation)
                .or(() -> difference(
                        "has directories of",
                        host.directory().groups(),
                        Stream.concat(assigned.stream(), learned.stream()).toList()))
                .or(() -> difference(
                        "is a learner with all commands in",
                        live.stream()
                                .filter(id -> isComplete(running, id, false))
                                .toList(),
                        learned))
                .or(() -> difference(
                        "is a voter with all commands in",
                        live.stream()
                                .filter(id -> isComplete(running, id, true))
                                .toList(),
                        assigned));
    }

    private boolean isComplete(RaftHost host, GroupId id, boolean votes) {
        SafetyChecks checks = cluster.group(id).checks();
        return checks.membership().hasMember(host.id())
                && checks.membership().hasVoter(host.id()) == votes
                && (!votes || checks.counts(host.id(), checks.membership()))
                && status(host, id)
                        .filter(status ->
                                status.lastApplied() == checks.committed().lastIndex())
                        .isPresent();
    }

    private static Optional<RaftStatus> status(RaftHost host, GroupId id) {
        return host.replica(id.name()).map(replica -> replica.node().status());
    }

    private static Optional<String> difference(String what, List<GroupId> found, List<GroupId> wanted) {
        List<GroupId> surplus =
                found.stream().filter(id -> !wanted.contains(id)).toList();
        List<GroupId> missing =
                wanted.stream().filter(id -> !found.contains(id)).toList();
        return surplus.isEmpty() && missing.isEmpty()
                ? Optional.empty()
                : Optional.of(what + " " + surplus + " instead of " + missing);
    }

    /** No client calls and no connection ends, so only the missing heartbeats can wake the idle followers. */
    private void failOver() {
        SimHost silent = machines.any(members());
        simulation.note(silent.id() + " pauses for good");
        silent.process().ifPresent(SimProcess::pause);
        List<RaftHost> others = members().stream()
                .filter(host -> !host.equals(silent))
                .flatMap(host -> host.running().stream())
                .toList();
        await(
                "Idle groups get no new leader",
                FAIL_OVER,
                () -> operator.live().stream()
                        .map(group -> group.id)
                        .filter(id ->
                                cluster.group(id).checks().membership().voters().size() > 2)
                        .filter(id -> others.stream()
                                .flatMap(host -> status(host, id).stream())
                                .noneMatch(status -> status.role() == Role.LEADER)));
    }

    private void await(String complaint, Duration limit, Supplier<Stream<?>> obstacles) {
        await(Finding::progress, complaint, limit, obstacles);
    }

    private void await(
            Function<String, Finding> kind, String complaint, Duration limit, Supplier<Stream<?>> obstacles) {
        Duration end = simulation.elapsed().plus(limit);
        while (true) {
            simulation.advance(POLL);
            List<?> left = obstacles.get().toList();
            if (left.isEmpty()) {
                return;
            }
            if (simulation.elapsed().compareTo(end) >= 0) {
                throw kind.apply(complaint + " within " + limit + ": " + left);
            }
        }
    }

    /** A host that lost a directory and was then drained keeps its journal, until an operator does what it advises. */
    private static void removeOrphanedJournal(SimHost host) {
        boolean isKept = host.running()
                .map(running -> running.placement().hosts().get(host.id()))
                .flatMap(HostStatus::problem)
                .filter(problem -> problem.contains("move the journal out"))
                .isPresent();
        if (isKept && host.directory().groups().isEmpty()) {
            host.kill(false);
            host.directory().journal().replace();
            host.start();
        }
    }

    private void checkProblems() {
        HostClient reader = machines.client("viewer");
        Flux<Void> load =
                Flux.fromIterable(operator.live()).map(GroupWorkload::serving).flatMap(HostChaosRun::probe);
        new ProblemCheck(
                        cluster.simulation(),
                        cluster.network(),
                        members(),
                        NodeId.of("viewer"),
                        ProblemCheck.ofHosts(reader, simulation.scheduler()),
                        load.then())
                .run();
        reader.close().subscribe();
    }

    private static <C, Q, R> Mono<Void> probe(ServingGroup<C, Q, R> group) {
        return group.probe().apply(group.client()).onErrorComplete(RaftException.class);
    }

    /** The report of a cluster at rest has every replica, raises no false alarm, and wakes no group. */
    private void requireCompleteReport() {
        HostClient client = machines.client("reader");
        RaftAdmin catalog =
                client.group(HostAdmin.CATALOG_GROUP, new CatalogCodecs()).admin();
        Set<Diagnosis.Cause> harmless =
                Set.of(Diagnosis.Cause.HEALTHY, Diagnosis.Cause.CLOCK, Diagnosis.Cause.STALLED_LATELY);
        LongSupplier stepCount = () -> cluster.groups().stream()
                .mapToLong(id -> cluster.group(id).stepCount())
                .sum();
        await(Finding::wording, "The report is not that of a cluster at rest", RECOVERY, () -> {
            long before = stepCount.getAsLong();
            List<MemberReport.Replica> told = new ArrayList<>();
            MemberReport.from(catalog, null)
                    .flatMapIterable(reports -> reports)
                    .flatMapIterable(MemberReport::replicas)
                    .onErrorComplete(RaftException.class)
                    .subscribe(told::add);
            simulation.advance(POLL.multipliedBy(3));
            int expected = members().stream()
                    .mapToInt(host -> 1 + host.directory().groups().size())
                    .sum();
            return told.size() != expected || stepCount.getAsLong() != before
                    ? Stream.of(told.size() + " of " + expected + " replicas, " + (stepCount.getAsLong() - before)
                            + " steps")
                    : told.stream()
                            .map(MemberReport.Replica::diagnosis)
                            .filter(found -> !harmless.contains(found.cause()));
        });
        client.close().subscribe();
    }
}
