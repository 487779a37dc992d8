package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the reports of nodes which cluster a client works with; see {@code docs/reference/clients.md}. All nodes
 * without an id count as one cluster. Used by one thread.
 */
final class ClusterSelector {

    /** Outlasts an election, and leaves time for a call with the default timeout. */
    static final Duration SHORT_WAIT = Duration.ofSeconds(5);

    /** Outlasts a restart of all members. */
    static final Duration LONG_WAIT = Duration.ofSeconds(30);

    /** After a longer time without reports, the client's own cluster may have served meanwhile. */
    private static final Duration LONGEST_GAP = Duration.ofSeconds(15);

    private static final int MAX_FOREIGN_IDS = 16;

    /** The clusters that were seen while the client's own one had a leader, oldest first. */
    private final Set<Optional<ClusterId>> foreignIds = new LinkedHashSet<>();

    private Set<String> memberAddresses = Set.of();
    private Set<String> answeringAddresses = Set.of();
    private int voterCount;
    private @Nullable Candidacy candidacy;
    private @Nullable Cluster lastServing;

    /** Since when, and until when, another cluster has served while the client's own one has not. */
    private record Candidacy(@Nullable ClusterId id, Duration since, Duration until) {}

    /** The reports of one cluster's nodes, one or more. */
    record Cluster(@Nullable ClusterId id, List<NodeReport> reports) {

        /** A node may answer at several addresses. */
        long nodeCount() {
            return reports.stream().map(NodeReport::node).distinct().count();
        }

        int voterCount() {
            return reports.stream().mapToInt(NodeReport::voterCount).max().orElse(0);
        }

        boolean hasLeader() {
            return reports.stream().anyMatch(NodeReport::hasLeader);
        }

        boolean isRestored() {
            return reports.stream().anyMatch(NodeReport::isRestored);
        }

        /** On hosts, the catalog has decided that, so a host that has not heard of it is no objection. */
        boolean succeeds(Cluster other) {
            return reports.get(0).succeeds(other.reports.get(0));
        }

        /** Whether no other cluster can have as many of the nodes that were asked. */
        boolean isMajorityOf(int addressCount) {
            return nodeCount() > addressCount - reports.size();
        }
    }

    /** The clusters of those that are members, the one with most nodes first. */
    static List<Cluster> clusters(List<NodeReport> reports) {
        Map<Optional<ClusterId>, List<NodeReport>> byId = reports.stream()
                .filter(NodeReport::isMember)
                .filter(report -> reports.stream().noneMatch(other -> other.succeeds(report)))
                .collect(Collectors.groupingBy(
                        report -> Optional.ofNullable(report.clusterId()), LinkedHashMap::new, Collectors.toList()));
        return byId.entrySet().stream()
                .map(entry -> new Cluster(entry.getKey().orElse(null), entry.getValue()))
                .sorted(Comparator.comparingLong(Cluster::nodeCount)
                        .thenComparingInt(Cluster::voterCount)
                        .thenComparing(Cluster::hasLeader)
                        .thenComparing(cluster -> !cluster.isRestored())
                        .reversed())
                .toList();
    }

    /** The cluster for a client that has none yet. If no member answers, a node that knows a leader shows the way. */
    static Optional<Cluster> first(List<NodeReport> reports) {
        return clusters(reports).stream()
                .findFirst()
                .or(() -> reports.stream()
                        .filter(NodeReport::hasLeader)
                        .findFirst()
                        .map(report -> new Cluster(report.clusterId(), List.of(report))));
    }

    /** The client works with this cluster from now on. */
    void begin(Cluster own) {
        foreignIds.clear();
        memberAddresses = Set.of();
        voterCount = 0;
        onServing(own);
    }

    /** The leader of the client's own cluster has told the members. */
    void onMembers(Members members) {
        memberAddresses = Set.copyOf(members.addresses().values());
        voterCount = members.voters().size();
        candidacy = null;
    }

    private void onServing(Cluster own) {
        lastServing = own;
        answeringAddresses = own.reports().stream().map(NodeReport::address).collect(Collectors.toSet());
        voterCount = own.voterCount() > 0 ? own.voterCount() : Math.max(voterCount, (int) own.nodeCount());
        candidacy = null;
    }

    private boolean isKnownAsForeign(@Nullable ClusterId id) {
        return foreignIds.contains(Optional.ofNullable(id));
    }

    /** For a client of a cluster without an id: that same cluster, if it has got an id. */
    Optional<Cluster> withFirstId(List<Cluster> clusters) {
        boolean isServingWithoutId = clusters.stream().anyMatch(one -> one.id() == null && one.hasLeader());
        return clusters.stream()
                .filter(one -> one.id() != null && !one.isRestored())
                .filter(one -> hasTakenOver(one) || (!isServingWithoutId && mayHaveFirstId(one)))
                .findFirst();
    }

    private boolean mayHaveFirstId(Cluster other) {
        return !other.isRestored() && other.voterCount() > 1 && countAtOwnAddresses(other) > 0;
    }

    /**
     * A node that was removed before the cluster got its id names its last leader for a while. It must not replace what
     * the client knows about its cluster, or the client would never recognise that cluster again.
     */
    private boolean mayBeLeftBehind(Cluster own, List<Cluster> others) {
        return own.id() == null && !hasTakenOver(own) && others.stream().anyMatch(this::mayHaveFirstId);
    }

    /**
     * Takes the result of a survey, and returns the cluster that has replaced the client's own one, if that is certain
     * enough by now.
     */
    Optional<Cluster> onSurvey(@Nullable ClusterId ownId, List<Cluster> clusters, Duration now) {
        Optional<Cluster> own =
                clusters.stream().filter(one -> Objects.equals(one.id(), ownId)).findFirst();
        Cluster last = lastServing;
        List<Cluster> others = clusters.stream()
                .filter(one -> !Objects.equals(one.id(), ownId) && (last == null || !last.succeeds(one)))
                .toList();
        Optional<Cluster> successor = others.stream()
                .filter(one -> last != null && one.succeeds(last))
                .findFirst();
        if (successor.isPresent()) {
            return successor;
        }
        if (own.isPresent() && own.get().hasLeader()) {
            if (!mayBeLeftBehind(own.get(), others)) {
                onServing(own.get());
                others.forEach(this::rememberAsForeign);
            }
            candidacy = null;
            return Optional.empty();
        }
        Cluster other = others.stream()
                .filter(Cluster::hasLeader)
                .min(Comparator.comparingInt(one -> objectionCount(one, own.isPresent())))
                .orElse(null);
        if (other == null) {
            candidacy = null;
            return Optional.empty();
        }
        Duration served = extendCandidacy(other, now);
        boolean isCertain = switch (objectionCount(other, own.isPresent())) {
            case 0 -> hasTakenOver(other) || served.compareTo(SHORT_WAIT) >= 0;
            case 1 -> served.compareTo(LONG_WAIT) >= 0;
            default -> false;
        };
        return isCertain ? Optional.of(other) : Optional.empty();
    }

    private void rememberAsForeign(Cluster other) {
        foreignIds.add(Optional.ofNullable(other.id()));
        if (foreignIds.size() > MAX_FOREIGN_IDS) {
            foreignIds.remove(foreignIds.iterator().next());
        }
    }

    /** Returns how long the other cluster has served alone. */
    private Duration extendCandidacy(Cluster other, Duration now) {
        Candidacy last = candidacy;
        Duration since = last != null
                        && Objects.equals(last.id(), other.id())
                        && now.minus(last.until()).compareTo(LONGEST_GAP) <= 0
                ? last.since()
                : now;
        candidacy = new Candidacy(other.id(), since, now);
        return now.minus(since);
    }

    /** How many facts suggest that the other cluster is a mistake or a test restore, and no replacement. */
    private int objectionCount(Cluster other, boolean isOwnAnswering) {
        boolean isDeliberate = other.isRestored() || hasTakenOver(other);
        return (isOwnAnswering ? 1 : 0) + (isKnownAsForeign(other.id()) ? 1 : 0) + (isDeliberate ? 0 : 1);
    }

    /** Whether it runs where a majority of the client's own cluster ran. */
    private boolean hasTakenOver(Cluster other) {
        return countAtOwnAddresses(other) > voterCount / 2;
    }

    private long countAtOwnAddresses(Cluster other) {
        return other.reports().stream()
                .filter(one -> memberAddresses.contains(one.address()) || answeringAddresses.contains(one.address()))
                .map(NodeReport::node)
                .distinct()
                .count();
    }
}
