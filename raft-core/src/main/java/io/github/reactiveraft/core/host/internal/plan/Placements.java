package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.internal.PlacementReport;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.core.host.internal.catalog.AdoptedGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes a view of the cluster for operators, with what is wrong and the next step. */
public final class Placements {
    private Placements() {}

    /** Lists and counts the groups of one name, or all if it is empty. Only then it tells whether they are balanced. */
    public static PlacementReport of(ClusterView view, String name) {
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
                            problem(view, host)));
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
                        .orElse(AdoptedGroup.FORMER_NAME));
    }

    /** That of this host, or else of a group, or else of another host. */
    public static Optional<String> firstProblem(ClusterView view, NodeId self) {
        return problem(view, view.catalog().host(self))
                .or(() -> view.catalog().groups().values().stream()
                        .flatMap(group -> problem(view, group).stream())
                        .findFirst())
                .or(() -> view.hosts().stream()
                        .flatMap(host -> problem(view, host).stream())
                        .findFirst());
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
        Set<NodeId> preferred = group.spec().preferredLeaders();
        return view.isHealthy(group)
                && !isMisplaced(view, group)
                && readyLearners(view, group).equals(group.spec().learners())
                && (preferred.isEmpty()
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

    private static Optional<String> problem(ClusterView view, CatalogHost host) {
        if (view.isUp(host.id()) && !view.report(host.id()).canWrite()) {
            return Optional.of(
                    "Host " + host.id()
                            + " gets no replicas, because its disk is full or has stalled: check the device and its free space");
        }
        if (view.isUp(host.id())) {
            return Optional.of(view.report(host.id()).problem()).filter(text -> !text.isEmpty());
        }
        return host.isActive()
                ? Optional.of(
                        "Host " + host.id()
                                + " does not answer the host that was asked: if it runs, check the network; else start it, also with an empty directory if its disk is lost; drain it if it is gone for good")
                : Optional.empty();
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
                readyLearners);
    }

    private static SortedSet<NodeId> readyLearners(ClusterView view, CatalogGroup group) {
        SortedSet<NodeId> ready = new TreeSet<>(group.spec().learners());
        ready.removeIf(host -> !view.replica(group, host).isReady()
                || group.assignment().voters().contains(host));
        return Collections.unmodifiableSortedSet(ready);
    }

    public static Optional<String> problem(ClusterView view, CatalogGroup group) {
        return Optional.ofNullable(predicate(view, group))
                .map(text -> "Group " + group.id().name() + text);
    }

    /** Balancing spreads a group over the zones, but not while it is paused or waits for a host. */
    private static @Nullable String zoneRisk(ClusterView view, CatalogGroup group) {
        if ((view.isEveryHostUp() && !view.catalog().isPaused())
                || !group.spec().hosts().isEmpty()
                || !group.spec().preferredLeaders().isEmpty()) {
            return null;
        }
        List<String> used = group.target().stream()
                .map(host -> view.catalog().host(host).zone())
                .toList();
        boolean hasFreeZone = view.hosts().stream()
                .anyMatch(host -> view.isUp(host.id())
                        && host.accepts(group.spec())
                        && !host.zone().isEmpty()
                        && !used.contains(host.zone())
                        && !group.spec().learners().contains(host.id()));
        return used.stream()
                .filter(zone -> hasFreeZone
                        && !zone.isEmpty()
                        && 2 * Collections.frequency(used, zone) > Math.max(2, used.size()))
                .findAny()
                .map(zone -> " has its majority in the zone " + zone
                        + " until balancing goes on: resume that, and start or drain the hosts that are down")
                .orElse(null);
    }

    private static @Nullable String predicate(ClusterView view, CatalogGroup group) {
        for (NodeId host : view.reports().keySet()) {
            String problem = view.replica(group, host).problem();
            if (!problem.isEmpty()) {
                return " on " + host + ": " + problem
                        + (group.isHeldBy(host)
                                ? ""
                                : ". It has moved away, so a restart of the group deletes that replica");
            }
        }
        if (group.isDeleted()) {
            return " is being deleted, and waits for " + CatalogPlanner.undeleted(view, group)
                    + ": start those that are down, or drain them if they are gone for good";
        }
        if (group.clusterId().isEmpty()) {
            return " is being created: a majority of its " + view.catalog().voterCount(group.spec())
                    + " hosts must be up";
        }
        if (view.hasLeader(group)) {
            return lacksHosts(view, group) && !group.assignment().isMoving()
                    ? " has " + group.target().size() + " of its "
                            + view.catalog().voterCount(group.spec())
                            + " replicas: start or add hosts that know the kind "
                            + group.spec().kind()
                    : zoneRisk(view, group);
        }
        List<NodeId> down = group.assignment().holders().stream()
                .filter(host -> !view.isUp(host))
                .toList();
        if (down.isEmpty() && hasLostMajority(view, group)) {
            return " has lost its majority, because its replicas on " + empty(view, group)
                    + " are empty: bring their directories back, or see docs/operate/hosts.md";
        }
        return " has no leader: "
                + (down.isEmpty()
                        ? "if that lasts, run raft diagnose --group "
                                + group.id().name()
                        : "start " + down);
    }
}
