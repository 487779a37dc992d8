package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerMismatch;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.Append;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;

/**
 * Makes single calls to one follower, and notes what they show apart from its log: who answers, whether it is alive,
 * and how much the connection carries. A call is empty if no answer came in time, whatever the reason, because that
 * costs time only. Answers on the loop.
 */
final class FollowerLink {

    /** Entries get at most so many election timeouts of extra time because earlier ones were slow. */
    private static final int MAX_EXTRA_TIMEOUTS = 10;

    private final GroupContext group;
    private final PeerClient peer;
    private final LeaderContext leadership;
    private final FollowerProgress progress;
    private final PeerRequestSizer size;
    private final HeartbeatSchedule schedule;
    private final PeerWarnings warnings;

    /** The longest of the recent waits for an answer to entries. */
    private long slowestNanos;

    private long heartbeatNanos;

    /** Whether a heartbeat was answered before entries that are still under way. */
    private boolean isOvertaken;

    FollowerLink(
            PeerClient peer,
            LeaderContext leadership,
            FollowerProgress progress,
            PeerRequestSizer size,
            HeartbeatSchedule schedule) {
        this.group = leadership.group();
        this.peer = peer;
        this.leadership = leadership;
        this.progress = progress;
        this.size = size;
        this.schedule = schedule;
        this.warnings = new PeerWarnings(leadership, peer.id());
    }

    /** Sends entries or a heartbeat. The result is empty if the follower does not answer, or refuses the request. */
    Mono<AppendAnswered> send(Append append) {
        long sentAt = group.time().nanos();
        long inFlightBytes = progress.inFlightBytes();
        return call(
                        append.request(),
                        append.isHeartbeat() ? group.timing().electionTimeoutMax() : timeout(inFlightBytes))
                .doOnSuccess(reply -> {
                    if (append.isHeartbeat() && inFlightBytes == 0) {
                        heartbeatNanos = group.time().nanos() - sentAt;
                    } else if (reply != null && !append.isHeartbeat()) {
                        slowestNanos = Math.max(group.time().nanos() - sentAt, slowestNanos - slowestNanos / 8);
                    }
                    if (reply != null) {
                        group.speed().replicated(peer.id(), append.byteCount());
                    }
                    learnSize(append, reply, sentAt, inFlightBytes);
                    warnOfLoss(append, reply);
                })
                .handle(toAnswer(append.request().verifiedIndex(), append.round()));
    }

    /**
     * How long entries may wait for their answer. Those that time out are sent again, which only adds to the work of a
     * slow link or disk. So they get as much time as all bytes in flight need, and twice as much as earlier ones took.
     * A reliable transport loses none, so there the timeout only has to find out that the follower's disk has stalled.
     */
    private Duration timeout(long inFlightBytes) {
        RaftTiming timing = group.timing();
        long extra = Math.min(
                2 * slowestNanos,
                MAX_EXTRA_TIMEOUTS * timing.electionTimeoutMax().toNanos());
        Duration timeout = PeerRequestSizer.timeout(timing, inFlightBytes).plusNanos(extra);
        return peer.isReliable() ? timeout.plus(timing.diskStall()) : timeout;
    }

    /**
     * Whether entries were late or are overdue, and no heartbeat can tell if the link or the follower's disk is the
     * cause.
     */
    boolean needsPing() {
        return (size.needsProbe() || isOvertaken) && peer.mayLetHeartbeatsOvertake();
    }

    /** Measures the link with a ping, which waits behind the entries on the link, but not for the follower's disk. */
    Mono<Void> ping() {
        isOvertaken = false;
        long sentAt = group.time().nanos();
        return peer.askBehindData(MessageType.PING.message(), timeout(progress.inFlightBytes()))
                .doOnSuccess(reply -> size.answeredWithoutData(sentAt))
                .then();
    }

    /** Sends a request that carries no entries. */
    Mono<PeerReply> call(RaftRequest request) {
        return call(request, group.timing().electionTimeoutMax());
    }

    /** Passes on the replies that speak about the follower's log, as the core needs them, and drops refusals. */
    BiConsumer<PeerReply, SynchronousSink<AppendAnswered>> toAnswer(long verifiedIndex, long round) {
        return (reply, sink) -> {
            RaftResponse answer = reply.response();
            if (answer instanceof Appended || answer instanceof AppendRejected || answer instanceof SnapshotWanted) {
                leadership.quorumCheck().heard(peer.id());
                sink.next(new AppendAnswered(leadership.epoch(), reply.from(), verifiedIndex, round, answer));
            } else if (!ClusterBindingState.asksForHandshake(answer)) {
                warnings.problem("refuses: " + answer);
            }
        };
    }

    /**
     * How long the latest heartbeat took to be answered or to fail; 0 before the first. Only heartbeats without entries
     * ahead of them count, because they wait for no disk.
     */
    long heartbeatNanos() {
        return heartbeatNanos;
    }

    boolean isAnswering() {
        return leadership.quorumCheck().isFresh(peer.id());
    }

    void forgetAnswers() {
        leadership.quorumCheck().forget(peer.id());
    }

    private Mono<PeerReply> call(RaftRequest request, Duration timeout) {
        schedule.onSent(request);
        return peer.ask(request, timeout).handle(this::dropUnrecognised);
    }

    /** A member that lost its disk cannot help to commit, so it does not even count for check-quorum. */
    private void dropUnrecognised(PeerReply reply, SynchronousSink<PeerReply> sink) {
        Refused refusal = leadership.view().refusal(reply.from());
        progress.onSender(refusal != null && refusal.reason() == Refused.Reason.SUPERSEDED);
        if (refusal == null) {
            sink.next(reply);
            return;
        }
        if (refusal.reason() == Refused.Reason.INCARNATION) {
            leadership.otherData().accept(reply.from());
        }
        Refused objection = PeerMismatch.to(reply.from(), leadership.view());
        if (objection != null && objection.reason() != Refused.Reason.SENDER) {
            warnings.problem("does not count: " + objection.message());
        }
    }

    private void learnSize(Append append, @Nullable PeerReply reply, long sentAt, long inFlightBytes) {
        if (reply == null && peer.isReliable()) {
            size.unanswered(sentAt);
        } else if (reply == null) {
            size.lost(sentAt);
        } else if (append.isHeartbeat() && inFlightBytes == 0) {
            size.answeredAlone(sentAt);
        } else if (append.isHeartbeat() && peer.mayLetHeartbeatsOvertake()) {
            size.answeredAheadOfData(sentAt);
            isOvertaken = progress.inFlightBytes() > 0;
        } else if (append.isHeartbeat() && peer.isReliable()) {
            size.answeredWithoutData(sentAt);
        } else if (append.isHeartbeat()) {
            size.answeredInAnyOrder(sentAt);
        } else if (!OlderPeers.mayBeTooLarge(reply.response())) {
            size.answered(append.byteCount(), sentAt, inFlightBytes);
        } else if (append.request().entries().count() > 1 && append.byteCount() <= size.bytes()) {
            size.refused();
        }
    }

    private void warnOfLoss(Append append, @Nullable PeerReply reply) {
        if (reply != null
                && reply.response() instanceof AppendRejected rejected
                && rejected.term() == append.request().term()
                && progress.isLostIfRejected(append)) {
            warnings.lostEntry(append.previousIndex());
        }
    }
}
