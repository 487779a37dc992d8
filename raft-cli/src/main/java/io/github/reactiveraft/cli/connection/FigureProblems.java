package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.internal.ServiceMarker;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.SharedSchedulers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the warnings in the numbers that members report. */
final class FigureProblems {

    private static final Duration SLOW_HANDLER_AGE = Duration.ofSeconds(10);

    private FigureProblems() {}

    static Stream<Problem> of(MemberReport member) {
        return member.freeBytes() >= 0 && member.freeBytes() < Math.min(1L << 30, member.totalBytes() / 10)
                ? Stream.of(Problem.of(
                        ProblemCode.DISK_LOW,
                        null,
                        member.node(),
                        member.node() + " has only " + ClusterReport.size(member.freeBytes())
                                + " of free disk space: enlarge the disk, or free other files on it"))
                : Stream.empty();
    }

    static Stream<Problem> of(ClusterReport.Group group, boolean hasHosts) {
        List<Problem> found = new ArrayList<>();
        String option = hasHosts ? " --group " + group.name() : "";
        BiConsumer<ProblemCode, String> add =
                (code, text) -> found.add(Problem.of(code, group.name(), null, "Group " + group.name() + text));
        long quota = group.figures().getOrDefault("quota", 0L);
        long used = group.figures().getOrDefault("used", 0L);
        long percent = quota <= 0 ? 0 : 100 * used / quota;
        if (percent >= 80) {
            add.accept(
                    HeapBudget.isQuotaFull(used, quota) ? ProblemCode.QUOTA_FULL : ProblemCode.QUOTA_LOW,
                    " has used " + percent + " % of its quota: remove data, or raise the quota"
                            + (group.runsService()
                                    ? ". 'raft service" + option + "' shows what takes it"
                                    : " of each member"));
        }
        long stateBytes = group.figures().getOrDefault("large-state-bytes", 0L);
        if (stateBytes > 0) {
            add.accept(
                    ProblemCode.STATE_LARGE,
                    " has a state of " + ClusterReport.size(stateBytes)
                            + ", and its members pause to encode it: keep it"
                            + " below 4 MiB, or see 'Move to a service' in docs/operate/rows.md. 'raft snapshot"
                            + option + "' measures it again");
        }
        if (group.runsService() && group.figures().containsKey("paused")) {
            add.accept(
                    ProblemCode.PAUSED,
                    " was restored paused, so no timers, expiry or consumers run: unless it is a copy, see 'raft service"
                            + option + "'");
        }
        if (group.runsService() && group.figures().getOrDefault("failed", 0L) > 0) {
            add.accept(
                    ProblemCode.FAILED_WORK,
                    " has failed work: see 'raft failed" + option + "'"
                            + group.figuresOf("holds-up").keySet().stream()
                                    .map(event -> ". " + event)
                                    .collect(Collectors.joining()));
        }
        long byOwnClock = SharedSchedulers.timers().now(TimeUnit.MILLISECONDS)
                - group.figures().getOrDefault(ServiceMarker.SLOW_AT, 0L);
        long sinceStart = group.figures().getOrDefault(ServiceMarker.SLOW_AGE, byOwnClock);
        group.figuresOf("slow").forEach((handler, millis) -> {
            if (group.runsService() && sinceStart - millis < SLOW_HANDLER_AGE.toMillis()) {
                add.accept(
                        ProblemCode.SLOW_HANDLER,
                        " has a slow handler, which delays all commands: the " + handler
                                + " has lately taken more than " + millis
                                + " ms. Do less in one command, and call other systems from a consumer");
            }
        });
        return found.stream();
    }
}
