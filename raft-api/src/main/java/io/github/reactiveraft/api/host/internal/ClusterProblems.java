package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.compat.OlderSeverities;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Severity;
import io.github.reactiveraft.api.session.Problem.Subject;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts together what a placement and the members' reports say is wrong, and corrects what no one member can know. */
public final class ClusterProblems {

    /** The problems that are normal for a replica that is being added or removed. */
    private static final Set<ProblemCode> OF_MOVES =
            Set.of(ProblemCode.NOT_ADDED, ProblemCode.REMOVED, ProblemCode.NOT_STARTED);

    /** A host whose replica of the catalog has one of these does not take part in any group. */
    private static final Set<ProblemCode> OF_IDENTITY = Set.of(
            ProblemCode.NOT_ADDED,
            ProblemCode.REMOVED,
            ProblemCode.DATA_LOST,
            ProblemCode.DATA_OUTDATED,
            ProblemCode.OTHER_CLUSTER,
            ProblemCode.DIFFERENT_MEMBERS);

    /** Each replica of a host may report these, but they are about its process. */
    private static final Set<ProblemCode> OF_PROCESS = Set.of(ProblemCode.STALLED_LATELY, ProblemCode.HEAP_FULL);

    private final Placement placement;
    private final Map<NodeId, MemberReport> reports;
    private final boolean hasHosts;

    /** The member and the group of each replica that has given a report. */
    private final Set<List<?>> running = new HashSet<>();

    /** The groups with a leader that says so itself. The host that was asked for the placement may not hear it. */
    private final Set<String> led = new HashSet<>();

    private ClusterProblems(Placement placement, Map<NodeId, MemberReport> reports, boolean hasHosts) {
        this.placement = placement;
        this.reports = reports;
        this.hasHosts = hasHosts;
        reports.forEach((member, report) -> report.replicas().forEach(replica -> {
            running.add(Arrays.asList(member, nameOf(replica.group())));
            if (replica.role() == Role.LEADER && replica.isCurrent()) {
                led.add(nameOf(replica.group()));
            }
        }));
    }

    /**
     * All problems, for {@link io.github.reactiveraft.api.session.Problems#arrange}.
     *
     * @param catalog the diagnosis of the catalog on the host that was asked; null for single nodes
     */
    public static List<Problem> of(
            Placement placement, @Nullable Diagnosis catalog, Map<NodeId, MemberReport> reports) {
        ClusterProblems cluster = new ClusterProblems(placement, reports, catalog != null);
        List<Problem> all = cluster.all();
        if (catalog != null && cluster.running.isEmpty()) {
            all.addAll(Problem.of(
                    new Diagnosis(catalog.cause(), catalog.members(), "The catalog: " + catalog.sentence()),
                    HostAdmin.CATALOG_GROUP,
                    null));
        }
        return all;
    }

    private List<Problem> all() {
        List<Problem> told = reports.values().stream()
                .flatMap(MemberReport::allProblems)
                // A full quota is reported from the figures instead, with more detail.
                .filter(problem -> problem.code() != ProblemCode.QUOTA_FULL)
                .map(this::withListedGroup)
                .map(OlderSeverities::corrected)
                .toList();
        Set<NodeId> named = told.stream()
                .filter(problem -> problem.code().isObstacle())
                .map(Problem::member)
                .collect(Collectors.toSet());
        List<Problem> placed = placed(named)
                .filter(problem -> !(problem.code().isLackOfLeader() && led.contains(problem.group())))
                .toList();
        Map<String, ProblemCode> ofGroups = new HashMap<>();
        placed.stream()
                .filter(problem -> problem.member() == null)
                .forEach(problem -> ofGroups.put(problem.group(), problem.code()));
        List<Problem> weighed = BrokenConnections.blamed(
                told.stream()
                        // A host's CATCHING_UP only repeats the problem of one of its replicas.
                        .filter(problem -> !(problem.code() == ProblemCode.CATCHING_UP
                                && problem.group() == null
                                && named.contains(problem.member())))
                        .flatMap(problem -> weighed(problem, ofGroups.get(problem.group())).stream())
                        .toList(),
                (member, group) -> running.contains(Arrays.asList(member, group)));
        boolean isConnectionNamed = weighed.stream().anyMatch(problem -> problem.code() == ProblemCode.ONE_WAY);

        List<Problem> all = new ArrayList<>();
        for (Problem problem : placed) {
            if (problem.code() != ProblemCode.UNREACHABLE || !hasReport(problem.member())) {
                all.add(problem);
            } else if (!isConnectionNamed) {
                all.add(problem.as(
                        ProblemCode.ONE_WAY,
                        problem.member() + " runs, but does not answer "
                                + Objects.toString(problem.subject().reporter(), "another member")
                                + ": check the network between them"));
            }
        }
        for (HostStatus host : placement.hosts().values()) {
            if (host.isUp() && !hasReport(host.id()) && !named.contains(host.id())) {
                all.add(noReport(host.id()));
            } else if (!host.isUp() && host.isDraining() && named.contains(host.id())) {
                all.add(Problem.of(
                        ProblemCode.UNREACHABLE,
                        null,
                        host.id(),
                        "Host " + host.id()
                                + " does not answer, and is drained: start it, or, if it is gone for good, run 'raft hosts remove "
                                + host.id() + "' once it has no replicas"));
            }
        }
        all.addAll(weighed);
        return withCausesOfElections(all);
    }

    /**
     * Adds the members that the catalog's voters blame for its lack of a leader to the problems that follow from that
     * lack. A learner asks for no votes, so it cannot name them, and no creation or deletion of a group can end
     * meanwhile.
     */
    private List<Problem> withCausesOfElections(List<Problem> all) {
        Set<NodeId> blamed = all.stream()
                .filter(this::isLackOfCatalogLeader)
                .flatMap(problem -> problem.suspects().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        all.replaceAll(problem -> {
            boolean waits = problem.code() == ProblemCode.CREATING
                    || problem.code() == ProblemCode.DELETING
                    || (isLackOfCatalogLeader(problem) && problem.suspects().isEmpty());
            return waits
                    ? problem.suspecting(Stream.concat(problem.suspects().stream(), blamed.stream())
                            .distinct()
                            .toList())
                    : problem;
        });
        return all;
    }

    private boolean isLackOfCatalogLeader(Problem problem) {
        return problem.code().isLackOfLeader()
                && HostAdmin.CATALOG_GROUP.equals(problem.group())
                && !led.contains(problem.group());
    }

    private boolean hasReport(@Nullable NodeId member) {
        return member != null
                && reports.containsKey(member)
                && !reports.get(member).replicas().isEmpty();
    }

    private Problem noReport(NodeId member) {
        return Problem.of(
                ProblemCode.NO_REPORT,
                null,
                member,
                member + " has given no report, so its own problems may be missing here: "
                        + (reports.containsKey(member) ? "upgrade it" : "try again, or look at its health"));
    }

    /** The placement of single nodes has its own name for their group. */
    private String nameOf(String group) {
        return hasHosts ? group : placement.groups().firstKey();
    }

    private Problem withListedGroup(Problem problem) {
        String group = Optional.ofNullable(problem.group())
                .filter(name ->
                        !(hasHosts && name.equals(HostAdmin.CATALOG_GROUP) && OF_IDENTITY.contains(problem.code())))
                .filter(name -> !(hasHosts && OF_PROCESS.contains(problem.code())))
                .map(this::nameOf)
                .orElse(null);
        return problem.with(
                new Subject(group, problem.member(), problem.subject().reporter()));
    }

    /**
     * What the placement says, unless a report has the same in more detail.
     *
     * @param named the members that the reports find fault with
     */
    private Stream<Problem> placed(Set<NodeId> named) {
        if (placement instanceof PlacementReport coded && !coded.found().isEmpty()) {
            return coded.found().stream().filter(problem -> !isInOwnReport(problem));
        }
        boolean areAllTold = !hasHosts && placement.hosts().keySet().stream().allMatch(this::isToldOrDown);
        return Stream.concat(
                placement.hosts().values().stream()
                        .filter(host -> hasHosts || !named.contains(host.id()))
                        .flatMap(host -> withoutCode(host).stream()),
                placement.groups().values().stream()
                        .filter(group -> !areAllTold || group.leader().leader().isEmpty())
                        .flatMap(group -> withoutCode(group).stream()));
    }

    private boolean isToldOrDown(NodeId member) {
        return hasReport(member)
                || !Objects.requireNonNull(placement.hosts().get(member)).isUp();
    }

    private boolean isInOwnReport(Problem problem) {
        MemberReport own = problem.member() == null ? null : reports.get(problem.member());
        return own != null && own.hasCodes() && problem.code() != ProblemCode.UNREACHABLE;
    }

    /** The problem of a host, from a placement that has sentences without codes. */
    private static Optional<Problem> withoutCode(HostStatus host) {
        ProblemCode code = host.isUp() ? ProblemCode.OTHER : ProblemCode.UNREACHABLE;
        return host.problem().map(text -> Problem.of(code, null, host.id(), text));
    }

    private static Optional<Problem> withoutCode(GroupStatus group) {
        String name = group.id().name();
        if (group.leader().leader().isPresent()) {
            return group.problem().map(text -> Problem.of(ProblemCode.OTHER, name, null, text));
        }
        return Optional.of(Problem.of(
                        ProblemCode.NO_LEADER, name, null, group.problem().orElse("Group " + name + " has no leader"))
                .with(Severity.OUTAGE)
                .suspecting(group.hosts()));
    }

    /**
     * A replica does not know whether its group has a leader, or is being moved.
     *
     * @param ofGroup what the placement says of the replica's group, if anything
     */
    private Optional<Problem> weighed(Problem problem, @Nullable ProblemCode ofGroup) {
        ProblemCode code = problem.code();
        GroupStatus group = problem.group() == null ? null : placement.groups().get(problem.group());
        boolean isUnlisted = hasHosts
                && group == null
                && problem.group() != null
                && !HostAdmin.CATALOG_GROUP.equals(problem.group());
        if (isUnlisted && OF_MOVES.contains(code)) {
            // The group was deleted, and that host has not heard of it yet; or it is newer than the placement.
            return Optional.empty();
        }
        if (group == null || (!hasHosts && !code.isLackOfLeader())) {
            return Optional.of(problem);
        }
        boolean isUnderWay = ofGroup == ProblemCode.CREATING || ofGroup == ProblemCode.DELETING;
        boolean isMoving = !group.hosts().equals(group.targetHosts())
                || !group.hosts().contains(problem.subject().reporter());
        boolean lacksLeader = group.leader().leader().isEmpty() && !led.contains(problem.group());
        if ((code.isLackOfLeader() && lacksLeader)
                || (isUnderWay && (code.isSilence() || OF_MOVES.contains(code) || code.isLackOfLeader()))
                || (isMoving && code == ProblemCode.REMOVED)) {
            return Optional.empty();
        }
        Problem weighed = code == ProblemCode.ELECTION || (isMoving && OF_MOVES.contains(code))
                ? problem.with(Severity.WARNING)
                : problem;
        if (lacksLeader && (code == ProblemCode.NOT_ADDED || code == ProblemCode.CHANGING_MEMBERS)) {
            // Only a leader adds a replica.
            weighed = weighed.suspecting(group.hosts());
        }
        return Optional.of(
                switch (code) {
                    // Hosts add their replicas by themselves, so the advice for a single node would mislead.
                    case NOT_ADDED ->
                        weighed.as(
                                isMoving ? ProblemCode.CATCHING_UP : ProblemCode.BEHIND,
                                problem.member() + " has no data of the group yet, and waits for the leader to add it");
                    // An error, because no probe shows it: only a single node fails its liveness probe for this.
                    case HANDLER_DISABLED -> weighed.with(Severity.ERROR);
                    case MOVE_REFUSED -> weighed.suspecting(group.targetHosts());
                    default -> weighed;
                });
    }
}
