package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes the members of a cluster of single nodes as hosts with one group. */
public final class SingleGroupReport {

    /** The causes whose members do not answer. */
    private static final Set<Cause> SILENCE = Set.of(
            Cause.STOPPED,
            Cause.NOT_STARTED,
            Cause.UNREACHABLE,
            Cause.UNKNOWN_HOST,
            Cause.WRONG_ADDRESS,
            Cause.NOT_A_MEMBER,
            Cause.TLS,
            Cause.OTHER_CLUSTER,
            Cause.OTHER_GROUP,
            Cause.OTHER_VERSION);

    private record Seen(NodeId id, String address, boolean isUp, boolean isReady, Optional<String> problem) {}

    private final String name;
    private final List<Seen> seen;
    private final LeaderChange leader;

    private SingleGroupReport(String kind, List<Seen> seen, Optional<RaftStatus> withLeader) {
        this.name = listedName(kind);
        this.seen = seen;
        this.leader = withLeader
                .map(status -> new LeaderChange(status.term(), status.leader()))
                .orElse(new LeaderChange(0, Optional.empty()));
    }

    /** The service of a single node may have a name that no group of a host can have. */
    static String listedName(String kind) {
        try {
            return GroupSpec.requireName("kind", kind);
        } catch (IllegalArgumentException unfit) {
            return "main";
        }
    }

    static GroupId groupId(String kind) {
        return GroupId.of(listedName(kind), 0);
    }

    /** From what all members have answered. */
    public static SingleGroupReport ofAnswers(String kind, List<MemberStatus> members) {
        List<Seen> seen = members.stream()
                .map(member -> new Seen(
                        member.node(),
                        member.address(),
                        member.isReachable(),
                        member.problem().isEmpty()
                                && member.status().flatMap(RaftStatus::leader).isPresent(),
                        member.problem()
                                .or(() -> member.isReachable() ? Optional.empty() : Optional.of("no answer"))
                                .map(problem -> "Host " + member.node() + ": " + problem)))
                .toList();
        Optional<RaftStatus> leading = members.stream()
                .flatMap(member -> member.status().stream())
                .filter(status -> status.role() == Role.LEADER)
                .max(Comparator.comparingLong(RaftStatus::term));
        return new SingleGroupReport(kind, seen, leading);
    }

    /** From what one node knows without asking: another member counts as well unless the diagnosis names it. */
    static Placement ofNode(String kind, RaftNode<?, ?, ?> node) {
        Diagnosis diagnosis = node.diagnosis();
        Optional<RaftStatus> withLeader =
                Optional.of(node.status()).filter(status -> status.leader().isPresent() && !status.hasEnded());
        Members members =
                node.knownMembers().orElseGet(() -> Members.of(node.id().value()));
        List<Seen> seen = Stream.concat(members.voters().stream(), members.learners().stream())
                .map(id -> {
                    boolean isNamed = diagnosis.members().contains(id);
                    return new Seen(
                            id,
                            members.addresses().getOrDefault(id, ""),
                            !isNamed || !SILENCE.contains(diagnosis.cause()),
                            id.equals(node.id()) ? node.health().isReady() : !isNamed && withLeader.isPresent(),
                            Optional.empty());
                })
                .toList();
        return new SingleGroupReport(kind, seen, withLeader)
                .placement(
                        Optional.of(members), diagnosis, node.clusterIdentity().map(ClusterIdentity::id));
    }

    boolean hasLeader() {
        return leader.leader().isPresent();
    }

    /**
     * The group and its members.
     *
     * @param members empty if it is unknown which of them vote
     */
    public Placement placement(Optional<Members> members, Diagnosis diagnosis, Optional<ClusterId> clusterId) {
        SortedMap<NodeId, HostStatus> hosts = new TreeMap<>();
        seen.forEach(member -> hosts.put(member.id(), host(member)));
        SortedSet<NodeId> voters = members.map(Members::voters).orElseGet(() -> named(any -> true));
        SortedSet<NodeId> learners = members.map(Members::learners).orElseGet(TreeSet::new);
        // Single nodes may be more than a spec can name.
        GroupSpec spec = GroupSpec.of(name, name)
                .withReplicas(Math.min(voters.size(), GroupSpec.MAX_REPLICAS))
                .withLearners(first(learners, GroupSpec.MAX_LEARNERS))
                .ledBy(first(members.map(Members::preferred).orElseGet(TreeSet::new), GroupSpec.MAX_REPLICAS));
        GroupStatus group = new PlacementReport.Group(
                groupId(name),
                spec,
                clusterId,
                voters,
                voters,
                named(member -> member.isReady() && voters.contains(member.id())),
                leader,
                diagnosis.isHealthy() ? Optional.empty() : Optional.of("Group " + name + ": " + diagnosis.sentence()),
                named(member -> member.isReady() && learners.contains(member.id())),
                spec.preferredLeaders());
        boolean isWell = diagnosis.isHealthy() && seen.stream().allMatch(Seen::isReady);
        return new PlacementReport(hosts, new TreeMap<>(Map.of(name, group)), isWell, false, true, name, List.of());
    }

    private static String[] first(SortedSet<NodeId> ids, int count) {
        return ids.stream().limit(count).map(NodeId::value).toArray(String[]::new);
    }

    private HostStatus host(Seen member) {
        return new PlacementReport.Host(
                member.id(),
                member.address(),
                "",
                Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(name))),
                member.isUp(),
                false,
                false,
                1,
                leader.leader().equals(Optional.of(member.id())) ? 1 : 0,
                member.problem());
    }

    private SortedSet<NodeId> named(Predicate<Seen> condition) {
        return Collections.unmodifiableSortedSet(
                new TreeSet<>(seen.stream().filter(condition).map(Seen::id).toList()));
    }
}
