package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.MemberReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Learns from the hosts' reports whether states are being copied, which the placement does not tell. Hosts that give no
 * report count as having nothing to say. The streams never end.
 */
public final class CopyWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A restart of a host or a newer snapshot makes a copy begin again. A lasting failure does so without end. */
    private static final int MAX_RESTARTS = 3;

    private final Flux<MemberReport> reports;

    private record Subject(NodeId host, String group, SnapshotCopy.Step step) {
        static Subject of(SnapshotCopy copy) {
            return new Subject(copy.host(), copy.group(), copy.step());
        }
    }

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
        return Flux.defer(() -> reports.flatMapIterable(new History()::advancesIn));
    }

    /**
     * Emits whenever these groups have come closer to serving. The copies of other groups count too, because the hosts
     * make only a few at a time, and these may be waiting for their turn.
     */
    Flux<MemberReport> progressOf(Set<String> groups) {
        return Flux.defer(() -> {
            History history = new History();
            return reports.filter(
                    report -> !history.advancesIn(report).isEmpty() || history.isInstalling(report, groups));
        });
    }

    /** What one subscriber has seen of the copies. */
    private static final class History {
        private final Map<Subject, Track> tracks = new HashMap<>();

        List<SnapshotCopy> advancesIn(MemberReport report) {
            Map<Subject, SnapshotCopy> present = new LinkedHashMap<>();
            report.replicas().stream()
                    .flatMap(replica -> SnapshotCopy.in(report.node(), replica))
                    .forEach(copy -> present.put(Subject.of(copy), copy));
            tracks.forEach((subject, track) -> {
                if (subject.host().equals(report.node()) && !present.containsKey(subject)) {
                    track.hasEnded = true;
                }
            });
            return present.values().stream()
                    .filter(copy -> trackOf(copy).advanceTo(copy.doneBytes()))
                    .toList();
        }

        /** Whether a replica has its whole snapshot and is installing it. No figure advances during that work. */
        boolean isInstalling(MemberReport report, Set<String> groups) {
            return report.replicas().stream()
                    .filter(replica -> groups.contains(replica.group()))
                    .anyMatch(replica -> (replica.commitIndex() > 0 && replica.lastApplied() == 0)
                            || SnapshotCopy.in(report.node(), replica)
                                    .anyMatch(copy -> copy.doneBytes() >= copy.totalBytes()
                                            && !trackOf(copy).isGoingInCircles()));
        }

        private Track trackOf(SnapshotCopy copy) {
            return tracks.computeIfAbsent(Subject.of(copy), subject -> new Track());
        }
    }

    /** The attempts at one copy. After too many, only bytes that no attempt has reached count as an advance. */
    private static final class Track {
        private long latestBytes = -1;
        private long mostBytes = -1;
        private int restartCount;
        private boolean hasEnded;

        boolean advanceTo(long doneBytes) {
            boolean hasRestarted = doneBytes < latestBytes || (hasEnded && doneBytes == latestBytes);
            restartCount += hasRestarted ? 1 : 0;
            boolean hasAdvanced = doneBytes > mostBytes || (doneBytes != latestBytes && !isGoingInCircles());
            hasEnded = false;
            latestBytes = doneBytes;
            mostBytes = Math.max(mostBytes, doneBytes);
            return hasAdvanced;
        }

        boolean isGoingInCircles() {
            return restartCount > MAX_RESTARTS;
        }
    }
}
