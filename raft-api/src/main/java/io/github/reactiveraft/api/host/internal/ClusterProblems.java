package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Severity;
import io.github.reactiveraft.api.session.Problem.Subject;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts together what a placement and the members' reports say is wrong, and corrects what no one member can know. */
public final class ClusterProblems {

    /** A replica that comes or goes has these as a matter of course. */
    private static final Set<ProblemCode> OF_MOVES =
            Set.of(ProblemCode.NOT_ADDED, ProblemCode.REMOVED, ProblemCode.NOT_STARTED);

    private final Placement placement;
    private final Map<NodeId, MemberReport> reports;
    private final boolean hasHosts;

    private ClusterProblems(Placement placement, Map<NodeId, MemberReport> reports, boolean hasHosts) {
        this.placement = placement;
        this.reports = reports;
        this.hasHosts = hasHosts;
    }

    /**
     * All problems, for {@link io.github.reactiveraft.api.session.Problems#arrange}.
     *
     * @param catalog the diagnosis of the catalog on the host that was asked; null for single nodes
     */
    public static List<Problem> of(
            Placement placement, @Nullable Diagnosis catalog, Map<NodeId, MemberReport> reports) {
        ClusterProblems cluster = new ClusterProblems(placement, reports, catalog != null);
        List<Problem> told = cluster.withConnectionsBlamed(cluster.told());
        Set<NodeId> named = told.stream()
                .filter(problem -> problem.code().isObstacle())
                .map(Problem::member)
                .collect(Collectors.toSet());
        List<Problem> placed = cluster.placed(named);
        Map<String, ProblemCode> ofGroups = new HashMap<>();
        placed.stream()
                .filter(problem -> problem.member() == null)
                .forEach(problem -> ofGroups.put(problem.group(), problem.code()));

        List<Problem> all = new ArrayList<>(placed);
        told.forEach(problem ->
                cluster.weighed(problem, ofGroups.get(problem.group())).ifPresent(all::add));
        if (catalog != null
                && reports.values().stream()
                        .allMatch(report -> report.replicas().isEmpty())) {
            all.addAll(Problem.of(
                    new Diagnosis(catalog.cause(), catalog.members(), "The catalog: " + catalog.sentence()),
                    HostAdmin.CATALOG_GROUP,
                    null));
        }
        placement.hosts().values().stream()
                .filter(host -> host.isUp() && !cluster.hasReport(host.id()) && !named.contains(host.id()))
                .forEach(host -> all.add(cluster.noReport(host.id())));
        return all;
    }

    private boolean hasReport(NodeId member) {
        return reports.containsKey(member) && !reports.get(member).replicas().isEmpty();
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
    private List<Problem> told() {
        return reports.values().stream()
                .flatMap(MemberReport::allProblems)
                .map(problem -> hasHosts
                        ? problem
                        : problem.with(new Subject(
                                placement.groups().firstKey(),
                                problem.member(),
                                problem.subject().reporter())))
                .toList();
    }

    /**
     * What the placement says, unless a report has the same in more detail.
     *
     * @param named the members that the reports find fault with
     */
    private List<Problem> placed(Set<NodeId> named) {
        if (placement instanceof PlacementReport coded && !coded.found().isEmpty()) {
            return coded.found().stream()
                    .filter(problem -> !isInOwnReport(problem))
                    .toList();
        }
        boolean areAllTold = !hasHosts && placement.hosts().keySet().stream().allMatch(this::isToldOrDown);
        return Stream.concat(
                        placement.hosts().values().stream()
                                .filter(host -> hasHosts || !named.contains(host.id()))
                                .flatMap(host -> withoutCode(host).stream()),
                        placement.groups().values().stream()
                                .filter(group ->
                                        !areAllTold || group.leader().leader().isEmpty())
                                .flatMap(group -> withoutCode(group).stream()))
                .toList();
    }

    private boolean isToldOrDown(NodeId member) {
        return hasReport(member)
                || !Objects.requireNonNull(placement.hosts().get(member)).isUp();
    }

    private boolean isInOwnReport(Problem problem) {
        MemberReport own = problem.member() == null ? null : reports.get(problem.member());
        return own != null && own.hasCodes() && problem.code() != ProblemCode.UNREACHABLE;
    }

    /** The placement of single nodes, or that from a host of 0.5, has only sentences. */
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
        boolean isUnderWay = ofGroup == ProblemCode.CREATING || ofGroup == ProblemCode.DELETING;
        if ((isUnderWay && (code.isSilence() || OF_MOVES.contains(code) || code.isLackOfLeader()))
                || (code.isLackOfLeader()
                        && group != null
                        && group.leader().leader().isEmpty())) {
            return Optional.empty();
        }
        boolean isMoving = group != null
                && (!group.hosts().equals(group.targetHosts())
                        || !group.hosts().contains(problem.subject().reporter()));
        return Optional.of(
                (isMoving && OF_MOVES.contains(code)) || (code == ProblemCode.ELECTION && group != null)
                        ? problem.with(Severity.WARNING)
                        : problem);
    }

    /**
     * Each end of a broken connection blames the other. The subject is the end that more connections fail for, or else
     * the one that gives no report or is not ready. Then that member's word that others are silent counts against
     * itself.
     */
    private List<Problem> withConnectionsBlamed(List<Problem> told) {
        Map<NodeId, Set<NodeId>> cutFrom = new HashMap<>();
        for (Problem problem : told) {
            if (problem.code() == ProblemCode.ONE_WAY || isSilenceOfLiveMember(problem)) {
                NodeId reporter = problem.subject().reporter();
                cutFrom.computeIfAbsent(problem.member(), first -> new HashSet<>())
                        .add(reporter);
                cutFrom.computeIfAbsent(reporter, first -> new HashSet<>()).add(problem.member());
            }
        }
        Set<NodeId> unready = told.stream()
                .filter(Problem::affectsProbes)
                .map(problem -> problem.subject().reporter())
                .collect(Collectors.toSet());
        Comparator<NodeId> blame = Comparator.comparing(
                        (NodeId end) -> cutFrom.getOrDefault(end, Set.of()).size())
                .thenComparing(end -> !reports.containsKey(end))
                .thenComparing(unready::contains)
                .thenComparing(Comparator.naturalOrder());
        List<Problem> blamed = told.stream()
                .map(problem -> problem.code() == ProblemCode.ONE_WAY
                                && blame.compare(problem.subject().reporter(), problem.member()) > 0
                        ? aboutReporter(problem)
                        : problem)
                .toList();
        Set<NodeId> cutOff = blamed.stream()
                .filter(problem -> problem.code() == ProblemCode.ONE_WAY)
                .map(Problem::member)
                .collect(Collectors.toSet());
        return blamed.stream()
                .map(problem -> isSilenceOfLiveMember(problem)
                                && cutOff.contains(problem.subject().reporter())
                        ? aboutReporter(problem)
                        : problem)
                .toList();
    }

    private boolean isSilenceOfLiveMember(Problem problem) {
        return problem.code().isSilence() && problem.member() != null && reports.containsKey(problem.member());
    }

    private static Problem aboutReporter(Problem problem) {
        NodeId reporter = problem.subject().reporter();
        return problem.with(new Subject(problem.group(), reporter, reporter));
    }
}
