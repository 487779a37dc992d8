package io.github.reactiveraft.core.internal.host.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the timers of a replica for as long as the hosts' heartbeats show that it has nothing to do (ADR 0056). Each
 * replica decides that alone, and anew in each interval. The core sees nothing of it but duplicates of a heartbeat, so
 * a mistake here can only cost time.
 *
 * <p>Used on the host's loop, except where it says otherwise. It counts the host's heartbeat intervals instead of time,
 * so a pause of the whole process wakes no group.
 */
public final class IdleTracker implements StepObserver {
    /** A clock that is slowed down runs in one of so many intervals. It never stops, because the host may be wrong. */
    private static final int SLOWDOWN = 10;

    /** A follower that has restarted needs only a request or two. Its leader wakes if so many are not enough. */
    private static final int MAX_PROBES = 4;

    private final long group;
    private final SerialScheduler loop;
    private final PausableClock clock;
    private final StepObserver next;
    private final long timeoutTicks;
    private final SortedMap<NodeId, IdleBeat.Answer> answers = new TreeMap<>();

    // Written on the group's loop.
    private volatile @Nullable AppendReceived lastHeartbeat;
    private volatile @Nullable IdleBeat idleAt;
    private long pausedEpoch;
    private long pausedRound;
    private volatile List<NodeId> pausedWith = List.of();
    private volatile long handoverEpoch = -1;
    private volatile boolean hasLostLeader;

    private @Nullable RunningNode<?, ?, ?> node;
    private @Nullable IdleBeat beat;
    private List<NodeId> members = List.of();
    private long seenRound;
    private int seenProgress = -1;
    private long stuckTicks;
    private long tick;
    private long heardAt;
    private long nextProbeAt;
    private int probeCount;
    private long pausedTicks;
    private boolean isSlowed;

    IdleTracker(long group, SerialScheduler loop, PausableClock clock, RaftTiming timing, StepObserver next) {
        this.group = group;
        this.loop = loop;
        this.clock = clock;
        this.next = next;
        this.timeoutTicks = timing.electionTimeoutMin().dividedBy(timing.heartbeat());
    }

    void started(RunningNode<?, ?, ?> running) {
        node = running;
    }

    private RunningNode<?, ?, ?> node() {
        return Objects.requireNonNull(node, "not started");
    }

    private RaftLoop raftLoop() {
        return node().control().loop();
    }

    /** Whether it has everything that its leader has, and its timers are paused. */
    public boolean isIdle() {
        return idleAt != null;
    }

    /** Whether it knows no leader, or has lost contact with it. */
    boolean needsElection() {
        return !isIdle() && (hasLostLeader || raftLoop().view().leader() == null);
    }

    /** Tells whether its election has to wait. */
    void slowDown(boolean mustWait) {
        isSlowed = mustWait;
    }

    /** Whether the group's tasks have not got on for an election timeout. */
    boolean isStuck() {
        return stuckTicks >= timeoutTicks;
    }

    /** One heartbeat interval has passed. Returns what to send to the other members, if this one leads without news. */
    public @Nullable IdleBeat tick() {
        tick++;

        pausedTicks = isIdle() ? pausedTicks + 1 : 0;
        if (pausedTicks == timeoutTicks) {
            execute(node().control()::releaseBuffers);
        }
        boolean staysIdle = isIdle() && (beat != null || tick - heardAt <= timeoutTicks / 2 + 1);
        // The rest costs a cache miss for each object, so an idle replica gets there once in an election timeout.
        if (staysIdle && seenProgress < 0 && (tick + group) % timeoutTicks != 0) {
            return beat;
        }
        int progress = loop.progress();
        stuckTicks = progress >= 0 && progress == seenProgress ? stuckTicks + 1 : 0;
        seenProgress = progress;
        if (staysIdle && beat == null) {
            return null;
        }
        RaftView view = raftLoop().view();
        if (view.role() == Role.LEADER) {
            return lead(view);
        }
        beat = null;
        if (!isSlowed || !needsElection() || (tick + group) % SLOWDOWN == 0) {
            wake();
        } else if (!clock.isPaused() && stuckTicks == 0) {
            execute(this::pauseElection);
        }
        return null;
    }

    /** Those of the group when its latest beat was made. */
    public List<NodeId> members() {
        return members;
    }

    private @Nullable IdleBeat lead(RaftView view) {
        IdleBeat known = beat;
        if (known == null
                || !(known.equals(idleAt) || isIdleAt(known, view))
                || view.readRound() != seenRound
                || isStuck()) {
            beat = new IdleBeat(group, view.term(), view.log().lastIndex());
            members = List.copyOf(view.membership().members().keySet());
            seenRound = view.readRound();

            answers.clear();
            wake();
            return null;
        }
        List<NodeId> followers = idleFollowers(view);
        boolean isDifferent = answers.containsValue(IdleBeat.Answer.DIFFERENT);
        probeCount = isDifferent ? probeCount : 0;
        if (followers == null) {
            wake();
        } else if (!isDifferent && !(isIdle() && pausedWith.equals(followers)) && stuckTicks == 0) {
            execute(() -> pauseLeader(known, view.readRound(), followers));
        }
        return known;
    }

    /** Null unless they make a majority. */
    private @Nullable List<NodeId> idleFollowers(RaftView view) {
        List<NodeId> followers = hostsThatSay(IdleBeat.Answer.SAME);
        return new Quorum(view.membership()).isReached(voter -> voter.equals(view.self()) || followers.contains(voter))
                ? followers
                : null;
    }

    private List<NodeId> hostsThatSay(IdleBeat.Answer wanted) {
        List<NodeId> hosts = new ArrayList<>(answers.size());
        answers.forEach((host, answer) -> {
            if (answer == wanted) {
                hosts.add(host);
            }
        });
        return hosts;
    }

    /** Another host has answered a beat of this leader. That holds until the next call. */
    public void answered(NodeId host, IdleBeat sent, IdleBeat.Answer answer) {
        if (sent.isSame(beat)) {
            answers.put(host, answer);
            if (answer == IdleBeat.Answer.DIFFERENT && isIdle() && tick >= nextProbeAt) {
                probe();
            }
        }
    }

    private void probe() {
        nextProbeAt = tick + timeoutTicks / 2 + 1;
        if (++probeCount > MAX_PROBES) {
            wake();
        } else if (stuckTicks == 0) {
            List<NodeId> behind = hostsThatSay(IdleBeat.Answer.DIFFERENT);
            execute(() -> behind.forEach(node().control().roles()::probe));
        }
    }

    /** Another host says that it leads this group. */
    public IdleBeat.Answer answer(NodeId host, IdleBeat received) {
        if (isStuck()) {
            return IdleBeat.Answer.ABSENT;
        }
        if (beat == null && received.equals(idleAt)) {
            heardAt = tick;
            return IdleBeat.Answer.SAME;
        }
        AppendReceived last = lastHeartbeat;
        if (last == null
                || !follows(host, received)
                || last.request().term() != received.term()
                || last.request().commitIndex() != received.index()) {
            return IdleBeat.Answer.DIFFERENT;
        }
        heardAt = tick;
        execute(() -> pauseFollower(host, received, last));
        return IdleBeat.Answer.SAME;
    }

    /**
     * The connection of another host has ended. Returns whether that host was the leader.
     *
     * @param mustWait whether many elections have begun already; a busy group starts its own all the same
     */
    boolean gone(NodeId host, boolean mustWait) {
        RaftView view = raftLoop().view();
        Incarnation leader = view.incarnations().get(host);
        if (!host.equals(view.leader()) || leader == null) {
            return false;
        }
        boolean waits = mustWait && isIdle();
        isSlowed = waits;
        execute(() -> {
            idleAt = null;
            if (!waits) {
                clock.resume();
            }
            node().control().roles().disconnected(new Sender(host, leader));
        });
        return true;
    }

    private boolean follows(NodeId leader, IdleBeat told) {
        RaftView view = raftLoop().view();
        return view.role() == Role.FOLLOWER && leader.equals(view.leader()) && isIdleAt(told, view);
    }

    /** Whether nothing is left to write, commit, apply or change; from any thread. */
    private boolean isIdleAt(IdleBeat at, RaftView view) {
        RaftStatus status = node().status();
        return view.term() == at.term()
                && view.log().lastIndex() == at.index()
                && view.durableIndex() == at.index()
                && status.lastApplied() == at.index()
                && status.storage() == StorageHealth.OK
                && status.problem().isEmpty()
                && view.membership().target() == null
                && view.membership().hasVoter(view.self())
                && view.epoch() != handoverEpoch;
    }

    private void wake() {
        if (clock.isPaused() && stuckTicks == 0) {
            execute(this::resume);
        }
    }

    /** On the group's loop. */
    private void resume() {
        idleAt = null;
        clock.resume();
    }

    private void execute(Runnable task) {
        raftLoop().execute(() -> {
            if (!node().status().hasEnded()) {
                task.run();
            }
        });
    }

    /** On the group's loop. */
    private void pauseElection() {
        if (needsElection()) {
            clock.pause();
        }
    }

    /** On the group's loop. */
    private void pauseLeader(IdleBeat at, long round, List<NodeId> followers) {
        RaftView view = raftLoop().view();
        if (view.role() == Role.LEADER
                && view.readRound() == round
                && isIdleAt(at, view)
                && followers.stream().allMatch(node().control().roles()::isReady)) {
            pausedWith = followers;
            // By the paused clock, the last answer of a dead follower would stay recent.
            node().control().roles().onlyAnswering(followers);
            pauseAt(at);
        } else {
            resume();
        }
    }

    /** On the group's loop. The duplicate tells every part that the leader was heard just before the pause. */
    private void pauseFollower(NodeId leader, IdleBeat at, AppendReceived heartbeat) {
        if (follows(leader, at)) {
            raftLoop().step(new AppendReceived(0, heartbeat.from(), heartbeat.request()));
            pauseAt(at);
        }
    }

    /** The health of a replica does not change while its clock is paused, so it must be ready before. */
    private void pauseAt(IdleBeat at) {
        if (node().control().isReady().getAsBoolean()) {
            pausedEpoch = raftLoop().view().epoch();
            pausedRound = raftLoop().view().readRound();
            idleAt = at;
            clock.pause();
        }
    }

    /** On the group's loop. */
    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        if (event instanceof AppendReceived append && append.request().entries().isEmpty()) {
            lastHeartbeat = append;
        } else if (event instanceof Event.HandoverAsked) {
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
        if (clock.isPaused() && !needsNoTimers(event, view)) {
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
