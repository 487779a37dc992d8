package io.github.reactiveraft.cli.connection;

import static io.github.reactiveraft.api.session.MemberReport.LATEST_LEVEL;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.MemberReport;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far the upgrade of a cluster is.
 *
 * @param releases the members that run each
 * @param featureLevel the highest whose features any group uses; -1 if no member tells it
 * @param heldBackBy one sentence for each reason why a switch has to wait
 * @param canRollBack to the last release that lacks the latest level; null if a replica that may have switched has not
 *     told
 */
public record Upgrade(
        SortedMap<String, List<String>> releases,
        int featureLevel,
        List<String> heldBackBy,
        @Nullable Boolean canRollBack) {

    public static Upgrade of(ClusterReport report) {
        SortedMap<String, List<String>> releases = new TreeMap<>();
        Set<String> holders = new LinkedHashSet<>();
        int level = report.groups().stream()
                .mapToInt(ClusterReport.Group::level)
                .max()
                .orElse(-1);
        for (ClusterReport.Member member : report.members()) {
            releases.computeIfAbsent(
                            Objects.requireNonNullElse(member.release(), "unknown"), first -> new ArrayList<>())
                    .add(member.name());
            if (member.release() == null && report.groups().stream().anyMatch(ClusterReport.Group::awaitsSwitch)) {
                holders.add(member.name() + " does not answer");
            } else if (member.release() != null && member.maxLevel() < LATEST_LEVEL) {
                holders.add(member.name()
                        + (member.maxLevel() < 0
                                ? " runs a release " + member.release()
                                : " has max-feature-level " + member.maxLevel()));
            }
        }
        report.groups().forEach(group -> addHolders(group, holders));
        boolean isKnown = report.groups().stream()
                .allMatch(group -> group.replicas().stream()
                                .noneMatch(replica -> releases.getOrDefault("unknown", List.of())
                                        .contains(replica.member()))
                        || group.replicas().stream().anyMatch(replica -> replica.role() == Role.LEADER));
        return new Upgrade(
                releases,
                level,
                List.copyOf(holders),
                (level >= LATEST_LEVEL || isKnown) ? Boolean.valueOf(level < LATEST_LEVEL) : null);
    }

    private static void addHolders(ClusterReport.Group group, Set<String> holders) {
        int newest = group.replicas().stream()
                .mapToInt(ClusterReport.Replica::understoodVersion)
                .max()
                .orElse(-1);
        for (ClusterReport.Replica replica : group.replicas()) {
            if (replica.holdsUpgrade()) {
                holders.add(replica.member() + " runs " + group.kind() + " with holdUpgrade");
            } else if (replica.role() != null && replica.understoodVersion() < newest) {
                holders.add(replica.member() + " understands only command version " + replica.understoodVersion()
                        + " of " + group.kind());
            }
        }
    }

    public List<String> sentences() {
        List<String> lines = new ArrayList<>();
        releases.forEach((release, members) -> lines.add("Release " + release + ": " + String.join(", ", members)));
        lines.add("Feature level in use: " + (featureLevel < 0 ? "unknown" : featureLevel));
        heldBackBy.forEach(holder -> lines.add("The switch is held back, because " + holder));
        lines.add(
                canRollBack == null
                        ? "It is not known whether a rollback is possible: start the members that do not answer"
                        : "A rollback to " + MemberReport.PREVIOUS_RELEASE
                                + (canRollBack ? " is still possible" : " is no longer possible"));
        return lines;
    }
}
