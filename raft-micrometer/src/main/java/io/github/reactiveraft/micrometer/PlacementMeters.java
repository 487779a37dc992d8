package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import io.micrometer.core.instrument.Clock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What one host knows of the whole cluster. */
final class PlacementMeters {

    private final Supplier<Placement> placement;

    PlacementMeters(RaftHost host, Clock clock) {
        placement = new PerScrape<>(host::placement, clock);
    }

    void addTo(MeterSet meters) {
        meters.gauge("raft.hosts", "Hosts of the cluster", hosts(any -> true));
        meters.gauge("raft.hosts.up", "Hosts that answer this one", hosts(HostStatus::isUp));
        meters.gauge(
                "raft.hosts.draining", "Hosts that are being drained, or have been", hosts(HostStatus::isDraining));
        meters.gauge("raft.groups", "Groups of the cluster", groups(any -> true));
        meters.gauge(
                "raft.groups.leaderless",
                "Groups without a leader",
                groups(group -> group.leader().leader().isEmpty()));
        meters.gauge(
                "raft.groups.problems",
                "Groups with a problem",
                groups(group -> group.problem().isPresent()));
        meters.gauge(
                "raft.groups.moving",
                "Groups whose replicas are being placed or moved",
                groups(group -> !group.hosts().equals(group.targetHosts())));
    }

    private Supplier<Number> hosts(Predicate<HostStatus> condition) {
        return () -> placement.get().hosts().values().stream().filter(condition).count();
    }

    private Supplier<Number> groups(Predicate<GroupStatus> condition) {
        return () ->
                placement.get().groups().values().stream().filter(condition).count();
    }
}
