package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.internal.PlacementReport;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.host.internal.catalog.AdoptedGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import io.github.reactiveraft.core.protocol.Quorum;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a view of the cluster for operators, with what is wrong and the next step. */
public final class Placements {
    private static final String MANUAL = " in docs/operate/hosts.md";

    private Placements() {}

    /**
     * Lists and counts the groups of one name, or all if it is empty. Only then it tells whether they are balanced.
     *
     * @param self the host that has this view
     */
    public static PlacementReport of(ClusterView view, NodeId self, String name) {
        Collection<CatalogGroup> listed = name.isEmpty()
                ? view.catalog().groups().values()
                : view.catalog().named(name);
        SortedMap<String, GroupStatus> groups = new TreeMap<>();
        listed.forEach(group -> groups.put(group.id().name(), status(view, group)));
        SortedMap<NodeId, HostStatus> hosts = new TreeMap<>();
        for (CatalogHost host : view.hosts()) {
            NodeId id = host.id();
            long replicas = listed.stream().filter(group -> group.isHeldBy(id)).count();
            long leaders = groups.values().stream()
                    .filter(group -> group.leader().leader().equals(Optional.of(id)))
                    .count();
            String address =
                    view.members().members().getOrDefault(id, Member.UNKNOWN).address();
            hosts.put(
                    id,
                    new PlacementReport.Host(
                            id,
                            address,
                            host.zone(),
                            host.kinds(),
                            view.isUp(id),
                            !host.isActive(),
                            view.members().hasVoter(id),
                            (int) replicas,
                            (int) leaders,
                            problem(view, self, host).map(Problem::sentence)));
        }
        boolean isSettled = name.isEmpty() && isSettled(view);
        return new PlacementReport(
                hosts,
                groups,
                isSettled && listed.stream().allMatch(group -> isInPlace(view, group)),
                view.catalog().isPaused(),
                isSettled,
                Optional.ofNullable(view.catalog().forClients(AdoptedGroup.FORMER_NAME))
                        .map(main -> main.id().name())
                        .orElse(AdoptedGroup.FORMER_NAME),
                name.isEmpty()
                        ? Stream.concat(problems(view, self).stream(), ZoneRisks.warnings(view))
                                .toList()
                        : List.of());
    }

    /** Of all hosts and groups, without the warnings about zones. */
    public static List<Problem> problems(ClusterView view, NodeId self) {
        return Stream.concat(
                        view.hosts().stream().flatMap(host -> problem(view, self, host).stream()),
                        view.catalog().groups().values().stream().flatMap(group -> problems(view, group)))
                .toList();
    }

    /** Whether the hosts have nothing left to do without an operator. */
    private static boolean isSettled(ClusterView view) {
        return !view.reports().isEmpty()
                && view.isComplete()
                && view.catalog().groups().values().stream()
                        .allMatch(group -> isInPlace(view, group) || isStuck(view, group))
                && ReplicaPlanner.plan(view, true).isEmpty()
                && LeaderPlanner.plan(view).isEmpty();
    }

    private static boolean isInPlace(ClusterView view, CatalogGroup group) {
        LeaderPreference preference = new LeaderPreference(view, group);
        Set<NodeId> preferred = new TreeSet<>(preference.requiredVoters());
        preferred.addAll(preference.leaders());
        return view.isHealthy(group)
                && !isMisplaced(view, group)
                && readyLearners(view, group).equals(group.spec().learners())
                && (view.avoided().containsAll(preferred)
                        || view.leader(group)
                                .leader()
                                .filter(preferred::contains)
                                .isPresent());
    }

    private static boolean isStuck(ClusterView view, CatalogGroup group) {
        return view.reports().keySet().stream()
                        .anyMatch(host -> !view.replica(group, host).problem().isEmpty())
                || (group.isServing() && !view.hasLeader(group) && hasLostMajority(view, group))
                || (view.isHealthy(group) && lacksHosts(view, group));
    }

    private static boolean lacksHosts(ClusterView view, CatalogGroup group) {
        return group.target().size() < view.catalog().voterCount(group.spec());
    }

    private static boolean hasLostMajority(ClusterView view, CatalogGroup group) {
        return 2 * empty(view, group).size() >= group.assignment().voters().size();
    }

    private static List<NodeId> empty(ClusterView view, CatalogGroup group) {
        return group.assignment().voters().stream()
                .filter(host -> view.replica(group, host).state() == HostReport.State.EMPTY)
                .toList();
    }

    private static boolean isMisplaced(ClusterView view, CatalogGroup group) {
        return group.target().size() != view.catalog().voterCount(group.spec())
                || !group.target().stream()
                        .allMatch(host -> view.catalog().host(host).isActive());
    }

    private static Optional<Problem> problem(ClusterView view, NodeId self, CatalogHost host) {
        NodeId id = host.id();
        if (view.isUp(id)) {
            return view.report(id)
                    .problem()
                    .or(() -> HostReport.Fault.of(
                            ProblemCode.OTHER,
                            view.report(id).canWrite()
                                    ? ""
                                    : "Host " + id + " gets no replicas, because it cannot write: check its disk"))
                    .map(fault -> Problem.of(fault.code(), null, id, fault.text()));
        }
        // The advice to replace the host needs a majority of the catalog, which adds and drains hosts.
        String advice = new Quorum(view.members()).isReached(view::isUp)
                ? ": if it runs, check the network, and otherwise start it. If its disk or its machine is lost, see 'Replace a host'"
                : ", which reaches too few hosts for a majority, and may be cut off itself: check the network, and start the hosts that are down. Only if they are lost for good, see 'Recover from one host'";
        return Optional.of(Problem.of(
                        ProblemCode.UNREACHABLE,
                        new Problem.Subject(null, id, self),
                        Problem.Wording.whole("Host " + id + " does not answer " + self + advice + MANUAL)))
                .filter(silence -> host.isActive());
    }

    private static GroupStatus status(ClusterView view, CatalogGroup group) {
        SortedSet<NodeId> ready = new TreeSet<>(group.assignment().holders());
        SortedSet<NodeId> readyLearners = readyLearners(view, group);
        ready.removeIf(host -> !view.replica(group, host).isReady() || readyLearners.contains(host));
        return new PlacementReport.Group(
                group.id(),
                group.spec(),
                group.clusterId(),
                group.assignment().voters(),
                group.target(),
                Collections.unmodifiableSortedSet(ready),
                view.leader(group),
                problem(view, group),
                readyLearners,
                new LeaderPreference(view, group).requiredVoters());
    }

    private static SortedSet<NodeId> readyLearners(ClusterView view, CatalogGroup group) {
        SortedSet<NodeId> ready = new TreeSet<>(group.spec().learners());
        ready.removeIf(host -> !view.replica(group, host).isReady()
                || group.assignment().voters().contains(host));
        return Collections.unmodifiableSortedSet(ready);
    }

    /** The sentence of the group's first problem. */
    public static Optional<String> problem(ClusterView view, CatalogGroup group) {
        return problems(view, group).findFirst().map(Problem::sentence);
    }

    /** Completes what a host says of its replica. */
    public static String ofReplica(@Nullable CatalogGroup group, NodeId host, String problem) {
        return group == null || group.isHeldBy(host)
                ? problem
                : problem + ". It has moved away, so a restart of the group deletes that replica";
    }

    private static Stream<Problem> problems(ClusterView view, CatalogGroup group) {
        String name = group.id().name();
        Stream<Problem> ofReplicas = view.reports().keySet().stream()
                .flatMap(host -> view.replica(group, host).problem().stream()
                        .map(fault -> Problem.of(
                                fault.code() != ProblemCode.OTHER || view.runs(host, group.id())
                                        ? fault.code()
                                        : ProblemCode.STOPPED,
                                name,
                                host,
                                "Group " + name + " on " + host + ": " + ofReplica(group, host, fault.text()))))
                // All are errors, even a disabled handler: no probe of a host shows that, unlike a single node's.
                .map(problem -> problem.with(Problem.Severity.ERROR))
                // A refused move follows from the problem of the replica that it waits for.
                .sorted(Comparator.comparing(problem -> problem.code() == ProblemCode.MOVE_REFUSED));
        return Stream.concat(ofReplicas, Stream.ofNullable(ofWholeGroup(view, group)));
    }

    private static @Nullable Problem ofWholeGroup(ClusterView view, CatalogGroup group) {
        List<NodeId> down = group.assignment().holders().stream()
                .filter(host -> !view.isUp(host))
                .toList();
        int wanted = view.catalog().voterCount(group.spec());
        if (group.isDeleted()) {
            Collection<NodeId> awaited = CatalogPlanner.undeleted(view, group);
            return about(
                            group,
                            ProblemCode.DELETING,
                            " is being deleted, and waits for " + awaited
                                    + ": start those that are down, or see 'Replace a host'" + MANUAL)
                    .suspecting(awaited);
        }
        if (group.clusterId().isEmpty()) {
            return about(
                            group,
                            ProblemCode.CREATING,
                            " is being created: a majority of its " + wanted + " hosts must be up")
                    .suspecting(group.target());
        }
        if (view.hasLeader(group)
                && lacksHosts(view, group)
                && !group.assignment().isMoving()) {
            return about(
                    group,
                    ProblemCode.TOO_FEW_REPLICAS,
                    " has " + group.target().size() + " of its " + wanted
                            + " replicas: start or add hosts that know the kind "
                            + group.spec().kind());
        }
        if (view.hasLeader(group)) {
            String risk = ZoneRisks.ofDelayedBalancing(view, group);
            return risk == null ? null : about(group, ProblemCode.ZONE_MAJORITY, risk);
        }
        if (down.isEmpty() && hasLostMajority(view, group)) {
            return about(
                            group,
                            ProblemCode.MAJORITY_LOST,
                            " has lost its majority, because its replicas on " + empty(view, group)
                                    + " are empty: bring their directories back, or see docs/operate/hosts.md")
                    .suspecting(empty(view, group));
        }
        String remedy = down.isEmpty()
                ? "if that lasts, run raft diagnose --group " + group.id().name()
                : "start " + down;
        boolean isHandover = isHandover(view, group);
        return about(group, isHandover ? ProblemCode.ELECTION : ProblemCode.NO_LEADER, " has no leader: " + remedy)
                .with(isHandover ? Problem.Severity.WARNING : Problem.Severity.OUTAGE)
                .suspecting(group.assignment().voters());
    }

    /**
     * Whether all voters run, and one has had a leader a moment ago. No report names a leader then, if the former one
     * has reported since it gave way, and the new one not yet.
     */
    private static boolean isHandover(ClusterView view, CatalogGroup group) {
        List<HostReport.Replica> voters = group.assignment().voters().stream()
                .map(host -> view.replica(group, host))
                .toList();
        return voters.stream().anyMatch(HostReport.Replica::isReady)
                && voters.stream()
                        .allMatch(one ->
                                one.problem().isEmpty() && (one.isReady() || one.state() == HostReport.State.RUNNING));
    }

    private static Problem about(CatalogGroup group, ProblemCode code, String predicate) {
        return Problem.of(code, group.id().name(), null, "Group " + group.id().name() + predicate);
    }
}
