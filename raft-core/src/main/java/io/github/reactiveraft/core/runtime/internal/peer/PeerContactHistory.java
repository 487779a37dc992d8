package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.time.Duration;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how the latest requests to and from one peer went, for reports. Calls that overlap may each write on a
 * thread of its own: the later one wins, and the next call corrects what that got wrong.
 */
public final class PeerContactHistory {

    private final NodeTime time;
    private final RaftTiming timing;
    private final IntSupplier slowdown;
    private final long origin;

    /** All times are nanoseconds since this object was made, from 1; 0 stands for never. */
    private volatile long askedAt;

    private volatile long answeredAt;
    private volatile long heardAt;
    /** When the first request was sent of those since the latest answer. */
    private volatile long unansweredSince;
    /** Likewise for requests for a vote, which have to wait for the peer's disk. */
    private volatile long voteAwaitedSince;

    private volatile long voteAskedAt;
    private volatile long appendAskedAt;

    private volatile long deniedAt;
    private volatile long statusAskedAt;
    private volatile long statusAt;
    private volatile long entriesRefusedAt;
    private volatile long failedAt;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable Sender sender;
    private volatile boolean wasUnrecognised;
    private volatile @Nullable Refused refusal;
    private volatile @Nullable Refused entriesRefusal;
    private volatile @Nullable Status status;

    /** @param slowdown by what factor this node may ask less often than its timing says */
    PeerContactHistory(NodeTime time, RaftTiming timing, IntSupplier slowdown) {
        this.slowdown = slowdown;
        this.time = time;
        this.timing = timing;
        this.origin = time.nanos() - 1;
    }

    /** Returns the time of the request, for {@link #cancelled}. */
    long asked(RaftRequest request) {
        long now = now();
        if (unansweredSince == 0 || !isFresh(askedAt, now)) {
            unansweredSince = now;
            failure = null;
        }
        if (isVote(request)) {
            voteAwaitedSince = voteAwaitedSince == 0 || !isFresh(voteAskedAt, now) ? now : voteAwaitedSince;
            voteAskedAt = now;
        }
        if (request instanceof GetStatus) {
            statusAskedAt = now;
        } else if (request instanceof AppendEntries) {
            appendAskedAt = now;
        }
        askedAt = now;
        return now;
    }

    void answered(RaftRequest request, PeerReply reply, boolean isUnrecognised) {
        wasUnrecognised = isUnrecognised;
        long now = now();
        RaftResponse response = reply.response();
        answeredAt = now;
        // An answer about the status does not excuse unanswered appends: a member with a blocked thread still gives it.
        if (!(request instanceof GetStatus && appendAskedAt >= unansweredSince && isFresh(appendAskedAt, now))) {
            unansweredSince = 0;
        }
        failure = null;
        sender = reply.from();
        Refused trouble = response instanceof Refused refused && isProblem(request, refused) ? refused : null;
        if (request instanceof AppendEntries append && !append.entries().isEmpty()) {
            // Kept beside the other answers, because the peer goes on answering heartbeats.
            boolean isForEntries = trouble != null && trouble.reason() == Refused.Reason.OVERLOADED;
            entriesRefusal = isForEntries ? trouble : null;
            entriesRefusedAt = now;
            refusal = isForEntries ? null : trouble;
        } else {
            refusal = trouble;
        }
        if (isVote(request)) {
            voteAwaitedSince = 0;
            deniedAt = isDenied(response) ? now : 0;
        }
        if (response instanceof Status answer) {
            status = answer;
            statusAt = now;
        }
    }

    void failed(Throwable cause) {
        failedAt = now();
        failure = cause;
    }

    /**
     * The answer is not needed any more: that there was no time for it proves nothing. A request that has timed out is
     * cancelled too, but does not excuse the later ones.
     */
    void cancelled(long sentAt) {
        long earliest = now() - timing.electionTimeoutMin().toNanos();
        if (sentAt <= earliest) {
            return;
        }
        if (failure == null && unansweredSince > earliest) {
            unansweredSince = 0;
        }
        if (voteAwaitedSince > earliest) {
            voteAwaitedSince = 0;
        }
    }

    /** This node does not even ask for the peer's vote, because it knows that the peer has more entries. */
    public void deniesVote() {
        voteAskedAt = now();
        deniedAt = voteAskedAt;
    }

    /** The peer sent a request. */
    public void heard() {
        heardAt = now();
    }

    /**
     * Whether the peer's status would say more: why it denies its vote, or whether only its disk keeps it from
     * answering. Not if it was asked for lately.
     *
     * @param asksForNoVotes whether this node waits for a leader without an election of its own
     */
    public boolean isStatusNeeded(boolean asksForNoVotes) {
        long now = now();
        long halfTimeout = timing.electionTimeoutMin().toNanos() / 2;
        boolean isVoteMissing = deniedAt > 0 || (voteAwaitedSince > 0 && now - voteAwaitedSince >= halfTimeout);
        return (asksForNoVotes || (isVoteMissing && isFresh(voteAskedAt, now)))
                && (statusAskedAt == 0
                        || now - statusAskedAt >= timing.electionTimeoutMax().toNanos());
    }

    /** Whether the latest answer was not the member's when it came. After a restart, any earlier answer looks so. */
    public boolean wasUnrecognised() {
        return wasUnrecognised;
    }

    /** What is known now. Leaves out what is too old to tell anything about the present. */
    public PeerFacts facts() {
        return facts(Duration.ZERO);
    }

    /** Also counts for how long the peer has not answered the host, which asks in place of an idle leader. */
    public PeerFacts facts(Duration hostSilence) {
        long now = now();
        boolean isFresh = isFresh(askedAt, now);
        Throwable problem = isFresh(failedAt, now) ? failure : null;
        long since = unansweredSince;
        boolean isVoteLate = isFresh(voteAskedAt, now) && isLate(voteAwaitedSince, now);
        // Its status needs no disk: if the peer has answered that, only the vote is missing.
        boolean isAlive = isVoteLate && problem == null && statusAt > 0 && statusAt >= statusAskedAt;
        // Requests may still have come just before the peer died.
        boolean isHeardSince = since > 0
                && isRecent(heardAt, now)
                && heardAt - since >= timing.electionTimeoutMin().toNanos();
        long missedFor = Math.min(hostSilence.toNanos(), now - answeredAt);
        Duration unanswered = isFresh && since > 0 && !isAlive && (problem != null || isLate(since, now))
                ? Duration.ofNanos(now - since)
                : null;
        return new PeerFacts(
                answeredAt > 0 || heardAt > 0,
                isHeardSince,
                missedFor >= timing.electionTimeoutMin().toNanos() ? Duration.ofNanos(missedFor) : unanswered,
                problem,
                isFresh ? sender : null,
                isFresh ? refusal : null,
                isRecent(entriesRefusedAt, now) ? entriesRefusal : null,
                isFresh(deniedAt, now),
                isVoteLate,
                isFresh(statusAt, now) ? status : null);
    }

    private boolean isLate(long since, long now) {
        return since > 0 && now - since >= timing.electionTimeoutMin().toNanos();
    }

    /**
     * Whether an observation still counts, if this node's next request will confirm or correct it. A node without a
     * leader sends its requests more often than this limit.
     */
    private boolean isFresh(long at, long now) {
        return at > 0
                && now - at
                        <= (2L + slowdown.getAsInt())
                                * timing.electionTimeoutMax().toNanos();
    }

    /** Whether an observation still counts, if no request of this node corrects it, so that it must expire. */
    private boolean isRecent(long at, long now) {
        return at > 0 && now - at <= 3 * timing.electionTimeoutMax().toNanos();
    }

    private long now() {
        return time.nanos() - origin;
    }

    private static boolean isVote(RaftRequest request) {
        return request instanceof PreVote || request instanceof RequestVote;
    }

    private static boolean isDenied(RaftResponse response) {
        return (response instanceof PreVoteReply preVote && !preVote.isGranted())
                || (response instanceof VoteReply vote && !vote.isGranted());
    }

    /** It does no harm that a snapshot is gone, or that the peer wants a handshake first. */
    private static boolean isProblem(RaftRequest request, Refused refused) {
        return refused.reason() != Refused.Reason.GONE
                && !ClusterBindingState.asksForHandshake(refused)
                && !OlderPeers.isHarmless(request, refused);
    }
}
