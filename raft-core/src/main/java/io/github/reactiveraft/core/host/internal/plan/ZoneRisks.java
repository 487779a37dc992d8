package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.CatalogHost;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the groups that would not survive the loss of a zone, or prefer one that is gone. */
final class ZoneRisks {
    private static final String RESUME = "resume that, and start or drain the hosts that are down";
    private static final String ADD_ZONES = "add hosts in further zones, so that none needs half of the votes";

    private ZoneRisks() {}

    /** The error for a group that balancing would spread over the zones, were it not paused or waiting for a host. */
    static @Nullable String ofDelayedBalancing(ClusterView view, CatalogGroup group) {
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
                        && host.mayVote(group.spec())
                        && !host.zone().isEmpty()
                        && !used.contains(host.zone()));
        return used.stream()
                .filter(zone -> hasFreeZone
                        && !zone.isEmpty()
                        && 2 * Collections.frequency(used, zone) > Math.max(2, used.size()))
                .findAny()
                .map(zone -> " has its majority in the zone " + zone + " until balancing goes on: " + RESUME)
                .orElse(null);
    }

    static Stream<Problem> warnings(ClusterView view) {
        return Stream.concat(
                view.catalog().groups().values().stream().flatMap(group -> missingZone(view, group)),
                ofMajorities(view));
    }

    /** Reports a preferred zone without hosts. They may have been removed, or started in another zone. */
    private static Stream<Problem> missingZone(ClusterView view, CatalogGroup group) {
        return group.spec().preferredZone().stream()
                .filter(zone -> group.isServing()
                        && view.catalog().hosts().values().stream()
                                .noneMatch(host -> host.zone().equals(zone)))
                .map(zone -> Problem.of(
                        ProblemCode.ZONE_MISSING,
                        group.id().name(),
                        null,
                        "Group " + group.id().name() + " prefers the zone " + zone
                                + ", which has no host: prefer another zone, or add a host there"));
    }

    /**
     * All other risks, unless the hosts share one zone. They are warnings, because an operator may have chosen them, or
     * have no third zone, and must still be able to restart the hosts.
     */
    private static Stream<Problem> ofMajorities(ClusterView view) {
        long zoneCount = view.catalog().hosts().values().stream()
                .map(CatalogHost::zone)
                .distinct()
                .count();
        if (zoneCount < 2) {
            return Stream.empty();
        }
        return Stream.concat(
                view.catalog().groups().values().stream()
                        .filter(group -> group.isServing()
                                && !(view.hasLeader(group) && ofDelayedBalancing(view, group) != null))
                        .flatMap(group -> warning(
                                view, group.id().name(), group.assignment().voters(), () -> remedy(view, group))),
                warning(
                        view,
                        HostAdmin.CATALOG_GROUP,
                        view.members().voters(),
                        () -> "run hosts in three zones or more"));
    }

    private static Stream<Problem> warning(
            ClusterView view, String group, Set<NodeId> voters, Supplier<String> remedy) {
        List<String> zones = Zones.of(view.catalog(), voters).indispensable();
        if (zones.isEmpty()) {
            return Stream.empty();
        }
        String sentence = (group.equals(HostAdmin.CATALOG_GROUP) ? "The catalog" : "Group " + group)
                + " would not survive the loss of the zone " + String.join(" or of the zone ", zones) + ": "
                + remedy.get();
        return Stream.of(
                Problem.of(ProblemCode.ZONE_MAJORITY, group, null, sentence).with(Problem.Severity.WARNING));
    }

    private static String remedy(ClusterView view, CatalogGroup group) {
        GroupSpec spec = group.spec();
        if (Zones.of(view.catalog(), group.target()).indispensable().isEmpty()) {
            return "wait until it has moved";
        }
        if (spec.replicas() < 3) {
            return "give it three replicas, in three zones";
        }
        if (!Zones.ofPossibleVoters(view.catalog(), spec)
                .canSpread(view.catalog().voterCount(spec))) {
            return ADD_ZONES + (spec.replicas() % 2 == 0 ? ", or give it an odd number of replicas" : "");
        }
        if (!spec.hosts().isEmpty()) {
            return "pin it to hosts in more zones, or unpin it";
        }
        if (spec.preferredLeaders().size() > 1 && !view.limitsPreferences()) {
            return "prefer only one host of each zone, or allow feature level " + LibraryFeature.LEADER_ZONES.level();
        }
        return "wait for the balancing, which must not be paused, and needs every host up or drained";
    }
}
