package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.InstallReceived;
import io.github.reactiveraft.core.protocol.Event.PreVoteReceived;
import io.github.reactiveraft.core.protocol.Event.VoteReceived;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notes which members send requests, and how regularly the leader does. Written on the loop, read on any thread. */
public final class InboundRequestTracker implements StepObserver {

    /** One late heartbeat can be the network's fault, or this node's. */
    private static final int LATE_COUNT = 2;

    private static final long LATE_NANOS = Duration.ofSeconds(10).toNanos();

    private final GroupContext group;
    /** Unlike the clock of {@link #group}, it runs on while the group is idle. */
    private final NodeTime realTime;

    private final PeerClients peers;
    private final StepObserver next;
    private volatile long leaderHeardAt;
    private volatile @Nullable Duration lateInterval;
    private volatile long lateUntil;
    private volatile @Nullable NodeId leader;
    private volatile long term;
    private int lateCount;
    private boolean wasLeading;

    /** @param next sees every step, too */
    public InboundRequestTracker(GroupContext group, PeerClients peers, StepObserver next) {
        this.group = group.withContactClock();
        this.realTime = group.time();
        this.peers = peers;
        this.next = next;
        this.leaderHeardAt = this.group.time().nanos();
    }

    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        if (wasLeading && view.role() != Role.LEADER) {
            leaderHeardAt = group.time().nanos();
        }
        wasLeading = view.role() == Role.LEADER;
        Sender from = sender(event);
        if (from != null) {
            PeerClient peer = peers.known(from.node());
            if (peer != null) {
                if (event instanceof AppendReceived append
                        && !append.request().entries().isEmpty()) {
                    group.oneWay().noteRequest(from.node());
                    group.speed()
                            .received(from.node(), append.request().entries().byteCount());
                }
                peer.contact().heard();
            }
            // A former leader may ask for votes, while this node still knows no other one.
            boolean isLeading = event instanceof AppendReceived || event instanceof InstallReceived;
            if (isLeading && from.node().equals(view.leader())) {
                leaderHeard(from.node(), view.term());
            }
        }
        next.onStep(event, effects, view);
    }

    private void leaderHeard(NodeId from, long ofTerm) {
        long now = group.time().nanos();
        Duration interval = Duration.ofNanos(now - leaderHeardAt);
        boolean isLate = from.equals(leader)
                && ofTerm == term
                && interval.compareTo(group.timing().electionTimeoutMin()) > 0;
        lateCount = isLate ? lateCount + 1 : 0;
        if (isLate) {
            lateUntil = realTime.nanos() + Math.min(3 * interval.toNanos(), LATE_NANOS);
        }
        lateInterval = lateCount >= LATE_COUNT ? interval : null;
        leader = from;
        term = ofTerm;
        leaderHeardAt = now;
    }

    private static @Nullable Sender sender(Event event) {
        if (event instanceof AppendReceived append) {
            return append.from();
        }
        if (event instanceof PreVoteReceived preVote) {
            return preVote.from();
        }
        if (event instanceof VoteReceived vote) {
            return vote.from();
        }
        if (event instanceof Event.HandshakeReceived handshake) {
            return handshake.from();
        }
        return event instanceof InstallReceived install ? install.from() : null;
    }

    /** Whether this node leads, or has heard its leader lately: a follower knows the last one for longer. */
    boolean hasLeader(RaftView view) {
        Duration silence = leaderSilence();
        return view.role() == Role.LEADER
                || (view.leader() != null && silence.compareTo(group.timing().electionTimeoutMax()) <= 0);
    }

    /**
     * The leader, also if this node has just given up on it. One that is heard only now and then is often forgotten.
     */
    @Nullable
    NodeId recentLeader(RaftView view) {
        return view.leader() == null
                        && view.term() == term
                        && leaderSilence()
                                        .compareTo(group.timing()
                                                .electionTimeoutMax()
                                                .multipliedBy(2))
                                < 0
                ? leader
                : view.leader();
    }

    /** How long no leader was heard, since this node started. */
    Duration leaderSilence() {
        return Duration.ofNanos(group.time().nanos() - leaderHeardAt);
    }

    /** How long the leader takes from one heartbeat to the next, if that is always too long; else null. */
    @Nullable
    Duration lateInterval() {
        return realTime.nanos() - lateUntil < 0 ? lateInterval : null;
    }
}
