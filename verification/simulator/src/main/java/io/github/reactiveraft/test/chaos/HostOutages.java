package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** Finds the groups of hosts that a known limit keeps from recovering, and checks what the hosts report of them. */
final class HostOutages {

    private static final Duration ANSWERED = Duration.ofSeconds(30);

    private final HostMachines machines;
    private final SimHosts cluster;

    /** @param culprits the members whose data is damaged or lost */
    private record Outage(String name, SimGroup group, KnownLimit limit, List<NodeId> culprits) {
        boolean hasMajority() {
            return limit == KnownLimit.DAMAGED_BEFORE_ADMISSION;
        }
    }

    HostOutages(HostMachines machines) {
        this.machines = machines;
        cluster = machines.cluster;
    }

    /** Returns the finding as an expected one if a group meets a known limit, and then checks the report. */
    Finding explain(Finding stuck, Findings findings) {
        List<Outage> outages = outages();
        if (outages.isEmpty()) {
            return stuck;
        }
        findings.check(() -> {
            List<Problem> report = report();
            outages.forEach(outage -> requireReported(outage, report));
        });
        outages.forEach(outage -> findings.expect(outage.limit(), stuck));
        return stuck.expectedAs(outages.get(0).limit());
    }

    /** Whether a known limit leaves this group without a majority. */
    boolean stops(SimGroup group) {
        return outages().stream().anyMatch(outage -> outage.group().equals(group) && !outage.hasMajority());
    }

    private List<Outage> outages() {
        Stream<Outage> ofGroups = cluster.groups().stream()
                .filter(id -> !machines.deleted.contains(id)
                        && machines.latest(id.name()).equals(id))
                .flatMap(id -> outage(id.name(), cluster.group(id)).stream());
        return Stream.concat(outage(HostAdmin.CATALOG_GROUP, cluster.catalog()).stream(), ofGroups)
                .toList();
    }

    private Optional<Outage> outage(String name, SimGroup group) {
        Membership now = group.checks().membership();
        List<NodeId> spoiled = now.members().keySet().stream()
                .filter(member -> isDamaged(group, member) || isLost(group, member))
                .toList();
        if (spoiled.isEmpty()) {
            return Optional.empty();
        }
        Predicate<NodeId> isLate =
                member -> now.dataOf(member) == 0 && now.voters().stream().anyMatch(voter -> now.dataOf(voter) != 0);
        Quorum quorum = new Quorum(now);
        if (!quorum.isReached(voter -> !spoiled.contains(voter))) {
            // If a group has come to depend on the only host that is ever damaged, that is no known limit.
            return Optional.of(new Outage(name, group, KnownLimit.MAJORITY_DAMAGED, spoiled))
                    .filter(outage -> machines.damagesMajority || spoiled.size() > 1);
        }
        if (!quorum.isReached(voter -> !spoiled.contains(voter) && !isLate.test(voter))) {
            return Optional.of(new Outage(name, group, KnownLimit.LATE_MEMBER_CANNOT_VOTE, spoiled));
        }
        List<NodeId> keptOut = spoiled.stream()
                .filter(member -> isLate.test(member) && isDamaged(group, member))
                .toList();
        return Optional.of(new Outage(name, group, KnownLimit.DAMAGED_BEFORE_ADMISSION, keptOut))
                .filter(outage -> !keptOut.isEmpty());
    }

    private boolean isDamaged(SimGroup group, NodeId member) {
        SimDisk disk = machines.logs(cluster.host(member.value())).get(group);
        return disk != null && disk.disk().names("").contains(MissingTailFile.NAME);
    }

    private static boolean isLost(SimGroup group, NodeId member) {
        Membership now = group.checks().membership();
        return group.checks().isLost(member)
                || (now.dataOf(member) != 0 && !group.checks().counts(member, now));
    }

    private List<Problem> report() {
        HostClient reader = machines.client("inspector");
        List<Problem> problems = new ArrayList<>();
        Disposable asking = ProblemCheck.ofHosts(reader, machines.world)
                .flatMapIterable(trees -> trees)
                .flatMap(tree -> Flux.fromStream(tree.all()))
                .onErrorComplete(RaftException.class)
                .subscribe(problems::add, cluster.simulation()::fail);
        cluster.simulation().runUntil(asking::isDisposed, ANSWERED);
        reader.close().subscribe();
        return problems;
    }

    /** The report must name a true cause, and a group without a majority must be said to have no leader. */
    private static void requireReported(Outage outage, List<Problem> report) {
        Set<ProblemCode> causes = outage.hasMajority()
                ? Set.of(ProblemCode.OTHER_CLUSTER, ProblemCode.LOG_DAMAGED)
                : Set.of(ProblemCode.LOG_DAMAGED, ProblemCode.DATA_LOST, ProblemCode.DATA_OUTDATED);
        // A problem with the identity of the catalog's replica is one of the whole host.
        List<Problem> own = report.stream()
                .filter(problem -> problem.group() == null || outage.name().equals(problem.group()))
                .toList();
        boolean hasCause = own.stream()
                .flatMap(problem -> problem.code() == ProblemCode.MAJORITY_LOST
                        ? problem.suspects().stream()
                        : Stream.ofNullable(problem.member()).filter(member -> causes.contains(problem.code())))
                .anyMatch(outage.culprits()::contains);
        boolean hasOutage = own.stream()
                .map(Problem::code)
                .anyMatch(code ->
                        code.isLackOfLeader() || code == ProblemCode.MAJORITY_LOST || code == ProblemCode.CREATING);
        Finding.requireWording(
                hasCause && (outage.hasMajority() || hasOutage),
                () -> "The report does not say that the data of " + outage.culprits() + " holds up " + outage.name()
                        + ": "
                        + own.stream()
                                .map(problem -> problem.code() + " " + problem.sentence())
                                .toList());
    }
}
