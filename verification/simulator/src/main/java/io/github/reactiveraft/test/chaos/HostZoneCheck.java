package io.github.reactiveraft.test.chaos;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What the zones demand of a cluster at rest. */
record HostZoneCheck(Placement placement) {
    private static final String WARNING = " would not survive the loss of the zone ";
    private static final String MISSING = " prefers the zone ";

    /** Random zones often leave a group no safe place. The advice on that must be given exactly where it is true. */
    Optional<String> violation() {
        return placement.groups().values().stream()
                .flatMap(group -> violation(group).map(what -> group + what).stream())
                .findFirst()
                .or(() -> placement.zoneAdvice().stream()
                        .filter(advice -> !advice.contains(WARNING) && !advice.contains(MISSING))
                        .map(advice -> "The advice on zones has another problem: " + advice)
                        .findFirst());
    }

    private Optional<String> violation(GroupStatus group) {
        GroupSpec spec = group.spec();
        List<String> used = group.hosts().stream().map(this::zoneOf).toList();
        List<String> possible = placement.hosts().values().stream()
                .filter(host -> !host.isDraining() && !spec.learners().contains(host.id()))
                .filter(host -> spec.hosts().isEmpty() || spec.hosts().contains(host.id()))
                .map(HostStatus::zone)
                .toList();
        boolean isAtRisk = used.stream().anyMatch(zone -> 2 * Collections.frequency(used, zone) >= used.size());
        boolean hasZones = placement.hosts().values().stream()
                        .map(HostStatus::zone)
                        .distinct()
                        .count()
                > 1;
        boolean lacksPreferredZone = spec.preferredZone()
                .filter(zone -> placement.hosts().values().stream()
                        .noneMatch(host -> host.zone().equals(zone)))
                .isPresent();
        if (isListed(group, WARNING) != (isAtRisk && hasZones) || isListed(group, MISSING) != lacksPreferredZone) {
            return Optional.of(" in the zones " + used + " has the advice " + placement.zoneAdvice());
        }
        int safeVoteCount = possible.stream()
                .distinct()
                .mapToInt(zone -> Math.min(Collections.frequency(possible, zone), (used.size() - 1) / 2))
                .sum();
        if (isAtRisk && safeVoteCount >= used.size()) {
            return Optional.of(" uses the zones " + used + " of " + possible);
        }
        return spec.preferredZone()
                .filter(zone -> possible.contains(zone) && !used.contains(zone))
                .map(zone -> " has no voter in its preferred zone");
    }

    private boolean isListed(GroupStatus group, String warning) {
        return placement.zoneAdvice().stream()
                .anyMatch(problem -> problem.startsWith("Group " + group.id().name() + warning));
    }

    private String zoneOf(NodeId host) {
        return requireNonNull(placement.hosts().get(host)).zone();
    }
}
