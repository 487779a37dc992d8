package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Says why a node starts no election when its timer expires, or abandons its first pre-vote. On the loop only. */
public final class Candidacy {

    private static final Logger LOG = LoggerFactory.getLogger(RoleFlows.class);

    private static final int YIELDED_TIMEOUTS = 2;

    /** Enough for the others to elect a leader, even if they split their votes. */
    private static final int ABSTAINED_TIMEOUTS = 6;

    private final GroupContext group;
    private final Supplier<RaftView> views;
    private final DiskHealth disk;
    private final Predicate<RaftView> isAdmitted;
    private final Sinks.Many<NodeId> betterCandidates = Sinks.many().multicast().directBestEffort();

    /** The epoch in which this node was a follower last. */
    private long followedIn;

    private int unsentVoteCount;
    private int yieldedCount;
    private long abstainsUntil;

    /** Why a timeout only makes a node forget its leader. Its timer goes on. */
    private enum Obstacle {
        /** The node does not belong to this cluster yet, or its data may be outdated. */
        NOT_ADMITTED,
        /** The node's disk is full or has stalled, so an election would end in a leader that has to resign. */
        DISK_STALLED,
        /** The node's vote waits for the disk. An election would depose the leader that it is electing. */
        VOTE_NOT_SENT,
        /** The node has just given way as the leader. It has the longest log, so it would win again. */
        GAVE_WAY,
        /** The node's state machine is behind. The node lets only a few timeouts pass, as it may be the only choice. */
        STATE_BEHIND
    }

    Candidacy(GroupContext group, Supplier<RaftView> views, DiskHealth disk, Predicate<RaftView> isAdmitted) {
        this.group = group;
        this.views = views;
        this.disk = disk;
        this.isAdmitted = isAdmitted;
        this.abstainsUntil = group.time().nanos();
    }

    /** Passes on a timer's events, and marks the timeouts that must start no election. */
    Flux<Event> check(Flux<Event> timer, Role role) {
        return timer.handle(
                (event, sink) -> sink.next(event instanceof ElectionTimeout due ? onTimeout(due, role) : event));
    }

    private Event onTimeout(ElectionTimeout timeout, Role role) {
        yieldedCount = group.isMachineBehind() && yieldedCount < YIELDED_TIMEOUTS ? yieldedCount + 1 : 0;
        Obstacle obstacle = obstacle(role);
        if (obstacle == null) {
            return timeout;
        }
        LOG.debug("node={} starts no election: {}", group.logName(), obstacle);
        return new ElectionTimeout(timeout.epoch(), false);
    }

    private @Nullable Obstacle obstacle(Role role) {
        if (!isAdmitted.test(views.get())) {
            return Obstacle.NOT_ADMITTED;
        } else if (!disk.isMoving()) {
            return Obstacle.DISK_STALLED;
        } else if (role != Role.FOLLOWER) {
            // The obstacles below only let other members go first, and by now those have had their turn.
            return null;
        } else if (unsentVoteCount > 0) {
            return Obstacle.VOTE_NOT_SENT;
        } else if (group.time().nanos() - abstainsUntil < 0) {
            return Obstacle.GAVE_WAY;
        }
        return yieldedCount > 0 ? Obstacle.STATE_BEHIND : null;
    }

    /** A vote of this node waits for the disk. */
    public void onVoteWaits() {
        unsentVoteCount++;
    }

    void onVoteSent() {
        unsentVoteCount--;
    }

    void onGivingWay() {
        abstainsUntil = group.time().nanos()
                + ABSTAINED_TIMEOUTS * group.timing().electionTimeoutMax().toNanos();
    }

    void onFollowing(long epoch) {
        followedIn = epoch;
        yieldedCount = 0;
    }

    /** This node gives way to a candidate with a better log or a lower name, so that they do not split the vote. */
    void onGrantedPreVote(PreVote request) {
        int byLog = request.lastEntry().compareTo(views.get().log().lastEntry());
        if (byLog > 0 || request.candidate().compareTo(group.self()) < 0) {
            betterCandidates.emitNext(request.candidate(), Sinks.EmitFailureHandler.FAIL_FAST);
        }
    }

    /** Only the first pre-vote gives way: the better candidate may be one that asks, but never hears an answer. */
    Flux<NodeId> betterCandidates(RaftView view) {
        boolean isFirst = view.role() == Role.PRE_CANDIDATE && view.epoch() == followedIn + 1;
        return isFirst ? betterCandidates.asFlux() : Flux.never();
    }
}
