package io.github.reactiveraft.cli.connection;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.ClusterProblems;
import io.github.reactiveraft.api.host.internal.ReportCollection;
import io.github.reactiveraft.api.session.ApplicationSwitch;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.report.TextTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * All that is known of a cluster at one moment; the commands and the page only show it. Single nodes are hosts with one
 * group. A number is -1 if it is not known.
 *
 * @param groups with the catalog, if there is one
 * @param problems the causes; what does not serve comes first, and warnings last
 */
public record ClusterReport(
        @Nullable String clusterId,
        boolean hasHosts,
        List<Member> members,
        List<Group> groups,
        List<ListedProblem> problems) {

    /**
     * A node or a host.
     *
     * @param release null if it has given no report
     * @param lag the most of any of its replicas
     */
    public record Member(
            String name,
            String address,
            String zone,
            boolean up,
            @Nullable String release,
            int maxLevel,
            long freeBytes,
            long totalBytes,
            int replicas,
            int leaders,
            long lag) {}

    /** A group, with the largest numbers among its replicas, and the figures of the foremost one. */
    public record Group(
            String name,
            String kind,
            @Nullable String leader,
            int level,
            boolean awaitsSwitch,
            long commitIndex,
            long diskBytes,
            long lag,
            List<Replica> replicas,
            SortedMap<String, Long> figures,
            boolean runsService) {

        /** The figures whose names begin with this word, by the rest of their names. */
        public SortedMap<String, Long> figuresOf(String word) {
            SortedMap<String, Long> some = new TreeMap<>();
            figures.subMap(word + " ", word + "!")
                    .forEach((name, value) -> some.put(name.substring(word.length() + 1), value));
            return some;
        }
    }

    /**
     * One replica.
     *
     * @param role null if it has given no report
     * @param lag the committed entries that it has not applied
     * @param ahead whether its release has more than the schema of its group
     * @param current whether it has told a recent state
     */
    public record Replica(
            String member,
            @Nullable Role role,
            long lag,
            int understoodVersion,
            boolean holdsUpgrade,
            boolean ahead,
            boolean current) {}

    /** Asks the members. */
    public static Mono<ClusterReport> ask(
            RaftAdmin admin, Placement placement, @Nullable Diagnosis catalog, @Nullable String clusterId) {
        return ReportCollection.of(admin, placement, SharedSchedulers.timers())
                .map(reports -> of(placement, catalog, reports, clusterId));
    }

    /** The report of a cluster of which no seed answers, from the error of each. */
    static ClusterReport withoutAnswer(List<String> errors) {
        Problem cause = Problem.of(
                ProblemCode.NO_ANSWER,
                null,
                null,
                "No seed answers: check that the members run, and that --seeds has their addresses");
        List<Problem> seeds = errors.stream()
                .map(error -> Problem.of(ProblemCode.UNREACHABLE, null, null, error))
                .toList();
        return new ClusterReport(
                null, false, List.of(), List.of(), List.of(ListedProblem.of(new Problems.Tree(cause, seeds), false)));
    }

    static ClusterReport of(
            Placement placement,
            @Nullable Diagnosis catalog,
            Map<NodeId, MemberReport> reports,
            @Nullable String clusterId) {
        Map<String, Map<NodeId, MemberReport.Replica>> byGroup = new HashMap<>();
        reports.forEach((node, report) -> report.replicas()
                .forEach(replica -> byGroup.computeIfAbsent(
                                catalog == null ? placement.groups().firstKey() : replica.group(),
                                first -> new TreeMap<>())
                        .put(node, replica)));
        List<Group> groups = new ArrayList<>();
        if (catalog != null) {
            var told = byGroup.getOrDefault(HostAdmin.CATALOG_GROUP, Map.of());
            Optional<NodeId> leader = told.entrySet().stream()
                    .filter(one -> one.getValue().role() == Role.LEADER)
                    .map(Map.Entry::getKey)
                    .findFirst();
            groups.add(group(
                    HostAdmin.CATALOG_GROUP,
                    "catalog",
                    leader,
                    placement.hosts().keySet(),
                    told));
        }
        placement
                .groups()
                .forEach((name, status) -> groups.add(group(
                        name,
                        status.spec().kind(),
                        status.leader().leader(),
                        Stream.of(
                                        status.hosts(),
                                        status.targetHosts(),
                                        status.spec().learners())
                                .flatMap(Set::stream)
                                .toList(),
                        byGroup.getOrDefault(name, Map.of()))));
        boolean hasHosts = catalog != null;
        List<Problem> found = Stream.of(
                        groups.stream().flatMap(group -> FigureProblems.of(group, hasHosts)),
                        reports.values().stream().flatMap(FigureProblems::of),
                        ClusterProblems.of(placement, catalog, reports).stream())
                .flatMap(some -> some)
                .toList();
        List<Member> members = placement.hosts().values().stream()
                .map(host -> member(host, reports.get(host.id()), groups))
                .toList();
        return new ClusterReport(
                clusterId,
                hasHosts,
                members,
                List.copyOf(groups),
                Problems.arrange(found).stream()
                        .map(tree -> ListedProblem.of(tree, hasHosts))
                        .toList());
    }

    private static Group group(
            String name,
            String kind,
            Optional<NodeId> leader,
            Collection<NodeId> hosts,
            Map<NodeId, MemberReport.Replica> told) {
        long commitIndex = most(told.values(), MemberReport.Replica::commitIndex);
        List<Replica> replicas = Stream.concat(hosts.stream(), told.keySet().stream())
                .distinct()
                .sorted()
                .map(host -> Optional.ofNullable(told.get(host))
                        .map(one -> new Replica(
                                host.value(),
                                one.role(),
                                Math.max(0, commitIndex - one.lastApplied()),
                                one.understoodVersion(),
                                one.figures().containsKey("holds-upgrade"),
                                one.isCurrent() && one.figures().containsKey(ApplicationSwitch.AHEAD),
                                one.isCurrent()))
                        .orElse(new Replica(host.value(), null, -1, -1, false, false, false)))
                .toList();
        SortedMap<String, Long> figures = told.values().stream()
                .filter(one -> !one.figures().isEmpty())
                .max(Comparator.comparing(MemberReport.Replica::isCurrent)
                        .thenComparing(one -> one.role() == Role.LEADER)
                        .thenComparingLong(MemberReport.Replica::lastApplied))
                .map(MemberReport.Replica::figures)
                .orElse(Collections.emptySortedMap());
        return new Group(
                name,
                kind,
                leader.map(NodeId::value).orElse(null),
                (int) most(told.values(), MemberReport.Replica::level),
                most(told.values(), MemberReport.Replica::understoodVersion)
                        > most(told.values(), MemberReport.Replica::versionInForce),
                commitIndex,
                most(told.values(), MemberReport.Replica::diskBytes),
                most(replicas, Replica::lag),
                replicas,
                figures,
                told.values().stream().anyMatch(MemberReport.Replica::runsService));
    }

    private static Member member(HostStatus host, @Nullable MemberReport report, List<Group> groups) {
        String name = host.id().value();
        MemberReport known = Objects.requireNonNullElse(report, MemberReport.ofOlderRelease(host.id()));
        long lag = most(
                groups.stream()
                        .flatMap(group -> group.replicas().stream())
                        .filter(replica -> replica.member().equals(name))
                        .toList(),
                Replica::lag);
        return new Member(
                name,
                host.address(),
                host.zone(),
                host.isUp(),
                report == null ? null : report.release(),
                known.maxLevel(),
                known.freeBytes(),
                known.totalBytes(),
                host.replicaCount(),
                host.leaderCount(),
                lag);
    }

    private static <T> long most(Collection<T> all, ToLongFunction<T> number) {
        return all.stream().mapToLong(number).max().orElse(-1);
    }

    /** For the JSON: each form of {@code raft status} has the causes under this name. */
    @JsonProperty
    public List<ListedProblem> problemDetails() {
        return problems;
    }

    /** The problems that fail a command. */
    public List<ListedProblem> failures() {
        return problems.stream().filter(problem -> !problem.warning()).toList();
    }

    public List<ListedProblem> warnings() {
        return problems.stream().filter(ListedProblem::warning).toList();
    }

    /** What {@code --wide} adds about the members. */
    public TextTable memberTable() {
        TextTable table = new TextTable(hasHosts ? "HOST" : "NODE", "RELEASE", "MAX-LEVEL", "LAG", "FREE-DISK");
        members.forEach(member -> table.add(
                member.name(),
                member.release(),
                known(member.maxLevel()),
                known(member.lag()),
                size(member.freeBytes())));
        return table;
    }

    public static @Nullable Long known(long number) {
        return number < 0 ? null : number;
    }

    public static String size(long bytes) {
        int unit = bytes >= 1L << 30 ? 3 : bytes >= 1L << 20 ? 2 : 1;
        return bytes < 0
                ? "-"
                : String.format(Locale.ROOT, "%.1f %ciB", (double) bytes / (1L << (10 * unit)), " KMG".charAt(unit));
    }
}
