package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.OneWayPeers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A leader for as long as it has no news: its beat, and what the other hosts answer to it. It pauses while a majority
 * confirms the beat. Used on the host's loop, except where it says otherwise.
 */
final class IdleLeader {
    /** A follower that has restarted needs only a request or two. Its leader wakes if so many are not enough. */
    private static final int MAX_PROBES = 4;

    private final ReplicaPause pause;

    private final IdleBeat beat;
    private final List<NodeId> members;
    private final long readRound;
    private final SortedMap<NodeId, IdleBeat.Answer> answers = new TreeMap<>();
    private final SilentFollowers silent;
    private int probeCount;

    /** The followers with which it has decided to pause; null if it has not, or an answer has come since. */
    private @Nullable List<NodeId> decidedWith;

    IdleLeader(long group, RaftView view, ReplicaPause pause, SilentFollowers silent) {
        this.pause = pause;
        this.silent = silent;
        this.beat = new IdleBeat(group, view.term(), view.log().lastIndex());
        this.members = List.copyOf(view.membership().members().keySet());
        this.readRound = view.readRound();
    }

    IdleBeat beat() {
        return beat;
    }

    List<NodeId> members() {
        return members;
    }

    boolean hasNews(RaftView view) {
        return view.readRound() != readRound || !(beat.equals(pause.idleAt()) || pause.isIdleAt(beat, view));
    }

    void answered(NodeId host, IdleBeat.Answer answer) {
        answers.put(host, answer);
        decidedWith = null;
        if (answer != IdleBeat.Answer.ABSENT) {
            silent.answered(host);
        }
    }

    /** From any thread. */
    SilentFollowers silent() {
        return silent;
    }

    /** Whether it is paused just as the present answers require. */
    boolean isSettled() {
        return decidedWith != null
                && beat.isSame(pause.idleAt())
                && pause.isIdleWith(decidedWith)
                && !hasToHandOver(pause.node().control().loop().view(), decidedWith);
    }

    /** The handover to a preferred leader needs the timers. */
    private boolean hasToHandOver(RaftView view, List<NodeId> followers) {
        return !Collections.disjoint(
                followers, pause.node().control().succession().preferredTo(view.self(), view.membership()));
    }

    /** Pauses or wakes the replica, as the answers require. */
    void decide(RaftView view) {
        List<NodeId> followers = hostsThatSay(IdleBeat.Answer.SAME);
        boolean isAnyBehind = !hostsThatSay(IdleBeat.Answer.DIFFERENT).isEmpty();
        probeCount = isAnyBehind ? probeCount : 0;
        // A leader that too few can call needs its timers to give way.
        OneWayPeers oneWay = pause.node().control().context().oneWay();
        boolean hasQuorum = new Quorum(view.membership())
                .isReached(voter ->
                        voter.equals(view.self()) || (followers.contains(voter) && !oneWay.cannotBeCalledBy(voter)));

        boolean mayPause = hasQuorum && !hasToHandOver(view, followers);
        decidedWith = mayPause && !isAnyBehind ? followers : null;
        if (!mayPause) {
            pause.wake();
        } else if (!isAnyBehind && !pause.isIdleWith(followers)) {
            members.stream()
                    .filter(member -> !followers.contains(member) && !member.equals(view.self()))
                    .forEach(silent::missed);
            pause.pauseLeader(beat, readRound, followers);
        }
    }

    /** Sends a real heartbeat to the followers that do not confirm the beat. */
    void probe() {
        if (++probeCount > MAX_PROBES) {
            pause.wake();
        } else {
            List<NodeId> behind = hostsThatSay(IdleBeat.Answer.DIFFERENT);
            pause.execute(() -> behind.forEach(pause.node().control().roles().followers()::probe));
        }
    }

    private List<NodeId> hostsThatSay(IdleBeat.Answer wanted) {
        List<NodeId> hosts = new ArrayList<>();
        answers.forEach((host, answer) -> {
            if (answer == wanted) {
                hosts.add(host);
            }
        });
        return hosts;
    }
}
