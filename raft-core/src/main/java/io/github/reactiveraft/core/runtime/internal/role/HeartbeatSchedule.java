package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import java.time.Duration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The reasons to send one follower a heartbeat, each as a stream. None of them piles up. On the loop only. */
final class HeartbeatSchedule {

    /** Under a steady load, a commit is announced at once this often, so that a heartbeat measures the link alone. */
    private static final long MEASURE_NANOS = Duration.ofSeconds(1).toNanos();

    private final GroupContext group;
    private final Duration commitDelay;
    private final FollowerProgress progress;
    private final PeerRequestSizer size;
    private final Sinks.Many<Boolean> demands = Sinks.many().multicast().directBestEffort();
    private long lastSent;
    private long measuredAt;
    /** The highest commit index that the follower was sent. */
    private long sentCommit;
    /** The commit index that watchers of a topic may wait for, which gets no delay. */
    private long urgentCommit;

    private long latestCommit;

    HeartbeatSchedule(GroupContext group, FollowerProgress progress, PeerRequestSizer size) {
        this.group = group;
        this.commitDelay = group.tuning().durationOf(Limit.COMMIT_DELAY);
        this.progress = progress;
        this.size = size;
        this.lastSent = group.time().nanos();
        this.measuredAt = lastSent;
    }

    /**
     * Emits if nothing was sent for a heartbeat interval (§5.2), or if it is unclear how much the connection carries.
     *
     * @param onTick runs before each check, at least once in an interval; what it sends makes the heartbeat needless
     */
    Flux<?> whenIdle(Runnable onTick) {
        return Mono.defer(() -> Mono.delay(untilIdle(), group.loop()))
                .doOnNext(tick -> onTick.run())
                .filter(tick -> untilIdle().isZero() || size.needsProbe())
                .doOnNext(due -> lastSent = group.time().nanos())
                .repeat()
                .onBackpressureDrop();
    }

    /** Emits whenever a round of reads has begun, or this node was bound: only later requests answer for that. */
    Flux<?> forReads(Flux<RaftView> changes) {
        return changes.distinctUntilChanged(view -> view, HeartbeatSchedule::isSameRound)
                .skip(1)
                .onBackpressureLatest();
    }

    /** Emits at these occasions, or just after, if the follower has a committed entry but was not sent its commit. */
    Flux<?> forCommits(Flux<?> occasions) {
        Flux<?> urgent = occasions
                .filter(occasion -> isUnsent(urgentCommit) && urgentCommit <= progress.matchIndex())
                .doOnNext(due -> sentCommit = urgentCommit);
        Flux<?> delayed = occasions
                .map(occasion -> Math.min(latestCommit, progress.matchIndex()))
                .filter(this::isUnsent)
                .onBackpressureLatest()
                .concatMap(
                        index -> isUnsent(index)
                                ? Mono.delay(commitDelay, group.loop()).thenReturn(index)
                                : Mono.empty(),
                        0)
                .filter(this::isUnsent)
                .doOnNext(index -> sentCommit = index);
        return Flux.merge(urgent, delayed).onBackpressureLatest();
    }

    private boolean isUnsent(long commitIndex) {
        return sentCommit < commitIndex;
    }

    /** Emits for each {@link #demand}. */
    Flux<?> onDemand() {
        return demands.asFlux().onBackpressureLatest();
    }

    void demand() {
        demands.emitNext(true, FAIL_FAST);
    }

    void onCommit(long index, long urgentIndex) {
        latestCommit = index;
        urgentCommit = Math.max(urgentCommit, urgentIndex);
        if (group.time().nanos() - measuredAt > MEASURE_NANOS) {
            measuredAt = group.time().nanos();
            urgentCommit = index;
        }
    }

    /** Every request does the work of a heartbeat. */
    void onSent(RaftRequest request) {
        lastSent = group.time().nanos();
        if (request instanceof AppendEntries append) {
            sentCommit = Math.max(sentCommit, Math.min(append.commitIndex(), append.verifiedIndex()));
            measuredAt = progress.inFlightBytes() == 0 ? lastSent : measuredAt;
        }
    }

    private Duration untilIdle() {
        long nanos =
                lastSent + group.timing().heartbeat().toNanos() - group.time().nanos();
        return nanos > 0 ? Duration.ofNanos(nanos) : Duration.ZERO;
    }

    private static boolean isSameRound(RaftView before, RaftView view) {
        return before.readRound() == view.readRound()
                && before.binding().isBound() == view.binding().isBound();
    }
}
