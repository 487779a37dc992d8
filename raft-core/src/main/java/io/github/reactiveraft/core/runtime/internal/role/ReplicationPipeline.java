package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.CatchUpThrottle;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.Append;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Replicates to one follower during one leadership, as two streams: appends, for which the window is the backpressure,
 * and heartbeats, which do not wait for it. {@link FollowerProgress} decides what each request says. On the loop only.
 */
final class ReplicationPipeline {

    private static final int HEARTBEATS_IN_FLIGHT = 16 + BatchPacing.MAX_PACED_COUNT;

    private final LeaderContext leadership;
    private final int windowCount;
    private final FollowerProgress progress;
    private final AppendBatcher batcher;
    private final HeartbeatSchedule schedule;
    private final FollowerLink link;
    private final SnapshotOffer offer;
    private final LogRetention retention;
    /** Feeds the answers and the timer back into the streams: after either, there may be more to send. */
    private final Sinks.Many<Boolean> wakeups = Sinks.many().multicast().directBestEffort();

    ReplicationPipeline(PeerClient peer, LeaderContext leadership) {
        GroupContext group = leadership.group();
        this.leadership = leadership;
        this.windowCount = group.limits().windowCount();
        var size = new PeerRequestSizer(
                group.limits().batchBytes(),
                Math.min(windowCount, group.tuning().intOf(Limit.FREE_APPENDS)),
                group.timing(),
                group.time());
        CatchUpThrottle throttle = leadership.log().catchUpThrottle();
        this.progress = new FollowerProgress(leadership.view(), windowCount, peer::isReliable);
        if (leadership.snapshots().hadOneAtStart()) {
            progress.withholdLogStart();
        }
        this.batcher = new AppendBatcher(leadership, progress, size, throttle, this::wake);
        this.schedule = new HeartbeatSchedule(group, progress, size);
        this.link = new FollowerLink(peer, leadership, progress, size, schedule);
        this.offer = new SnapshotOffer(group, leadership.snapshots(), peer.id());
        this.retention = new LogRetention(leadership, progress, link, offer, throttle);
    }

    /** The follower's answers. Fails only if this node cannot read its own log or snapshot. */
    Flux<AppendAnswered> answers() {
        return Flux.merge(heartbeats(), appends(), pings())
                .doOnNext(answer -> wake())
                .doFinally(signal -> offer.end());
    }

    // snippet: appends
    /** The window is backpressure: a batch is built only when there is room for it, from all that is new by then. */
    private Flux<AppendAnswered> appends() {
        return Flux.merge(leadership.changes(), wakeups.asFlux())
                .filter(change -> batcher.isDue())
                .onBackpressureLatest()
                .concatMap(change -> batcher.batches(), 1)
                .flatMap(this::send, windowCount, 1);
    }

    private Mono<AppendAnswered> send(Append append) {
        return link.send(append)
                .doOnNext(answer -> progress.onAnswer(append, answer.response(), leadership.view()))
                .switchIfEmpty(Mono.fromRunnable(() -> progress.onFailure(append)));
    }
    // end

    private Flux<AppendAnswered> heartbeats() {
        return Flux.merge(
                        schedule.whenIdle(this::onTick),
                        schedule.forReads(leadership.changes()),
                        schedule.forCommits(wakeups.asFlux().filter(wakeup -> !batcher.isDue())),
                        schedule.onDemand())
                .flatMap(due -> heartbeat(leadership.view()), HEARTBEATS_IN_FLIGHT);
    }

    private Flux<AppendAnswered> pings() {
        return wakeups.asFlux()
                .filter(wakeup -> link.needsPing())
                .onBackpressureDrop()
                .concatMap(wakeup -> link.ping().then(Mono.empty()), 0);
    }

    /** A heartbeat would keep a stale copy quiet. It has to start an election, learn that it is old, and stop. */
    private Mono<AppendAnswered> heartbeat(RaftView view) {
        return switch (progress.state(view)) {
            case PROBE, REPLICATE -> send(progress.heartbeat(view));
            case SNAPSHOT -> offerSnapshot(view);
            case STALE_COPY -> link.call(new GetStatus()).then(Mono.empty());
        };
    }

    /** The offer is repeated with every heartbeat while the follower fetches the snapshot at its own pace (§7). */
    private Mono<AppendAnswered> offerSnapshot(RaftView view) {
        return offer.announcement(view)
                .flatMap(request -> link.call(request)
                        .doOnNext(reply -> onOfferAnswered(request, reply.response()))
                        .switchIfEmpty(Mono.fromRunnable(offer::unanswered))
                        .handle(link.toAnswer(request.snapshot().index(), view.readRound())));
    }

    private void onOfferAnswered(InstallSnapshot request, RaftResponse response) {
        if (response instanceof Appended installed && installed.term() == request.term()) {
            progress.onInstalled(request.snapshot().index(), installed.matchIndex());
            retention.onInstalled();
        }
        if (!(response instanceof SnapshotWanted)) {
            offer.withdraw();
        }
    }

    /** A follower that did not answer is tried again once in each heartbeat interval. */
    private void onTick() {
        retention.review();
        progress.resume();
        wake();
    }

    private void wake() {
        batcher.releaseMatched();
        wakeups.emitNext(true, FAIL_FAST);
    }

    /** Tells the follower of a commit when it has the entry, by a heartbeat if no entries are due. */
    void announceCommit(long index, long urgentIndex) {
        schedule.onCommit(index, urgentIndex);
        wake();
    }

    /** Sends a heartbeat, and tries again after a failure, without waiting for the timer. */
    void probe() {
        progress.resume();
        schedule.demand();
    }

    FollowerProgress progress() {
        return progress;
    }

    FollowerLink link() {
        return link;
    }

    LogRetention retention() {
        return retention;
    }
}
