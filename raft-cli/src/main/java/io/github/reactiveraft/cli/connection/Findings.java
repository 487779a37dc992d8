package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.SingleGroupReport;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.connection.ClusterReport.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the problems of a {@link ClusterReport}. Whatever a replica says is taken over, unless it only repeats what
 * is listed already.
 */
final class Findings {

    /** These are over, or do not keep a member from serving. */
    private static final Set<Cause> HARMLESS =
            Set.of(Cause.STALLED_LATELY, Cause.CLOCK, Cause.CHANGING_MEMBERS, Cause.ELECTION);

    private static final Duration SLOW_HANDLER_AGE = Duration.ofMinutes(5);

    private final Placement placement;
    private final Set<NodeId> reporting;
    private final boolean hasHosts;
    private final List<Problem> problems = new ArrayList<>();

    /** All replicas of a host tell of its clock and its pauses, which is listed once. */
    private final Set<String> told = new HashSet<>();

    Findings(Placement placement, @Nullable Diagnosis catalog, Map<NodeId, MemberReport> reports) {
        this.placement = placement;
        this.reporting = reports.keySet();
        this.hasHosts = catalog != null;
        if (catalog != null && !catalog.isHealthy()) {
            problems.add(new Problem(
                    HostAdmin.CATALOG_GROUP,
                    null,
                    "The catalog (group " + HostAdmin.CATALOG_GROUP + "): " + catalog.sentence(),
                    false));
        }
        placement.hosts().values().forEach(host -> add(host, reports.get(host.id())));
    }

    private void add(HostStatus host, @Nullable MemberReport report) {
        String name = host.id().value();
        host.problem().ifPresent(text -> problems.add(new Problem(null, name, text, false)));
        if (host.isUp() && (report == null || report.maxLevel() < 0)) {
            problems.add(new Problem(
                    null,
                    name,
                    name + " has given no report, so its own problems may be missing here: "
                            + (report == null ? "try again, or look at its health" : "upgrade it"),
                    true));
        } else if (report != null
                && report.freeBytes() >= 0
                && report.freeBytes() < Math.min(1L << 30, report.totalBytes() / 10)) {
            problems.add(new Problem(
                    null,
                    name,
                    name + " has only " + ClusterReport.size(report.freeBytes())
                            + " of free disk space: enlarge the disk, or free other files on it",
                    true));
        }
    }

    void add(ClusterReport.Group group, Map<NodeId, MemberReport.Replica> replicas) {
        Optional<GroupStatus> status = Optional.ofNullable(placement.groups().get(group.name()));
        Optional<String> listed = status.flatMap(GroupStatus::problem);
        listed.ifPresent(text -> problems.add(new Problem(group.name(), null, text, false)));
        String known = status.isPresent() || problems.isEmpty()
                ? listed.orElse("")
                : problems.get(0).text();
        replicas.forEach((node, replica) -> {
            String subject = hasHosts ? "Group " + group.name() + " on " + node + ": " : "";
            Diagnosis own = replica.diagnosis();
            boolean isMoving = status.filter(now -> !now.hosts().equals(now.targetHosts())
                                    || !now.hosts().contains(node))
                            .isPresent()
                    && Set.of(Cause.NOT_ADDED, Cause.REMOVED, Cause.NOT_STARTED).contains(own.cause());
            boolean isWarning = isMoving || HARMLESS.contains(own.cause());
            boolean isOfOthers = SingleGroupReport.SILENCE.contains(own.cause())
                    && !own.members().isEmpty();
            boolean isListed = known.contains(own.sentence())
                    || (isOfOthers && (areDown(own.members()) || known.contains(" is being ")));
            NodeId member = isOfOthers ? own.members().get(0) : node;
            // One line is enough if many replicas miss a member that gives no report either.
            boolean isOfHost = isWarning || (isOfOthers && !reporting.contains(member));
            if (!own.isHealthy() && !isListed && (!isOfHost || told.add(member + " " + own.cause()))) {
                problems.add(new Problem(group.name(), member.value(), subject + own.sentence(), isWarning));
            }
            replica.failingTasks().stream()
                    .filter(task -> !known.contains(node + " " + task))
                    .forEach(task ->
                            problems.add(new Problem(group.name(), node.value(), subject + node + " " + task, false)));
        });
        addFigures(group);
    }

    private boolean areDown(List<NodeId> members) {
        return members.stream().map(id -> placement.hosts().get(id)).allMatch(host -> host != null && !host.isUp());
    }

    private void addFigures(ClusterReport.Group group) {
        String option = hasHosts ? " --group " + group.name() : "";
        BiConsumer<String, Boolean> add = (text, isWarning) ->
                problems.add(new Problem(group.name(), null, "Group " + group.name() + text, isWarning));
        long quota = group.figures().getOrDefault("quota", 0L);
        long percent = quota <= 0 ? 0 : 100 * group.figures().getOrDefault("used", 0L) / quota;
        if (percent >= 80) {
            problems.add(new Problem(
                    group.name(),
                    null,
                    "Group " + group.name() + " has used " + percent
                            + " % of its quota: remove data, or raise the quota"
                            + (group.runsService()
                                    ? ". 'raft service" + option + "' shows what takes it"
                                    : " of each member"),
                    true,
                    HeapBudget.isQuotaFull(group.figures().getOrDefault("used", 0L), quota)));
        }
        if (group.runsService() && group.figures().getOrDefault("failed", 0L) > 0) {
            add.accept(" has failed work: see 'raft failed" + option + "'", true);
        }
        if (SharedSchedulers.timers().now(TimeUnit.MILLISECONDS)
                        - group.figures().getOrDefault("slow-at", 0L)
                < SLOW_HANDLER_AGE.toMillis()) {
            group.figuresOf("slow")
                    .forEach((handler, millis) -> add.accept(
                            " has a slow handler, which delays all commands: the " + handler
                                    + " has lately taken more than " + millis
                                    + " ms. Do less in one command, and call other systems from a consumer",
                            true));
        }
    }

    List<Problem> all() {
        return problems.stream().sorted(Comparator.comparing(Problem::warning)).toList();
    }
}
