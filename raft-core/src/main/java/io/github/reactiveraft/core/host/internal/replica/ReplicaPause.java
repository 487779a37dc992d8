package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.role.Followers;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Pauses and resumes the clocks of a replica. The host asks for that from its own loop, so each request is checked
 * again on the group's loop, where all fields are written. Any step that brings news ends the pause.
 */
final class ReplicaPause implements StepObserver {
    private final PausableClock timers;
    private final PausableClock contactClock;
    private final StepObserver next;

    private volatile @Nullable RunningNode<?, ?, ?> node;
    private volatile @Nullable AppendReceived lastHeartbeat;
    private volatile @Nullable IdleBeat idleAt;
    private volatile List<NodeId> pausedWith = List.of();
    private volatile long handoverEpoch = -1;
    private volatile boolean hasLostLeader;
    private long pausedEpoch;
    private long pausedRound;

    ReplicaPause(SerialScheduler loop, StepObserver next) {
        this.timers = new PausableClock(loop);
        this.contactClock = new PausableClock(loop);
        this.next = next;
    }

    void started(RunningNode<?, ?, ?> running) {
        node = running;
    }

    RunningNode<?, ?, ?> node() {
        return Objects.requireNonNull(node, "not started");
    }

    RaftView view() {
        return node().control().loop().view();
    }

    /** Paused while the replica is idle, and while its election waits. */
    PausableClock timers() {
        return timers;
    }

    /** Paused only while the replica is idle. */
    NodeTime contactClock() {
        return contactClock;
    }

    /** Null unless it is idle. */
    @Nullable
    IdleBeat idleAt() {
        return idleAt;
    }

    boolean isIdle() {
        return idleAt != null;
    }

    /** Whether it is an idle leader that counts on just these followers. */
    boolean isIdleWith(List<NodeId> followers) {
        return isIdle() && pausedWith.equals(followers);
    }

    /** Whether it knows no leader, or has lost contact with it. */
    boolean needsElection() {
        return !isIdle() && (hasLostLeader || view().leader() == null);
    }

    /** Whether nothing is left to write, commit, apply or change; from any thread. */
    boolean isIdleAt(IdleBeat at, RaftView view) {
        RaftStatus status = node().status();
        return view.term() == at.term()
                && view.log().lastIndex() == at.index()
                && view.durableIndex() == at.index()
                && status.lastApplied() == at.index()
                && status.storage() == StorageHealth.OK
                && status.problem().isEmpty()
                && view.membership().target() == null
                && view.membership().hasMember(view.self())
                && view.epoch() != handoverEpoch;
    }

    private boolean follows(NodeId leader, IdleBeat at) {
        RaftView view = view();
        return view.role() == Role.FOLLOWER && leader.equals(view.leader()) && isIdleAt(at, view);
    }

    /** Runs a task on the group's loop, unless the node has ended by then. */
    void execute(Runnable task) {
        node().control().loop().execute(() -> {
            if (!node().status().hasEnded()) {
                task.run();
            }
        });
    }

    void wake() {
        if (timers.isPaused()) {
            execute(this::resume);
        }
    }

    void pauseElection() {
        if (!timers.isPaused()) {
            execute(() -> {
                if (needsElection()) {
                    timers.pause();
                }
            });
        }
    }

    /** @param waits whether the timers stay paused, because the election has to wait */
    void leaderDisconnected(Sender leader, boolean waits) {
        execute(() -> {
            endIdle();
            if (!waits) {
                timers.resume();
            }
            node().control().roles().electionTimer().disconnected(leader);
        });
    }

    void pauseLeader(IdleBeat at, long round, List<NodeId> followers) {
        execute(() -> {
            RaftView view = view();
            Followers known = node().control().roles().followers();
            if (view.role() == Role.LEADER
                    && view.readRound() == round
                    && isIdleAt(at, view)
                    && followers.stream().allMatch(known::isReady)) {
                pausedWith = followers;
                // By the paused clock, the last answer of a dead follower would stay recent.
                known.onlyAnswering(followers);
                pauseAt(at);
            } else {
                resume();
            }
        });
    }

    /** Returns false if it does not follow that leader, or does not have what the beat says. */
    boolean pauseFollower(NodeId leader, IdleBeat at) {
        AppendReceived last = lastHeartbeat;
        if (last == null
                || !follows(leader, at)
                || last.request().term() != at.term()
                || last.request().commitIndex() != at.index()) {
            return false;
        }
        execute(() -> {
            if (follows(leader, at)) {
                // The duplicate tells every part that the leader was heard just before the pause.
                node().control().loop().step(new AppendReceived(0, last.from(), last.request()));
                pauseAt(at);
            }
        });
        return true;
    }

    /** The health of a replica does not change while it is idle, so it must be ready before. */
    private void pauseAt(IdleBeat at) {
        if (node().control().diagnosis().isReady()) {
            pausedEpoch = view().epoch();
            pausedRound = view().readRound();
            idleAt = at;
            timers.pause();
            contactClock.pause();
        } else {
            resume();
        }
    }

    private void endIdle() {
        idleAt = null;
        contactClock.resume();
    }

    private void resume() {
        endIdle();
        timers.resume();
    }

    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        if (event instanceof AppendReceived append && append.request().entries().isEmpty()) {
            lastHeartbeat = append;
        } else if (event instanceof Event.HandoverAsked && view.role() == Role.LEADER) {
            // A member that has just lost its office ignores the request, and so no lapse would follow.
            handoverEpoch = view.epoch();
        } else if (event instanceof Event.HandoverLapsed) {
            handoverEpoch = -1;
        }
        if (event instanceof Event.ContactLapsed) {
            hasLostLeader = view.role() == Role.FOLLOWER;
        } else if (hasLostLeader
                && (event instanceof AppendReceived
                        || event instanceof Event.InstallReceived
                        || view.role() == Role.LEADER)) {
            hasLostLeader = false;
        }
        if (timers.isPaused() && !needsNoTimers(event, view)) {
            resume();
        }
        next.onStep(event, effects, view);
    }

    /** Messages that bring no news wake nobody. If its leader has news, a follower notices that the beats end. */
    private boolean needsNoTimers(Event event, RaftView view) {
        IdleBeat at = idleAt;
        if (at == null) {
            return event instanceof Event.ContactLapsed;
        }
        boolean isRoutine = event instanceof AppendReceived
                || event instanceof Event.AppendAnswered
                || event instanceof Event.HandshakeReceived
                || event instanceof Event.Persisted;
        return isRoutine && view.epoch() == pausedEpoch && view.readRound() == pausedRound && isIdleAt(at, view);
    }

    @Override
    public void onReply(Effect.Reply reply) {
        next.onReply(reply);
    }

    @Override
    public void onApplied(EntryBatch entries) {
        next.onApplied(entries);
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        next.onRestored(snapshot);
    }
}
