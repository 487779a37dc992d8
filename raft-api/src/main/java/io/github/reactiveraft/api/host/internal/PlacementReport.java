package io.github.reactiveraft.api.host.internal;

import static io.github.reactiveraft.api.session.Fields.escape;
import static io.github.reactiveraft.api.session.Fields.unescape;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.compat.PlainSpecs;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A placement, and its form as text. Readers ignore the lines and trailing fields of later releases.
 *
 * @param isSettled whether it is balanced, but for groups that need an operator
 * @param mainName that of the {@link #mainGroup}, if there is one
 * @param found the problems with their codes; empty for single nodes, and from a host of 0.5
 */
public record PlacementReport(
        SortedMap<NodeId, HostStatus> hosts,
        SortedMap<String, GroupStatus> groups,
        boolean isBalanced,
        boolean isBalancingPaused,
        boolean isSettled,
        String mainName,
        List<Problem> found)
        implements Placement {
    public PlacementReport {
        hosts = Collections.unmodifiableSortedMap(hosts);
        groups = Collections.unmodifiableSortedMap(groups);
    }

    /** The status of a host. */
    public record Host(
            NodeId id,
            String address,
            String zone,
            SortedSet<String> kinds,
            boolean isUp,
            boolean isDraining,
            boolean isCatalogVoter,
            int replicaCount,
            int leaderCount,
            Optional<String> problem)
            implements HostStatus {}

    /**
     * The status of a group.
     *
     * @param requiredVoters the preferred hosts that must vote
     */
    public record Group(
            GroupId id,
            GroupSpec spec,
            Optional<ClusterId> clusterId,
            SortedSet<NodeId> hosts,
            SortedSet<NodeId> targetHosts,
            SortedSet<NodeId> readyHosts,
            LeaderChange leader,
            Optional<String> problem,
            SortedSet<NodeId> readyLearners,
            SortedSet<NodeId> requiredVoters)
            implements GroupStatus {}

    @Override
    public Optional<GroupStatus> mainGroup() {
        return Optional.ofNullable(groups.get(mainName));
    }

    @Override
    public List<String> zoneAdvice() {
        return found.stream()
                .filter(one -> one.code() == ProblemCode.ZONE_MAJORITY || one.code() == ProblemCode.ZONE_MISSING)
                .filter(one -> one.severity() == Problem.Severity.WARNING)
                .map(Problem::sentence)
                .toList();
    }

    static SortedSet<NodeId> requiredVoters(GroupStatus group) {
        return group instanceof Group full
                ? full.requiredVoters()
                : group.spec().preferredLeaders();
    }

    public String encode() {
        List<String> lines =
                new ArrayList<>(List.of(Fields.line("placement", isBalanced, isBalancingPaused, isSettled, mainName)));
        for (HostStatus host : hosts.values()) {
            lines.add(Fields.line(
                    "host",
                    host.id(),
                    escape(host.address()),
                    host.zone(),
                    host.kinds(),
                    host.isUp(),
                    host.isDraining(),
                    host.isCatalogVoter(),
                    host.replicaCount(),
                    host.leaderCount(),
                    host.problem().map(Fields::escape)));
        }
        for (GroupStatus group : groups.values()) {
            GroupSpec plain = PlainSpecs.of(group.spec());
            String line = Fields.line(
                    "group",
                    group.id(),
                    plain,
                    group.clusterId(),
                    group.hosts(),
                    group.targetHosts(),
                    group.readyHosts(),
                    group.leader().term(),
                    group.leader().leader(),
                    group.problem().map(Fields::escape));
            lines.add(plain.equals(group.spec()) ? line : Fields.line(line, roles(group)));
        }
        found.forEach(problem -> lines.add(problem.encode()));
        return String.join("\n", lines);
    }

    private static String roles(GroupStatus group) {
        GroupSpec older = PlainSpecs.withoutZones(group.spec(), requiredVoters(group));
        String fields = Fields.line(older, group.readyLearners());
        return older.equals(group.spec()) ? fields : Fields.line(fields, group.spec(), requiredVoters(group));
    }

    public static Placement decode(String text) {
        SortedMap<NodeId, HostStatus> hosts = new TreeMap<>();
        SortedMap<String, GroupStatus> groups = new TreeMap<>();
        List<Problem> found = new ArrayList<>();
        List<Fields> lines = text.lines().map(Fields::new).toList();
        for (Fields in : lines) {
            String type = in.text();
            if (type.equals("host")) {
                Host host = new Host(
                        in.host(),
                        unescape(in.text()),
                        in.text(),
                        in.set(kind -> kind),
                        in.flag(),
                        in.flag(),
                        in.flag(),
                        (int) in.number(),
                        (int) in.number(),
                        in.optional().map(Fields::unescape));
                hosts.put(host.id(), host);
            } else if (type.equals("group")) {
                Group group = plainGroup(in);
                groups.put(group.id().name(), in.hasMore() ? withFullSpec(group, in) : group);
            } else if (type.equals(Problem.LINE)) {
                found.add(Problem.decode(in));
            }
        }
        Fields first = lines.get(0);
        return new PlacementReport(
                hosts,
                groups,
                first.flag(),
                first.flag(),
                first.hasMore() && first.flag(),
                first.hasMore() ? first.text() : "main",
                found);
    }

    /** Reads the fields that every line of a group has. */
    private static Group plainGroup(Fields in) {
        GroupId id = GroupId.parse(in.text());
        GroupSpec spec = GroupSpec.parse(in.text());
        return new Group(
                id,
                spec,
                in.optional().map(ClusterId::parse),
                in.hosts(),
                in.hosts(),
                in.hosts(),
                new LeaderChange(in.number(), in.optional().map(NodeId::of)),
                in.optional().map(Fields::unescape),
                Collections.emptySortedSet(),
                spec.preferredLeaders());
    }

    private static Group withFullSpec(Group plain, Fields in) {
        GroupSpec older = GroupSpec.parse(in.text());
        SortedSet<NodeId> readyLearners = in.hosts();
        return new Group(
                plain.id(),
                in.hasMore() ? GroupSpec.parse(in.text()) : older,
                plain.clusterId(),
                plain.hosts(),
                plain.targetHosts(),
                plain.readyHosts(),
                plain.leader(),
                plain.problem(),
                readyLearners,
                in.hasMore() ? in.hosts() : older.preferredLeaders());
    }

    /** One line of progress, for people. */
    @Override
    public String toString() {
        long moving = groups.values().stream()
                .filter(group -> !group.hosts().equals(group.targetHosts()))
                .count();
        return hosts.values().stream()
                        .map(host -> host.id() + " leads " + host.leaderCount() + " of " + host.replicaCount())
                        .collect(Collectors.joining(", "))
                + "; " + (isBalanced ? "balanced" : moving + " moving")
                + problems().stream().findFirst().map(problem -> "; " + problem).orElse("");
    }
}
