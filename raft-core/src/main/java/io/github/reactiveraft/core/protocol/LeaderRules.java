package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.core.protocol.Effect.Accepted;
import io.github.reactiveraft.core.protocol.Effect.NotAccepted;
import io.github.reactiveraft.core.protocol.Effect.ReadsRefused;
import io.github.reactiveraft.core.protocol.Effect.RoundBegun;
import io.github.reactiveraft.core.protocol.Effect.RoundConfirmed;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.Event.DiskStalled;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.HandoverLapsed;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;

/** The leader's rules: append (§5.3), commit (§5.4.2), linearizable reads (§8) and stepping down (thesis §6.2). */
final class LeaderRules {

    private final NodeState state;
    private final RoleTransitions roles;
    private final PeerIdentities identities;
    private final ClusterIdRules bindings;

    LeaderRules(NodeState state, RoleTransitions roles, PeerIdentities identities, ClusterIdRules bindings) {
        this.bindings = bindings;
        this.state = state;
        this.roles = roles;
        this.identities = identities;
    }

    /** Appends proposals. Timestamps in the log never fall, even if the wall clock is set back. */
    void onProposed(Proposed event) {
        if (state.role() != Role.LEADER || state.transfer().isUnderWay()) {
            state.stepEffects().add(new NotAccepted(event.proposals()));
            return;
        }
        long firstIndex = state.log().lastIndex() + 1;
        long timestamp = Math.max(state.lastTimestamp(), event.timestamp());
        state.stepEffects().addBeforeWrite(new Accepted(state.term(), firstIndex, event.proposals()));
        state.replaceLog(0, EntryBatch.encode(firstIndex, state.term(), timestamp, event.proposals()));
    }

    /** Counts an answer towards reads and commitment. A later term deposes the leader even in a delayed answer. */
    void onAppendAnswered(AppendAnswered event) {
        if (!identities.recognise(event.from())) {
            return;
        }
        long answeredTerm = termOf(event.response());
        if (answeredTerm > state.term()) {
            roles.becomeFollower(answeredTerm);
        } else if (isOfThisLeadership(event.epoch(), answeredTerm) && identities.countsTowardsQuorum(event.from())) {
            state.rounds().answered(event.from().node(), event.round());
            confirmRounds();
            if (event.response() instanceof Appended appended) {
                acknowledge(event, appended);
            }
        }
    }

    /**
     * An answer counts only for the leadership that sent the request.
     *
     * <p>Otherwise, with voters A to E: only B gets 1/8 and 1/9 from A, and its answer is delayed. D and E elect C,
     * which replaces both by 2/8 in A's log. A leads again, and commits 3/9 with D's copy and B's old answer. B, C and
     * E can elect a leader without it.
     */
    private boolean isOfThisLeadership(long epoch, long answeredTerm) {
        return state.isCurrent(epoch) && state.role() == Role.LEADER && answeredTerm == state.term();
    }

    /**
     * Raises matchIndex, but only as far as the request has verified the peer's log.
     *
     * <p>If the end of that log counted: B has 1/5 from its time as leader, and accepts A's heartbeat after 1/4. A
     * takes that for a copy of its own 2/5, and commits an entry that only A has.
     */
    private void acknowledge(AppendAnswered event, Appended appended) {
        long verified = Math.min(event.verifiedIndex(), state.log().lastIndex());
        state.commitment().acknowledge(event.from().node(), Math.min(appended.matchIndex(), verified));
        if (state.commitment().matchIndex(event.from().node()) == state.log().lastIndex()) {
            state.transfer().onComplete(event.from().node());
        }
        countCopies();
    }

    /**
     * Commits what a majority has on disk, if that ends with an entry of the leader's own term. Entries of earlier
     * terms are committed only together with such an entry (§5.4.2).
     *
     * <p>Otherwise, as in figure 8: only A has 2/2, and only C has 3/2. A leads term 4, copies 2/2 to B and commits it.
     * C's last term is later than B's, so B elects C in term 5, and C overwrites 2/2. If B had 4/3 as well, it would
     * deny that vote.
     */
    void countCopies() {
        if (state.role() == Role.LEADER) {
            long agreed = state.commitment().agreed(state.quorum(), state.self(), state.durableIndex());
            boolean isOfOwnTerm = state.log().termAt(agreed) == state.term();
            if (isOfOwnTerm && bindings.onAgreed(agreed)) {
                state.commitment().learn(agreed);
            }
        }
    }

    /** Stops accepting proposals and reads until the transfer ends. Does nothing if no peer could take over. */
    void onHandoverAsked(HandoverAsked event) {
        NodeId successor = event.successor() != null
                ? event.successor()
                : state.commitment().mostUpToDatePeer(state.membership().voters());
        if (state.role() == Role.LEADER && !state.transfer().isUnderWay() && successor != null) {
            state.transfer().begin(successor);
        }
    }

    void onHandoverLapsed(HandoverLapsed event) {
        if (state.isCurrent(event.epoch())) {
            state.transfer().end();
        }
    }

    /**
     * Begins a round for reads. The read index covers everything acknowledged so far: this leader has committed it, or
     * it lies before the first entry of the leader's term (§8).
     */
    void onReadsAsked() {
        if (state.role() != Role.LEADER || state.transfer().isUnderWay()) {
            state.stepEffects().add(new ReadsRefused());
            return;
        }
        state.stepEffects().add(new RoundBegun(state.rounds().begin(), readIndex()));
        confirmRounds();
    }

    /**
     * A new leader's commitIndex may be behind, so its reads wait for the first entry of its term.
     *
     * <p>Otherwise: A commits 1/5 with B and answers the client. B is elected before it hears of that commit, and
     * serves the client's next read at index 4.
     */
    private long readIndex() {
        long commitIndex = state.commitment().commitIndex();
        boolean isOwn = state.log().termAt(commitIndex) == state.term();
        return isOwn ? commitIndex : state.log().firstIndexOfTermAt(state.log().lastIndex());
    }

    private void confirmRounds() {
        long confirmed = state.rounds().confirm(state.quorum(), state.self());
        if (confirmed > 0) {
            state.stepEffects().add(new RoundConfirmed(confirmed));
        }
    }

    /** Other voters decide now. Nobody else has to answer if this node is a majority by itself. */
    void onQuorumChanged() {
        if (state.role() == Role.LEADER) {
            countCopies();
            confirmRounds();
        }
    }

    /** A leader that cannot commit steps down, so that clients and voters look for another. */
    void onQuorumLost(QuorumLost event) {
        resign(event.epoch());
    }

    /** A leader whose disk takes no writes steps down; a majority of other disks still holds what is committed. */
    void onDiskStalled(DiskStalled event) {
        resign(event.epoch());
    }

    private void resign(long epoch) {
        if (state.isCurrent(epoch) && state.role() == Role.LEADER) {
            state.knownLeader().forget();
            roles.becomeFollower();
        }
    }

    private static long termOf(RaftResponse response) {
        if (response instanceof Appended appended) {
            return appended.term();
        }
        if (response instanceof SnapshotWanted wanted) {
            return wanted.term();
        }
        return response instanceof AppendRejected rejected ? rejected.term() : 0;
    }
}
