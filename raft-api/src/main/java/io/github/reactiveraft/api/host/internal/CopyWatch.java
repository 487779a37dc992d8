package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.MemberReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Learns from the hosts' reports whether states are being copied, which the placement does not tell. Hosts that give no
 * report count as having nothing to say. The streams never end.
 */
public final class CopyWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Flux<MemberReport> reports;

    private record Subject(NodeId host, String group, SnapshotCopy.Step step) {}

    CopyWatch(Mono<List<MemberReport>> reports, Scheduler timers) {
        this.reports = reports.onErrorComplete(RaftException.class)
                .delaySubscription(INTERVAL, timers)
                .repeat()
                .flatMapIterable(all -> all);
    }

    /** Asks the hosts through the admin of their catalog. */
    public static CopyWatch of(RaftAdmin catalog, Scheduler timers) {
        return new CopyWatch(Mono.defer(() -> MemberReport.from(catalog, null)), timers);
    }

    /** Emits each copy that has advanced since the last look. */
    public Flux<SnapshotCopy> advances() {
        return Flux.defer(() -> reports.flatMapIterable(CopyWatch::copies).filter(newAdvances()));
    }

    /**
     * Emits whenever these groups have come closer to serving. The copies of other groups count too, because the hosts
     * make only a few at a time, and these may be waiting for their turn.
     */
    Flux<MemberReport> progressOf(Set<String> groups) {
        return Flux.defer(() -> {
            Predicate<SnapshotCopy> hasAdvanced = newAdvances();
            return reports.filter(
                    report -> copies(report).stream().filter(hasAdvanced).count() > 0 || isInstalling(report, groups));
        });
    }

    /** Whether a replica has its whole snapshot and is installing it. No figure advances during that work. */
    private static boolean isInstalling(MemberReport report, Set<String> groups) {
        return report.replicas().stream()
                .filter(replica -> groups.contains(replica.group()))
                .anyMatch(replica -> (replica.commitIndex() > 0 && replica.lastApplied() == 0)
                        || SnapshotCopy.in(report.node(), replica)
                                .anyMatch(copy -> copy.doneBytes() >= copy.totalBytes()));
    }

    private static List<SnapshotCopy> copies(MemberReport report) {
        return report.replicas().stream()
                .flatMap(replica -> SnapshotCopy.in(report.node(), replica))
                .toList();
    }

    private static Predicate<SnapshotCopy> newAdvances() {
        Map<Subject, SnapshotCopy> seen = new HashMap<>();
        return copy -> !copy.equals(seen.put(new Subject(copy.host(), copy.group(), copy.step()), copy));
    }
}
