package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the next moves of replicas: first those that are needed, then those that spread them over zones and hosts. It
 * counts a move under way as done.
 */
public final class ReplicaPlanner {
    private static final int MAX_MOVES = 8;

    /** So many new groups are bootstrapped at a time. */
    private static final int MAX_BOOTSTRAPS = 64;

    private final ClusterView view;
    private final List<CatalogHost> hosts;
    private final Counts counts = new Counts();
    private final Map<GroupId, Move> moves = new LinkedHashMap<>();
    private int moveCount;
    private boolean hasRefusedMove;
    private int bootstrapCount;

    /** A new target for a group. */
    public record Move(CatalogGroup group, SortedSet<NodeId> target) {
        public String command() {
            return Fields.line("move", group.id(), group.target(), target);
        }
    }

    private ReplicaPlanner(ClusterView view) {
        this.view = view;
        this.hosts = view.hosts();
    }

    /** The next moves; without balancing, only those that are needed. */
    public static List<Move> plan(ClusterView view, boolean balances) {
        ReplicaPlanner planner = new ReplicaPlanner(view);
        List<CatalogGroup> groups = view.catalog().groups().values().stream()
                .filter(group -> !group.isDeleted())
                .toList();
        groups.forEach(planner::count);
        groups.forEach(planner::repair);
        if (balances && view.isComplete() && !planner.hasRefusedMove) {
            groups.forEach(planner::balance);
        }
        return List.copyOf(planner.moves.values());
    }

    /** A group that is stuck must not keep the others waiting. */
    private void count(CatalogGroup group) {
        group.target().forEach(host -> counts.add(group.family(), host, 1));
        if (group.isBootstrapping()) {
            bootstrapCount += hasMajority(group, group.target()) ? 1 : 0;
        } else if (group.assignment().isMoving()
                && view.leader(group)
                        .leader()
                        .filter(leader -> view.replica(group, leader).problem().isPresent())
                        .isPresent()) {
            hasRefusedMove = true;
        } else if (group.assignment().isMoving()
                && view.hasLeader(group)
                && !group.target().isEmpty()
                && group.target().stream().noneMatch(host -> isFailedNewcomer(group, host))) {
            moveCount++;
        }
    }

    private void repair(CatalogGroup group) {
        boolean isNew = group.assignment().holders().isEmpty();
        boolean isUnderWay = group.assignment().isMoving() && !group.target().isEmpty();
        if (group.isBootstrapping()
                || (isNew
                        ? bootstrapCount >= MAX_BOOTSTRAPS
                        : !view.hasLeader(group) || (!isUnderWay && moveCount >= MAX_MOVES))) {
            return;
        }
        SortedSet<NodeId> target = group.spec().hosts().isEmpty() ? repaired(group, isNew) : pinned(group);
        // A group with data takes the hosts that there are, and the others when they come.
        boolean isEnough = target.size() >= view.catalog().voterCount(group.spec())
                || (!isNew
                        && target.size()
                                >= Math.max(1, group.assignment().voters().size()));
        if (!target.equals(group.target()) && isEnough && hasMajority(group, target)) {
            add(group, target);
            bootstrapCount += isNew ? 1 : 0;
            moveCount += isNew || isUnderWay ? 0 : 1;
        }
    }

    /** An imported group does not wait for hosts that are down. */
    private SortedSet<NodeId> pinned(CatalogGroup group) {
        SortedSet<NodeId> target = new TreeSet<>(group.spec().hosts());
        if (group.spec().importHost().isPresent() && group.assignment().voters().size() < target.size()) {
            target.removeIf(host -> isFailedNewcomer(group, host));
        }
        return target.isEmpty() ? group.assignment().voters() : target;
    }

    /** Only a new group may count on a host that is down: an existing one admits only hosts that answer. */
    private SortedSet<NodeId> repaired(CatalogGroup group, boolean isNew) {
        SortedSet<NodeId> target = new TreeSet<>(group.target());
        SortedSet<NodeId> required = new LeaderPreference(view, group).requiredVoters();
        target.addAll(required.stream()
                .filter(host -> view.catalog().host(host).accepts(group.spec()))
                .toList());
        target.removeAll(group.spec().learners());
        target.removeIf(host -> !view.catalog().host(host).isActive() || isFailedNewcomer(group, host));
        required.stream()
                .filter(host -> target.contains(host) && !group.target().contains(host))
                .forEach(newcomer -> makeRoomInZone(group, target, newcomer, required));
        while (target.size() > group.spec().replicas()) {
            target.remove(Collections.max(target, bestFirst(group, target)));
        }
        while (target.size() < group.spec().replicas()) {
            Optional<NodeId> best = candidates(group, target)
                    .filter(host -> isNew || view.works(group, host))
                    .min(bestFirst(group, target));
            if (best.isEmpty()) {
                break;
            }
            target.add(best.get());
        }
        // A group that was recovered on the host of a learner votes there until it has another host.
        boolean isOnLearner =
                group.spec().learners().containsAll(group.assignment().voters());
        return target.isEmpty() && isOnLearner ? group.assignment().voters() : target;
    }

    /** A preferred host takes the vote of one in its own zone, rather than that of a host elsewhere that is down. */
    private void makeRoomInZone(CatalogGroup group, SortedSet<NodeId> target, NodeId newcomer, Set<NodeId> required) {
        String zone = view.catalog().host(newcomer).zone();
        int limit = Zones.ofPossibleVoters(view.catalog(), group.spec())
                .limit(view.catalog().voterCount(group.spec()));
        if (target.size() > group.spec().replicas()
                && Zones.of(view.catalog(), target).count(zone) > limit) {
            target.stream()
                    .filter(host -> !required.contains(host) && isSameZone(host, newcomer))
                    .max(bestFirst(group, target))
                    .ifPresent(host -> target.remove(host));
        }
    }

    private void balance(CatalogGroup group) {
        if (moveCount >= MAX_MOVES
                || moves.containsKey(group.id())
                || !group.spec().hosts().isEmpty()
                || !view.isHealthy(group)) {
            return;
        }
        LeaderPreference preference = new LeaderPreference(view, group);
        Set<NodeId> required = preference.requiredVoters();
        for (NodeId from : group.target().stream()
                .sorted(bestFirst(group, group.target()).reversed())
                .toList()) {
            SortedSet<NodeId> rest = new TreeSet<>(group.target());
            rest.remove(from);
            NodeId to = candidates(group, group.target())
                    .filter(host -> view.works(group, host))
                    .filter(host -> !required.contains(from) || (preference.includes(host) && isSameZone(host, from)))
                    .min(bestFirst(group, rest))
                    .orElse(from);
            long zoneGain = inSameZone(from, rest) - inSameZone(to, rest);
            if (zoneGain > 0 || (zoneGain == 0 && counts.improves(group.family(), from, to))) {
                rest.add(to);
                add(group, rest);
                moveCount++;
                return;
            }
        }
    }

    private Stream<NodeId> candidates(CatalogGroup group, SortedSet<NodeId> taken) {
        return hosts.stream()
                .filter(host -> host.mayVote(group.spec()) && !taken.contains(host.id()))
                .map(CatalogHost::id);
    }

    /** The last criterion mixes the sets of hosts, so that leaders can go from any host to any other. */
    private Comparator<NodeId> bestFirst(CatalogGroup group, SortedSet<NodeId> beside) {
        SortedSet<NodeId> required = new LeaderPreference(view, group).requiredVoters();
        return Comparator.<NodeId, Boolean>comparing(host -> !view.works(group, host))
                .thenComparing(host -> !required.contains(host))
                .thenComparingLong(host -> inSameZone(host, beside))
                .thenComparing(counts.emptiestFirst(group.family()))
                .thenComparingLong(host -> new SplittableRandom(
                                31 * group.id().number() + host.value().hashCode())
                        .nextLong());
    }

    private long inSameZone(NodeId host, SortedSet<NodeId> others) {
        return others.stream()
                .filter(other -> !other.equals(host) && isSameZone(host, other))
                .count();
    }

    private boolean isSameZone(NodeId one, NodeId other) {
        String zone = view.catalog().host(one).zone();
        return !zone.isEmpty() && zone.equals(view.catalog().host(other).zone());
    }

    private boolean isFailedNewcomer(CatalogGroup group, NodeId host) {
        return !group.assignment().voters().contains(host) && !view.works(group, host);
    }

    private boolean hasMajority(CatalogGroup group, SortedSet<NodeId> target) {
        return 2 * target.stream().filter(host -> view.works(group, host)).count() > target.size();
    }

    private void add(CatalogGroup group, SortedSet<NodeId> target) {
        group.target().forEach(host -> counts.add(group.family(), host, -1));
        target.forEach(host -> counts.add(group.family(), host, 1));
        moves.put(group.id(), new Move(group, target));
    }
}
