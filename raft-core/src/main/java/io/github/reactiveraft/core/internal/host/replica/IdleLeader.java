package io.github.reactiveraft.core.internal.host.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A leader for as long as it has no news: its beat, and what the other hosts answer to it. It pauses while a majority
 * confirms the beat. Used on the host's loop, except where it says otherwise.
 */
final class IdleLeader {
    /** A follower that has restarted needs only a request or two. Its leader wakes if so many are not enough. */
    private static final int MAX_PROBES = 4;

    private final ReplicaPause pause;
    private final NodeTime time;
    private final IdleBeat beat;
    private final List<NodeId> members;
    private final long readRound;
    private final long createdAt;
    private final Map<NodeId, Answered> answers = new ConcurrentSkipListMap<>();
    private int probeCount;

    private record Answered(IdleBeat.Answer answer, long since) {}

    IdleLeader(long group, RaftView view, ReplicaPause pause, NodeTime time) {
        this.pause = pause;
        this.time = time;
        this.beat = new IdleBeat(group, view.term(), view.log().lastIndex());
        this.members = List.copyOf(view.membership().members().keySet());
        this.readRound = view.readRound();
        this.createdAt = time.nanos();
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
        if (latest(host).answer() != answer) {
            answers.put(host, new Answered(answer, time.nanos()));
        }
    }

    /** For how long a host has not answered for its replica; from any thread. */
    Duration silence(NodeId host) {
        Answered latest = latest(host);
        return latest.answer() == IdleBeat.Answer.ABSENT
                ? Duration.ofNanos(time.nanos() - latest.since())
                : Duration.ZERO;
    }

    private Answered latest(NodeId host) {
        return answers.getOrDefault(host, new Answered(IdleBeat.Answer.ABSENT, createdAt));
    }

    /** Pauses or wakes the replica, as the answers require. */
    void decide(RaftView view) {
        List<NodeId> followers = hostsThatSay(IdleBeat.Answer.SAME);
        boolean isAnyBehind = !hostsThatSay(IdleBeat.Answer.DIFFERENT).isEmpty();
        probeCount = isAnyBehind ? probeCount : 0;
        if (!new Quorum(view.membership()).isReached(voter -> voter.equals(view.self()) || followers.contains(voter))) {
            pause.wake();
        } else if (!isAnyBehind && !pause.isIdleWith(followers)) {
            pause.pauseLeader(beat, readRound, followers);
        }
    }

    /** Sends a real heartbeat to the followers that do not confirm the beat. */
    void probe() {
        if (++probeCount > MAX_PROBES) {
            pause.wake();
        } else {
            List<NodeId> behind = hostsThatSay(IdleBeat.Answer.DIFFERENT);
            pause.execute(() -> behind.forEach(pause.node().control().roles()::probe));
        }
    }

    private List<NodeId> hostsThatSay(IdleBeat.Answer wanted) {
        List<NodeId> hosts = new ArrayList<>();
        answers.forEach((host, latest) -> {
            if (latest.answer() == wanted) {
                hosts.add(host);
            }
        });
        return hosts;
    }
}
