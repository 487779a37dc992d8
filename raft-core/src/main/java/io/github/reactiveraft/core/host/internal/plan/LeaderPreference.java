package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the preferred hosts or the preferred zone of a group mean for its voters. A preference gets only as many votes
 * as leave the group spread over the zones; see docs/internals/adr/0072-a-preference-never-costs-a-zone.md.
 */
record LeaderPreference(ClusterView view, CatalogGroup group) {

    boolean includes(NodeId host) {
        return group.spec().preferredLeaders().contains(host)
                || group.spec()
                        .preferredZone()
                        .filter(view.catalog().host(host).zone()::equals)
                        .isPresent();
    }

    /** The preferred hosts of the group's target. If there is none, any voter may lead. */
    SortedSet<NodeId> leaders() {
        return group.target().stream().filter(this::includes).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The preferred hosts that must vote: one of a preferred zone, or as many named ones as each zone may have. */
    SortedSet<NodeId> requiredVoters() {
        GroupSpec spec = group.spec();
        boolean isPinned = !spec.hosts().isEmpty();
        if (spec.preferredZone().isPresent() && !isPinned) {
            return new TreeSet<>(best(
                    view.hosts().stream()
                            .filter(host -> includes(host.id()) && host.mayVote(spec))
                            .map(CatalogHost::id)
                            .toList(),
                    1));
        }
        if (isPinned || spec.preferredLeaders().size() < 2 || !view.limitsPreferences()) {
            return spec.preferredLeaders();
        }
        int limit = Zones.ofPossibleVoters(view.catalog(), spec)
                .limit(view.catalog().voterCount(spec));
        SortedSet<NodeId> required = new TreeSet<>();
        spec.preferredLeaders().stream()
                .collect(Collectors.groupingBy(
                        host -> view.catalog().host(host).zone(), TreeMap::new, Collectors.toList()))
                .forEach((zone, hosts) -> required.addAll(zone.isEmpty() ? hosts : best(hosts, limit)));
        return required;
    }

    /** Chooses hosts, present voters first. Groups take turns among equal hosts, so shards get different leaders. */
    private List<NodeId> best(List<NodeId> hosts, int count) {
        List<NodeId> inTurn = new ArrayList<>(hosts);
        Collections.rotate(inTurn, Math.floorMod(group.id().number(), Math.max(1, hosts.size())));
        return inTurn.stream()
                .sorted(Comparator.<NodeId, Boolean>comparing(
                                host -> !view.catalog().host(host).accepts(group.spec()))
                        .thenComparing(host -> !group.target().contains(host))
                        .thenComparing(host -> !view.works(group, host)))
                .limit(count)
                .toList();
    }
}
