package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.session.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Gets the reports of all members through one of them, and through others if that one does not reach all. */
public final class ReportCollection {

    /** Longer than the three seconds for which the asked member waits for the others. */
    private static final Duration SECOND_OPINION_TIMEOUT = Duration.ofSeconds(5);

    /** How many members are asked in addition. Two, because one of them may be the member that was asked first. */
    private static final int SECOND_OPINION_COUNT = 2;

    private ReportCollection() {}

    /** Leaves out the members that nobody reaches. */
    public static Mono<Map<NodeId, MemberReport>> of(RaftAdmin admin, Placement placement, Scheduler timers) {
        List<HostStatus> up =
                placement.hosts().values().stream().filter(HostStatus::isUp).toList();
        Flux<MemberReport> second =
                through(admin, up.stream().limit(SECOND_OPINION_COUNT).toList(), timers);
        boolean isAnyDown = up.size() < placement.hosts().size();
        Flux<MemberReport> first = MemberReport.from(admin, null)
                .flatMapMany(some -> Flux.fromIterable(some)
                        .concatWith(!isAnyDown && some.size() < up.size() ? second : Flux.empty()))
                // A host that has lost its data, or whose release has no reports, refuses.
                .onErrorResume(
                        failure -> isOlder(failure) || failure instanceof RaftException.Unavailable,
                        refused -> through(admin, up, timers))
                .onErrorComplete(RaftException.class);
        // The first and the second request may both have to wait for a member that is down, so they run together.
        return first.mergeWith(isAnyDown ? second : Flux.empty())
                .collect(Collectors.toMap(
                        MemberReport::node,
                        report -> report,
                        (one, other) -> one.replicas().isEmpty() ? other : one,
                        TreeMap::new));
    }

    private static Flux<MemberReport> through(RaftAdmin admin, List<HostStatus> hosts, Scheduler timers) {
        return Flux.fromIterable(hosts)
                .flatMap(host -> MemberReport.from(admin, host.id())
                        .onErrorReturn(ReportCollection::isOlder, List.of(MemberReport.ofOlderRelease(host.id())))
                        .onErrorComplete(RaftException.class))
                .take(SECOND_OPINION_TIMEOUT, timers)
                .flatMapIterable(reports -> reports);
    }

    private static boolean isOlder(Throwable failure) {
        return failure instanceof RaftException.Rejected && !(failure instanceof RaftException.Denied);
    }
}
