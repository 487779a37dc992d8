package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.core.protocol.RaftView;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Chooses the lengths of election timeouts. They are random (§5.2), but a follower's is moved within its range (ADR
 * 0019). If a leader that was always punctual falls silent, it is probably gone. If one was late lately, it is probably
 * late again. On the loop only.
 */
final class ElectionTimeouts {

    /** A leader is judged after so many shortest timeouts. Until then, it or this node may just have started. */
    private static final int JUDGED_AFTER = 10;

    /** A delay is remembered for so many shortest timeouts, also under the next leaders. */
    private static final int MEMORY = 1_200;

    /** The first turn leaves this share of the range to the other followers, whose contact must lapse too. */
    private static final double FIRST_TURN = 1.0 / 16;

    /** After a delay, this share of the range is left out. */
    private static final double SKIPPED = 1.0 / 4;

    /** If the leader is probably down, the next member waits at most the shortest timeout divided by this. */
    private static final int FIRST_TURN_PART = 8;

    private final RandomGenerator random;
    private final ElectionBackoff backoff = new ElectionBackoff();
    private final long shortest;
    private final long range;
    private final long longestGap;

    private long term;
    private long firstHeardAt;
    private long lastHeardAt;
    private long lateAt;
    private boolean wasLate;

    ElectionTimeouts(RaftTiming timing, RandomGenerator random) {
        this.random = random;
        this.shortest = timing.electionTimeoutMin().toNanos();
        this.range = timing.electionTimeoutMax().toNanos() - shortest;
        this.longestGap = (timing.heartbeat().toNanos() + shortest) / 2;
    }

    /** The leader of this term was heard. */
    void onHeard(long leaderTerm, long now) {
        backoff.onLeader(leaderTerm);
        if (leaderTerm != term) {
            term = leaderTerm;
            firstHeardAt = now;
        } else if (now - lastHeardAt > longestGap && !isLeaderNew()) {
            wasLate = true;
            lateAt = now;
        }
        lastHeardAt = now;
    }

    void onLeading(long ledTerm) {
        backoff.onLeader(ledTerm);
    }

    /** Draws a timeout at random from the whole range. */
    Duration draw() {
        return Duration.ofNanos(random.nextLong(shortest, shortest + range));
    }

    Duration ofBallot(long presentTerm) {
        return backoff.extend(draw(), presentTerm);
    }

    /** The timeout after the leader's connection has ended. Members' turns are half the shortest timeout apart. */
    Duration ofTurn(int turn) {
        return Duration.ofNanos(shortest * turn / 2 + random.nextLong(0, shortest / FIRST_TURN_PART));
    }

    /** The timeout for the present silence. */
    Duration ofFollower(Duration drawn, RaftView view) {
        return backoff.extend(moved(drawn, view), view.term());
    }

    private Duration moved(Duration drawn, RaftView view) {
        NodeId leader = view.leader();
        if (leader == null || view.term() != term || !view.membership().hasVoter(view.self())) {
            return drawn;
        }
        double chance = (double) (drawn.toNanos() - shortest) / range;
        if (wasLate && (lastHeardAt - lateAt) / MEMORY < shortest) {
            return at(SKIPPED + (1 - SKIPPED) * chance);
        }
        if (isLeaderNew()) {
            return drawn;
        }
        // Each further turn halves what is left of the range.
        return at(1 - Math.scalb(1 - FIRST_TURN * (1 + chance), -turnAfter(leader, view)));
    }

    private boolean isLeaderNew() {
        return (lastHeardAt - firstHeardAt) / JUDGED_AFTER < shortest;
    }

    private Duration at(double share) {
        return Duration.ofNanos(shortest + (long) (share * range));
    }

    /**
     * How many start an election first, in the order of names after the leader's. If two did so at once, neither might
     * win.
     */
    static int turnAfter(NodeId leader, RaftView view) {
        List<NodeId> voters = List.copyOf(view.membership().voters());
        int own = voters.indexOf(view.self());
        return Math.floorMod(own - voters.indexOf(leader) - 1, voters.size());
    }
}
