package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.RaftView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica paused for as long as the hosts' heartbeats show that it has nothing to do (ADR 0056). Each replica
 * decides that alone, and anew in each interval. The core sees nothing of it but duplicates of a heartbeat, so a
 * mistake here can only cost time.
 *
 * <p>Used on the host's loop, except where it says otherwise. It counts the host's heartbeat intervals instead of time,
 * so a pause of the whole process wakes no group. It adds no tasks for a group that does not get on with those it has.
 */
public final class IdleTracker {
    /** A clock that is slowed down runs in one of so many intervals. It never stops, because the host may be wrong. */
    private static final int SLOWDOWN = 10;

    /** In shortest election timeouts: an election that takes longer at full speed may never end. */
    private static final int OVERDUE_TIMEOUTS = 6;

    private final long group;
    private final SerialScheduler loop;
    private final ReplicaPause pause;
    private final long timeoutTicks;

    private volatile @Nullable IdleLeader leader;
    private int seenProgress = -1;
    private long stuckTicks;
    private long tick;
    private long heardAt;
    private long nextProbeAt;
    private long pausedTicks;
    private long electionTicks;
    private boolean isSlowed;
    private volatile boolean hasWaited;

    IdleTracker(long group, SerialScheduler loop, ReplicaPause pause, RaftTiming timing) {
        this.group = group;
        this.loop = loop;
        this.pause = pause;
        this.timeoutTicks = timing.electionTimeoutMin().dividedBy(timing.heartbeat());
    }

    /** Whether it has everything that its leader has, and its timers are paused. */
    public boolean isIdle() {
        return pause.isIdle();
    }

    boolean needsElection() {
        return pause.needsElection();
    }

    boolean isElectionOverdue() {
        return electionTicks > OVERDUE_TIMEOUTS * timeoutTicks;
    }

    /** Tells whether its election has to wait. */
    void slowDown(boolean mustWait) {
        isSlowed = mustWait;
    }

    /** More than 1 from the time that an election has to wait until there is a leader; from any thread. */
    int possibleSlowdown() {
        return hasWaited ? SLOWDOWN : 1;
    }

    /** Whether the group's tasks have not got on for an election timeout. */
    public boolean isStuck() {
        return stuckTicks >= timeoutTicks;
    }

    /** Zero unless it leads, and has paused without that follower; from any thread. */
    Duration silence(NodeId follower) {
        IdleLeader leading = leader;
        return leading == null ? Duration.ZERO : leading.silent().silence(follower);
    }

    /** One heartbeat interval has passed. Returns what to send to the other members, if this one leads without news. */
    public @Nullable IdleBeat tick() {
        tick++;
        electionTicks = needsElection() ? electionTicks + (isSlowed ? 0 : 1) : 0;
        if (isSlowed || hasWaited) {
            hasWaited = needsElection();
        }
        pausedTicks = isIdle() ? pausedTicks + 1 : 0;
        if (pausedTicks == timeoutTicks) {
            pause.execute(pause.node().control()::releaseBuffers);
        }
        IdleLeader leading = leader;
        boolean staysIdle = isIdle() && (leading != null || tick - heardAt <= timeoutTicks / 2 + 1);
        // The rest costs a cache miss for each object, so an idle replica gets there once in an election timeout.
        if (staysIdle && seenProgress < 0 && (tick + group) % timeoutTicks != 0) {
            return leading == null ? null : leading.beat();
        }
        int progress = loop.progress();
        stuckTicks = progress >= 0 && progress == seenProgress ? stuckTicks + 1 : 0;
        seenProgress = progress;
        if (staysIdle && leading == null) {
            return null;
        }
        if (leading != null && progress < 0 && leading.isSettled()) {
            return leading.beat();
        }
        RaftView view = pause.view();
        if (view.role() == Role.LEADER) {
            return lead(view);
        }
        leader = null;
        if (!isSlowed || !needsElection() || (tick + group) % SLOWDOWN == 0) {
            wake();
        } else if (stuckTicks == 0) {
            pause.pauseElection();
        }
        return null;
    }

    /** Those who get the beat that {@link #tick} has just returned. */
    public List<NodeId> members() {
        return Objects.requireNonNull(leader, "no beat").members();
    }

    private @Nullable IdleBeat lead(RaftView view) {
        IdleLeader leading = leader;
        if (leading == null || leading.hasNews(view) || isStuck()) {
            leader = new IdleLeader(group, view, pause, leading == null ? new SilentFollowers(loop) : leading.silent());
            wake();
            return null;
        }
        if (stuckTicks == 0) {
            leading.decide(view);
        }
        return leading.beat();
    }

    private void wake() {
        if (stuckTicks == 0) {
            pause.wake();
        }
    }

    /** Another host has answered a beat of this leader. That holds until the next call. */
    public void answered(NodeId host, IdleBeat sent, IdleBeat.Answer answer) {
        IdleLeader leading = leader;
        if (leading != null && sent.isSame(leading.beat())) {
            leading.answered(host, answer);
            if (answer == IdleBeat.Answer.DIFFERENT && isIdle() && tick >= nextProbeAt && stuckTicks == 0) {
                nextProbeAt = tick + timeoutTicks / 2 + 1;
                leading.probe();
            }
        }
    }

    /** Another host says that it leads this group. */
    public IdleBeat.Answer answer(NodeId host, IdleBeat received) {
        if (isStuck()) {
            return IdleBeat.Answer.ABSENT;
        }
        if ((leader == null && received.equals(pause.idleAt())) || pause.pauseFollower(host, received)) {
            heardAt = tick;
            return IdleBeat.Answer.SAME;
        }
        return IdleBeat.Answer.DIFFERENT;
    }

    /**
     * The connection of another host has ended. Returns whether that host was the leader.
     *
     * @param mustWait whether many elections have begun already; a busy group starts its own all the same
     */
    boolean gone(NodeId host, boolean mustWait) {
        RaftView view = pause.view();
        Incarnation incarnation = view.incarnations().get(host);
        if (!host.equals(view.leader()) || incarnation == null) {
            return false;
        }
        isSlowed = mustWait && isIdle();
        pause.leaderDisconnected(new Sender(host, incarnation), isSlowed);
        return true;
    }
}
