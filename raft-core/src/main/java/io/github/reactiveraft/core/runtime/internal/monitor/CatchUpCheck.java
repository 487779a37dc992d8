package io.github.reactiveraft.core.runtime.internal.monitor;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;

/**
 * Whether the state is recent. Under load it never has all that is committed, and no number of entries suits every
 * load. So this notes a commitIndex of the leader with its time, and the next one when the state has got there. Written
 * on the loop, read on any thread.
 */
final class CatchUpCheck {

    /** A state is recent for so many of the longest election timeouts. */
    private static final int RECENT_TIMEOUTS = 2;

    private static final long NO_GOAL = -1;

    private final NodeTime time;
    private final long recentNanos;
    private long goal = NO_GOAL;
    private long goalAt;
    private volatile long recentUntil;
    private volatile long committed;
    private volatile long offeredIndex;
    private volatile long lastApplied;

    CatchUpCheck(GroupContext group) {
        this.time = group.time();
        this.recentNanos = group.timing().electionTimeoutMax().toNanos() * RECENT_TIMEOUTS;
        this.recentUntil = time.nanos();
    }

    /** The leader, which may be this node, has this commitIndex now. */
    void told(long commitIndex, RaftView view) {
        committedAtLeast(commitIndex);
        if (goal == NO_GOAL) {
            goal = committed;
            goalAt = time.nanos();
            check(view);
        }
    }

    /** The leader offers a snapshot. Its index is committed, but is no goal: the leader may be far beyond it. */
    void offered(long snapshotIndex) {
        offeredIndex = snapshotIndex;
        committedAtLeast(snapshotIndex);
    }

    private void committedAtLeast(long index) {
        if (index > committed) {
            committed = index;
        }
    }

    void applied(long index, RaftView view) {
        lastApplied = index;
        check(view);
    }

    private void check(RaftView view) {
        if (goal != NO_GOAL && lastApplied >= goal) {
            goal = NO_GOAL;
            if (hasAppliedInTerm(view)) {
                recentUntil = goalAt + recentNanos;
            }
        }
    }

    /** A new leader's commitIndex may be far too low until it has committed an entry of its own term (§8). */
    private boolean hasAppliedInTerm(RaftView view) {
        return lastApplied > view.log().lastIndexUpToTerm(view.term() - 1) && !isRestoring(view);
    }

    private boolean isRestoring(RaftView view) {
        return lastApplied < view.log().base().index();
    }

    boolean awaitsState(RaftView view) {
        return lastApplied == 0 || lastApplied < offeredIndex || isRestoring(view);
    }

    long lag() {
        return Math.max(0, committed - lastApplied);
    }

    boolean isRecent(RaftView view) {
        // A leader that is alone and idle takes no steps.
        boolean hasAll = view.role() == Role.LEADER && lag() == 0 && hasAppliedInTerm(view);
        return hasAll || (time.nanos() - recentUntil < 0 && !isRestoring(view));
    }
}
