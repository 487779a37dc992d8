package io.github.reactiveraft.cli.connection;

import static io.github.reactiveraft.api.session.LibraryFeature.LATEST_LEVEL;
import static io.github.reactiveraft.api.session.LibraryFeature.RELEASES;

import io.github.reactiveraft.api.session.ApplicationSwitch;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.session.MemberReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far the upgrade of a cluster is. A Boolean is null if a group may have switched, and has no replica that can
 * tell.
 *
 * @param releases the members that run each
 * @param featureLevel the highest whose features any group uses; -1 if no member tells it
 * @param heldBackBy one sentence for each reason why a switch has to wait
 * @param canRollBack to the last release that lacks the latest level, unless the application has switched for good
 * @param canRollBackLibrary by earlier release, the latest first
 */
public record Upgrade(
        SortedMap<String, List<String>> releases,
        int featureLevel,
        List<String> heldBackBy,
        @Nullable Boolean canRollBack,
        Map<String, @Nullable Boolean> canRollBackLibrary,
        @Nullable Boolean canRollBackApplication,
        List<Switch> applicationSwitches) {

    private static final String SILENT = "unknown";
    private static final Set<String> WITHOUT_APPLICATION_SWITCHES = Set.of(MemberReport.WITHOUT_REPORTS, "0.5");
    private static final int MAX_NAMED_GROUPS = 5;

    /** The oldest key of {@code canRollBackLibrary}. Scripts may read each key that it has ever had, so this stays. */
    private static final String OLDEST_ROLLBACK = "0.4";

    /** The latest switch of a group's application, with its command version or the revision of its schema. */
    public record Switch(String group, ApplicationSwitch type, long version) {

        private String sentence() {
            String never = "The application cannot be rolled back to a release from before ";
            return switch (type) {
                case COMMAND_VERSION -> never + "its command version " + version;
                case FINAL_SCHEMA ->
                    never + (version == 1 ? "the creation of a group" : "revision " + version + " of its schema");
                case REVOCABLE_SCHEMA ->
                    "The application can be rolled back from revision " + version
                            + " of its schema, but not past a switch that migrates, retires or makes a field optional";
            };
        }
    }

    public static Upgrade of(ClusterReport report) {
        return of(report, report.groups().stream().anyMatch(ClusterReport.Group::awaitsSwitch));
    }

    /**
     * For a reader who has not asked about upgrades. A group switches only when a command needs that, so a member that
     * is down may hold a switch back although no upgrade is under way. This leaves such members out.
     */
    public static Upgrade atAGlance(ClusterReport report) {
        return of(report, false);
    }

    private static Upgrade of(ClusterReport report, boolean namesSilent) {
        SortedMap<String, List<String>> releases = report.members().stream()
                .collect(Collectors.groupingBy(
                        member -> Objects.requireNonNullElse(member.release(), SILENT),
                        TreeMap::new,
                        Collectors.mapping(ClusterReport.Member::name, Collectors.toList())));
        // Members that are too old to give a report also have no switch that a report would show.
        List<String> older = releases.getOrDefault(MemberReport.WITHOUT_REPORTS, List.of());
        boolean isKnown = report.groups().stream()
                .allMatch(group -> group.replicas().stream().anyMatch(ClusterReport.Replica::current)
                        || group.replicas().stream().allMatch(replica -> older.contains(replica.member())));
        int level =
                report.groups().stream().mapToInt(ClusterReport.Group::level).reduce(-1, Math::max);
        Map<String, @Nullable Boolean> library = new LinkedHashMap<>();
        for (int index = RELEASES.size() - 2; index >= RELEASES.indexOf(OLDEST_ROLLBACK); index--) {
            int highest = LibraryFeature.levelOf(RELEASES.get(index));
            library.put(RELEASES.get(index), verdict(level > highest, isKnown || highest == LATEST_LEVEL));
        }
        List<Switch> switches = Stream.concat(report.groups().stream().flatMap(Upgrade::switchesOf), lateGroups(report))
                .toList();
        boolean isFinal = switches.stream().anyMatch(one -> one.type() != ApplicationSwitch.REVOCABLE_SCHEMA);
        boolean isTold = releases.keySet().stream().noneMatch(WITHOUT_APPLICATION_SWITCHES::contains);
        return new Upgrade(
                releases,
                level,
                holders(report, namesSilent),
                verdict(isFinal || level >= LATEST_LEVEL, isKnown),
                library,
                verdict(isFinal, isKnown && isTold),
                switches);
    }

    private static @Nullable Boolean verdict(boolean isRuledOut, boolean isKnown) {
        return (isRuledOut || isKnown) ? Boolean.valueOf(!isRuledOut) : null;
    }

    private static Stream<Switch> switchesOf(ClusterReport.Group group) {
        return Stream.of(ApplicationSwitch.values())
                .map(type -> new Switch(group.name(), type, group.figures().getOrDefault(type.figure(), 0L)))
                .filter(one -> one.version() > 0);
    }

    /**
     * Groups that have begun with a schema to which others of their kind have switched, or have yet to switch. They
     * know no former one.
     */
    private static Stream<Switch> lateGroups(ClusterReport report) {
        Set<String> switchedKinds = report.groups().stream()
                .filter(Upgrade::hasChangedSchema)
                .map(ClusterReport.Group::kind)
                .collect(Collectors.toSet());
        Map<String, Set<String>> upgradedByKind = report.groups().stream()
                .collect(Collectors.groupingBy(
                        ClusterReport.Group::kind, Collectors.flatMapping(Upgrade::membersAhead, Collectors.toSet())));
        return report.groups().stream()
                .filter(group -> !hasChangedSchema(group))
                .filter(group -> switchedKinds.contains(group.kind())
                        || hasSchemaOf(upgradedByKind.getOrDefault(group.kind(), Set.of()), group))
                .filter(group -> group.replicas().stream().anyMatch(ClusterReport.Replica::current))
                .map(group -> new Switch(group.name(), ApplicationSwitch.FINAL_SCHEMA, 1));
    }

    private static Stream<String> membersAhead(ClusterReport.Group group) {
        return group.replicas().stream().filter(ClusterReport.Replica::ahead).map(ClusterReport.Replica::member);
    }

    /** Whether the group has all that the release of these members has. One that holds its upgrade counts as theirs. */
    private static boolean hasSchemaOf(Set<String> upgraded, ClusterReport.Group group) {
        return !upgraded.isEmpty()
                && group.replicas().stream().noneMatch(ClusterReport.Replica::ahead)
                && group.replicas().stream()
                        .filter(ClusterReport.Replica::current)
                        .anyMatch(replica -> replica.holdsUpgrade() || upgraded.contains(replica.member()));
    }

    private static boolean hasChangedSchema(ClusterReport.Group group) {
        return switchesOf(group).anyMatch(one -> one.type() != ApplicationSwitch.COMMAND_VERSION);
    }

    private static List<String> holders(ClusterReport report, boolean namesSilent) {
        Set<String> holders = new LinkedHashSet<>();
        for (ClusterReport.Member member : report.members()) {
            String release = member.release();
            if (release == null && namesSilent) {
                holders.add(member.name() + " does not answer");
            } else if (release != null && member.maxLevel() < LATEST_LEVEL) {
                boolean isSet = member.maxLevel() >= 0
                        && (!RELEASES.contains(release) || member.maxLevel() < LibraryFeature.levelOf(release));
                String runs = (member.maxLevel() < 0 ? " runs a release " : " runs release ") + release;
                holders.add(member.name() + (isSet ? " has max-feature-level " + member.maxLevel() : runs));
            }
        }
        report.groups().forEach(group -> addHolders(group, holders));
        return List.copyOf(holders);
    }

    private static void addHolders(ClusterReport.Group group, Set<String> holders) {
        int newest = group.replicas().stream()
                .mapToInt(ClusterReport.Replica::understoodVersion)
                .reduce(-1, Math::max);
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
        Map<String, List<String>> groups = new LinkedHashMap<>();
        applicationSwitches.forEach(one -> groups.computeIfAbsent(one.sentence(), first -> new ArrayList<>())
                .add(one.group()));
        groups.forEach((sentence, names) -> lines.add(sentence + " (" + some(names) + ")"));
        if (Boolean.TRUE.equals(canRollBackApplication) && groups.isEmpty()) {
            lines.add("The application has made no switch that forbids its rollback");
        } else if (canRollBackApplication == null) {
            lines.add("It is not known whether the application can be rolled back: "
                    + "a group does not serve, or a member runs a release before 0.6");
        }
        canRollBackLibrary.forEach((release, isPossible) -> lines.add(rollbackTo(release, isPossible)));
        return lines;
    }

    private static String some(List<String> groups) {
        int unnamed = groups.size() - MAX_NAMED_GROUPS;
        return (groups.size() == 1 ? "group " : "groups ")
                + groups.stream().limit(MAX_NAMED_GROUPS).collect(Collectors.joining(", "))
                + (unnamed > 0 ? " and " + unnamed + " more" : "");
    }

    private String rollbackTo(String release, @Nullable Boolean isPossible) {
        if (isPossible == null) {
            return "It is not known whether a rollback to " + release
                    + " is possible: a group does not serve, see 'raft diagnose'";
        }
        if (!isPossible) {
            return "A rollback to " + release + " is no longer possible";
        }
        return (Boolean.FALSE.equals(canRollBackApplication) ? "A rollback of only the library to " : "A rollback to ")
                + release
                + (LibraryFeature.levelOf(release) == LATEST_LEVEL ? " is possible" : " is still possible")
                + (RELEASES.indexOf(release) < RELEASES.size() - 2 ? ", one release at a time" : "");
    }
}
