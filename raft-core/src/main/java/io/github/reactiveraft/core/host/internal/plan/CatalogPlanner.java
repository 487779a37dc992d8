package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.host.internal.catalog.Assignment;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the voters of the catalog's own group, and the entries that it no longer needs. */
public final class CatalogPlanner {
    private static final int MAX_VOTERS = 5;
    private static final int MIN_ZONES = 3;

    private CatalogPlanner() {}

    /** The commands that drop deleted groups and removed hosts, and take new groups off drained hosts. */
    public static Stream<String> cleanUp(ClusterView view) {
        Catalog catalog = view.catalog();
        Stream<String> renewals = catalog.groups().values().stream()
                .filter(group -> group.isBootstrapping()
                        && !group.isDeleted()
                        && !group.target().stream()
                                .allMatch(host -> catalog.host(host).isActive()))
                .map(group -> Fields.line("renew", group.id()));
        return Stream.of(
                        renewals,
                        catalog.groups().values().stream()
                                .filter(group -> group.isDeleted() && !mayServe(view, group))
                                .map(group -> Fields.line("purge", group.id())),
                        catalog.hosts().keySet().stream()
                                .filter(host -> !view.members().hasMember(host) && catalog.replicaCount(host) == 0)
                                .map(host -> Fields.line("forget", host)))
                .flatMap(commands -> commands);
    }

    /** Replicas that have not heard of the deletion could form a majority, and take commands meant for a new group. */
    private static boolean mayServe(ClusterView view, CatalogGroup group) {
        Assignment assignment = group.assignment();
        return group.clusterId().isPresent()
                && undeleted(view, group).size()
                        > (assignment.isMoving() ? 0 : assignment.voters().size() / 2);
    }

    /** The hosts that may still have a replica of a deleted group. One that is down and drained was given up. */
    static List<NodeId> undeleted(ClusterView view, CatalogGroup group) {
        return group.assignment().holders().stream()
                .filter(host -> view.isUp(host) || view.catalog().host(host).isActive())
                .filter(host -> view.report(host).catalogVersion() < group.deletedAt()
                        || view.report(host).replicas().containsKey(group.id().number()))
                .toList();
    }

    /** The members that the catalog should have instead of these: up to five voters, none of them drained. */
    public static Members members(ClusterView view, Members now) {
        Catalog catalog = view.catalog();
        List<CatalogHost> hosts = Stream.concat(now.voters().stream(), now.learners().stream())
                .map(catalog::host)
                .toList();
        List<CatalogHost> voters = new ArrayList<>(now.voters().stream()
                .map(catalog::host)
                .filter(CatalogHost::isActive)
                .toList());
        List<CatalogHost> spare = new ArrayList<>(now.learners().stream()
                .filter(view::isUp)
                .map(catalog::host)
                .filter(CatalogHost::isActive)
                .toList());
        // Two voters outlast no failure, but they do outlast a lost disk.
        int count = voters.size() + spare.size();
        int wanted = count <= 2 ? count : Math.min(MAX_VOTERS, (count - 1) | 1);
        while (voters.size() < wanted) {
            CatalogHost next = Collections.min(spare, Comparator.comparingLong(host -> inZoneOf(host, voters)));
            spare.remove(next);
            voters.add(next);
        }
        spreadOverZones(view, voters, spare);
        if (2 * voters.stream().filter(voter -> view.isUp(voter.id())).count() <= voters.size()) {
            return now;
        }
        Members next = now;
        for (CatalogHost voter : voters) {
            next = next.with(voter.id().value());
        }
        for (CatalogHost host : hosts) {
            if (!host.isActive()) {
                next = host.state() == CatalogHost.State.LEAVING
                        ? next.without(host.id().value())
                        : next.withLearner(host.id().value());
            } else if (now.voters().contains(host.id()) && !voters.contains(host)) {
                next = next.withLearner(host.id().value());
            }
        }
        return next;
    }

    /**
     * With three zones or more, none keeps half of the votes. Those that are down give theirs up first, then those that
     * were chosen last. The registered hosts without a zone count as one more.
     */
    private static void spreadOverZones(ClusterView view, List<CatalogHost> voters, List<CatalogHost> spare) {
        long zoneCount = Stream.concat(voters.stream(), spare.stream())
                .filter(host -> !host.kinds().isEmpty())
                .map(CatalogHost::zone)
                .distinct()
                .count();
        if (zoneCount < MIN_ZONES) {
            return;
        }
        while (true) {
            Optional<CatalogHost> crowded = voters.stream()
                    .filter(voter -> !voter.zone().isEmpty()
                            && inZoneOf(voter, voters) > 1
                            && 2 * inZoneOf(voter, voters) >= voters.size())
                    .reduce((earlier, later) -> view.isUp(earlier.id()) || !view.isUp(later.id()) ? later : earlier);
            if (crowded.isEmpty()) {
                return;
            }
            voters.remove(crowded.get());
            spare.stream()
                    .filter(host -> inZoneOf(host, voters) < inZoneOf(crowded.get(), voters))
                    .min(Comparator.comparingLong(host -> inZoneOf(host, voters)))
                    .ifPresent(host -> {
                        spare.remove(host);
                        voters.add(host);
                    });
        }
    }

    private static long inZoneOf(CatalogHost host, List<CatalogHost> voters) {
        return voters.stream().filter(voter -> voter.zone().equals(host.zone())).count();
    }
}
