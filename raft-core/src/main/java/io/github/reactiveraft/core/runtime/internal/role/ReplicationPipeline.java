package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.CatchUpThrottle;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerMismatch;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import io.github.reactiveraft.core.runtime.internal.role.ReplicationCursor.Cut;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.SynchronousSink;

/**
 * Replicates to one peer during one leadership, as a stream. A request is built only when the window has room for it,
 * from what the log holds by then. Heartbeats do not wait for the window: they are sent when the peer was sent nothing
 * for an interval, for every round of reads, and to {@link #announceCommit}.
 */
final class ReplicationPipeline {

    private static final int HEARTBEATS_IN_FLIGHT = 16;

    private final GroupContext group;
    private final PeerClient peer;
    private final LeaderContext leadership;
    private final PeerRequestSizer size;
    private final ReplicationCursor cursor;
    private final SnapshotOffer offer;
    private final CatchUpThrottle throttle;
    private final PeerWarnings warnings;
    private final DrainLoop drain = new DrainLoop();
    private long lastSent;

    /** Not null from the arrival of a snapshot, for as long as the peer gains on the log or keeps up with it. */
    private @Nullable PeerProgress afterSnapshot;

    private final Sinks.Many<Long> extraHeartbeats = Sinks.many().multicast().directBestEffort();

    /** The highest commit index that the peer was sent, and the one that watchers there may wait for. */
    private long toldCommit;

    private long awaitedCommit;
    /** Where the log ended at two moments; the earlier one is half the longest election timeout ago, or more. */
    private long latestLastIndex;

    private long previousLastIndex;
    private long sampledAt;

    /** Whether the latest answer came from an older copy of the peer's data. */
    private boolean isStaleCopy;

    ReplicationPipeline(GroupContext group, PeerClient peer, LeaderContext leadership) {
        this.group = group;
        this.peer = peer;
        this.leadership = leadership;
        RaftLimits limits = group.limits();
        this.size = new PeerRequestSizer(limits.batchBytes(), limits.windowCount(), group.timing(), group.time());
        this.cursor = new ReplicationCursor(limits, size, leadership.log(), leadership.view());
        this.offer = new SnapshotOffer(group, leadership.snapshots(), peer.id());
        this.throttle = leadership.log().catchUpThrottle();
        this.warnings = new PeerWarnings(group, leadership, peer.id());
        this.lastSent = group.time().nanos();
        this.latestLastIndex = leadership.view().log().lastIndex();
        this.previousLastIndex = latestLastIndex;
        this.sampledAt = lastSent;
    }

    /** The answers of the peer. Fails only if this node cannot read its own log or snapshot. */
    Flux<Event> answers() {
        int window = group.limits().windowCount();
        Flux<Event> appends = drain.rounds(this::due).flatMap(this::append, window, 1);
        Flux<Event> heartbeats = Flux.merge(
                        heartbeatsDue(), readRounds(), extraHeartbeats.asFlux().onBackpressureLatest())
                .flatMap(due -> heartbeat(), HEARTBEATS_IN_FLIGHT);
        Flux<Event> wakes = leadership.changes().handle((view, nothing) -> wake());
        return Flux.merge(appends, heartbeats, wakes).doFinally(signal -> offer.end());
    }

    /** Emits whenever a round of reads has begun, or this node was bound: only later requests answer for that. */
    private Flux<RaftView> readRounds() {
        return leadership
                .changes()
                .distinctUntilChanged(
                        view -> view,
                        (before, view) -> before.readRound() == view.readRound()
                                && before.binding().isBound() == view.binding().isBound())
                .skip(1)
                .onBackpressureLatest();
    }

    /** There may be something to send: more entries, or more room in the window. */
    private void wake() {
        if (!isStaleCopy && cursor.isDue(leadership.view())) {
            drain.wake();
        } else if (toldCommit < awaitedCommit && awaitedCommit <= cursor.matchIndex()) {
            toldCommit = awaitedCommit;
            extraHeartbeats.emitNext(awaitedCommit, FAIL_FAST);
        }
    }

    /** Tells the peer of this commit as soon as it has the entry, by a heartbeat if no entries are due. */
    void announceCommit(long index) {
        awaitedCommit = index;
        wake();
    }

    /** Sends a heartbeat, and tries again after a failure, without waiting for the timer. */
    void probe() {
        cursor.resume();
        extraHeartbeats.emitNext(toldCommit, FAIL_FAST);
    }

    /** The requests that can be sent now, built one by one as the window asks for them. */
    private Flux<Cut> cuts() {
        return Flux.generate(sink -> {
            Cut cut = isStaleCopy || throttle.isPauseDue() ? null : cursor.next(leadership.view(), throttle.maxCount());
            if (cut == null) {
                wakeIfHeldUp();
                sink.complete();
            } else {
                if (isCatchingUp(cut)) {
                    throttle.spend(cut.request().entries());
                }
                sink.next(cut);
            }
        });
    }

    /** Only a full window has to wait for an answer: a pause or a read goes on in the next round. */
    private void wakeIfHeldUp() {
        if (!isStaleCopy && cursor.isDue(leadership.view())) {
            drain.wake();
        }
    }

    /** Whether a majority has these entries already, so that no command waits for them. */
    private static boolean isCatchingUp(Cut cut) {
        return cut.request().verifiedIndex() < cut.request().commitIndex();
    }

    /** Like {@link #cuts}, but first pauses if it must, and reads entries from disk that are not in memory any more. */
    private Flux<Cut> due() {
        if (throttle.isPauseDue()) {
            return throttle.pause().flatMapMany(waited -> due());
        }
        if (!cursor.mustLoad(leadership.view())) {
            return cuts();
        }
        // Writes of the log wait for this read, so it is large only if small ones do not keep up.
        RaftLimits limits = group.limits();
        int byteCount =
                (int) Math.min(leadership.log().windowBytes(limits), Math.max(limits.batchBytes(), throttle.credit()));
        return leadership
                .log()
                .fromDisk(cursor.nextIndex(), byteCount)
                .doOnNext(cursor::loaded)
                .thenMany(cuts());
    }

    private Mono<Event> append(Cut cut) {
        long sentAt = group.time().nanos();
        return call(cut.request(), cursor.inFlightBytes())
                .doOnNext(reply -> {
                    learnSize(cut, reply.response(), sentAt);
                    answered(cut, reply);
                })
                .switchIfEmpty(Mono.fromRunnable(() -> {
                    size.unanswered(sentAt);
                    cursor.failed(cut);
                }))
                .handle((reply, sink) -> forward(cut.request().verifiedIndex(), cut.round(), reply, sink));
    }

    /** A member of release 0.1 refuses requests beyond its own limits, and cannot be asked for them. */
    private void learnSize(Cut cut, RaftResponse response, long sentAt) {
        if (!(response instanceof Refused refused) || refused.reason() != Refused.Reason.MALFORMED) {
            size.answered(cut.byteCount(), sentAt);
        } else if (cut.request().entries().count() > 1 && cut.byteCount() <= size.bytes()) {
            size.refused();
        }
    }

    private void answered(Cut cut, PeerReply reply) {
        RaftView now = leadership.view();
        if (reply.response() instanceof Appended appended && appended.term() == now.term()) {
            cursor.accepted(cut, appended);
        } else if (reply.response() instanceof AppendRejected rejected && rejected.term() == now.term()) {
            warnOfLoss(cursor.rejected(cut, rejected, now), cut);
        } else {
            cursor.failed(cut);
        }
        wake();
    }

    /**
     * Tells the peer that there is a leader. If the next entries are gone, it announces the snapshot that replaces
     * them. An older copy of the peer is only asked for its status, until the peer itself answers. This leader must not
     * keep a copy quiet that cannot follow it: it has to start an election, learn that it is old, and stop.
     */
    private Mono<Event> heartbeat() {
        RaftView now = leadership.view();
        if (isStaleCopy) {
            return call(new GetStatus(), 0).then(Mono.empty());
        }
        if (cursor.needsSnapshot(now)) {
            return offer.announcement(now).flatMap(request -> announce(request, now.readRound()));
        }
        Cut beat = cursor.heartbeat(now);
        long sentAt = group.time().nanos();
        boolean isAlone = cursor.inFlightBytes() == 0;
        return call(beat.request(), 0)
                .doOnNext(reply -> {
                    if (isAlone) {
                        size.answeredAlone(sentAt);
                    } else {
                        size.answeredWithoutData(sentAt);
                    }
                    answeredHeartbeat(beat, reply.response());
                })
                .switchIfEmpty(Mono.fromRunnable(() -> size.unanswered(sentAt)))
                .handle((reply, sink) -> forward(beat.request().verifiedIndex(), beat.round(), reply, sink));
    }

    private void answeredHeartbeat(Cut beat, RaftResponse response) {
        RaftView now = leadership.view();
        if (response instanceof Appended appended && appended.term() == now.term()) {
            cursor.heartbeatAccepted(beat, appended);
            wake();
        } else if (response instanceof AppendRejected rejected && rejected.term() == now.term()) {
            warnOfLoss(cursor.heartbeatRejected(beat, rejected, now), beat);
            wake();
        }
    }

    private void warnOfLoss(boolean isLost, Cut cut) {
        if (isLost) {
            warnings.lostEntry(cut.request().previous().index());
        }
    }

    private Mono<Event> announce(InstallSnapshot request, long round) {
        return call(request, 0)
                .doOnNext(reply -> announced(request, reply.response()))
                .switchIfEmpty(Mono.fromRunnable(offer::unanswered))
                .handle((reply, sink) -> forward(request.snapshot().index(), round, reply, sink));
    }

    private void announced(InstallSnapshot request, RaftResponse response) {
        if (response instanceof Appended appended && appended.term() == request.term()) {
            cursor.installed(request.snapshot().index(), appended.matchIndex());
            afterSnapshot = new PeerProgress(group);
        }
        if (!(response instanceof SnapshotWanted)) {
            offer.withdraw();
        }
        wake();
    }

    void forgetAnswers() {
        leadership.quorumCheck().forget(peer.id());
    }

    boolean isAnswering() {
        return leadership.quorumCheck().isFresh(peer.id());
    }

    long matchIndex() {
        return cursor.matchIndex();
    }

    /** Whether the peer has what the log had a moment ago, so that it keeps up with new entries, however far away. */
    boolean isCaughtUp() {
        return cursor.matchIndex() >= previousLastIndex;
    }

    /** The log must stay behind this index for a peer that needs a snapshot or is throttled; else it is very high. */
    long offeredIndex() {
        boolean isGaining = throttle.isLimiting() || (afterSnapshot != null && isAnswering());
        return Math.min(offer.lastIndex(), isGaining ? cursor.matchIndex() : Long.MAX_VALUE);
    }

    /** Answers on the loop. Empty if no answer came in time, whatever the reason: that costs time only. */
    private Mono<PeerReply> call(RaftRequest request, long byteCount) {
        lastSent = group.time().nanos();
        if (request instanceof AppendEntries append) {
            toldCommit = Math.max(toldCommit, Math.min(append.commitIndex(), append.verifiedIndex()));
        }
        return peer.ask(request, PeerRequestSizer.timeout(group.timing(), byteCount))
                .handle(this::dropUnrecognised);
    }

    /** A member that lost its disk cannot help to commit, so it does not even count for check-quorum. */
    private void dropUnrecognised(PeerReply reply, SynchronousSink<PeerReply> sink) {
        Refused refusal = leadership.view().refusal(reply.from());
        isStaleCopy = refusal != null && refusal.reason() == Refused.Reason.SUPERSEDED;
        if (refusal == null) {
            sink.next(reply);
        } else {
            if (refusal.reason() == Refused.Reason.INCARNATION) {
                leadership.otherData().accept(reply.from());
            }
            Refused objection = PeerMismatch.to(reply.from(), leadership.view());
            if (objection != null && objection.reason() != Refused.Reason.SENDER) {
                warnings.problem("does not count: " + objection.message());
            }
        }
    }

    private void forward(long verifiedIndex, long round, PeerReply reply, SynchronousSink<Event> sink) {
        RaftResponse response = reply.response();
        if (response instanceof Appended || response instanceof AppendRejected || response instanceof SnapshotWanted) {
            leadership.quorumCheck().heard(peer.id());
            sink.next(new AppendAnswered(leadership.epoch(), reply.from(), verifiedIndex, round, response));
        } else if (!ClusterBindingState.asksForHandshake(response)) {
            warnings.problem("refuses: " + response);
        }
    }

    /** Emits if nothing was sent for a heartbeat interval, or if it is unclear how much the connection carries. */
    private Flux<Long> heartbeatsDue() {
        return Mono.defer(() -> Mono.delay(untilHeartbeat(), group.loop()))
                .doOnNext(waited -> {
                    sampleLog();
                    cursor.resume();
                    wake();
                })
                .filter(waited -> untilHeartbeat().isZero() || size.needsProbe())
                .doOnNext(due -> lastSent = group.time().nanos())
                .repeat()
                .onBackpressureDrop();
    }

    private void sampleLog() {
        long now = group.time().nanos();
        if (now - sampledAt >= group.timing().electionTimeoutMax().toNanos() / 2) {
            sampledAt = now;
            previousLastIndex = latestLastIndex;
            latestLastIndex = leadership.view().log().lastIndex();
            offer.withdrawIfStalled(isAnswering(), leadership.log().appliedBytes());
            if (afterSnapshot != null && afterSnapshot.hasStalledAt(Math.max(0, previousLastIndex - matchIndex()))) {
                afterSnapshot = null;
            }
        }
    }

    private Duration untilHeartbeat() {
        long interval = group.timing().heartbeat().toNanos();
        long nanos = lastSent + interval - group.time().nanos();
        return nanos > 0 ? Duration.ofNanos(nanos) : Duration.ZERO;
    }
}
