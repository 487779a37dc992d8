package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Effect.RestartElectionTimer;
import io.github.reactiveraft.core.protocol.Event.PreVoteReceived;
import io.github.reactiveraft.core.protocol.Event.VoteReceived;

/**
 * Decides who gets this node's vote (§5.2, §5.4.1) and pre-vote (thesis §9.6).
 *
 * <p>A node that takes itself for a learner votes too, because its log may lack the entry that has made it a voter
 * (thesis §4.1). That is safe: a candidate counts only the voters of its own membership.
 *
 * <p>Otherwise: A and B commit the entries that make C the third voter, and A fails before C has them. B needs C's
 * vote, but only a leader could tell C that it has one. Nobody is elected, although two of three voters run.
 */
final class VoteRules {

    private final NodeState state;
    private final RoleTransitions roles;
    private final PeerIdentities identities;
    private final ClusterIdRules bindings;

    VoteRules(NodeState state, RoleTransitions roles, PeerIdentities identities, ClusterIdRules bindings) {
        this.state = state;
        this.roles = roles;
        this.identities = identities;
        this.bindings = bindings;
    }

    /**
     * The receiver of RequestVote in figure 2. It enters a later term first. Then it grants its vote if the request is
     * of its term, the vote is still free, and the candidate's log is at least as up to date as its own.
     */
    void onRequestVote(VoteReceived event) {
        RequestVote request = event.request();
        if (!admit(event.rpcId(), event.from(), request.candidate(), request.term(), request.lastEntry())) {
            return;
        }
        boolean mayLeaveLeader = request.isHandover() || !state.isSticky();
        if (request.term() > state.term() && mayLeaveLeader) {
            roles.becomeFollower(request.term());
        }
        boolean isGranted = request.term() == state.term()
                && isVoteFreeFor(request.candidate())
                && isEligible(event.from(), request.lastEntry());
        if (isGranted) {
            grantVote(request.candidate());
        }
        state.reply(event.rpcId(), new VoteReply(state.term(), isGranted));
    }

    /**
     * A node votes for at most one candidate in a term (§5.2).
     *
     * <p>Otherwise: A and C both start an election in term 2, and B votes for both. Both lead, and append different
     * entries with the same term and index.
     */
    private boolean isVoteFreeFor(NodeId candidate) {
        NodeId votedFor = state.hardState().votedFor();
        return votedFor == null ? state.role() == Role.FOLLOWER : votedFor.equals(candidate);
    }

    private boolean isEligible(Sender candidate, EntryId lastEntry) {
        return isUpToDate(lastEntry) && bindings.allowsVoteFor(candidate, lastEntry);
    }

    /**
     * The later last term wins, then the longer log (§5.4.1). Own entries lost to damage count as present.
     *
     * <p>If only the length counted: C has 1/5 and 1/6, which nobody else got, and A commits 2/5 with B. B votes for C,
     * which overwrites 2/5.
     *
     * <p>If only the term counted: A commits 1/5 with B. B votes for C, whose log ends at 1/4, and 1/5 is lost. The
     * same happens if damage has removed 1/5 from B's log, and B compares only what is left.
     */
    private boolean isUpToDate(EntryId lastEntry) {
        return lastEntry.compareTo(state.lastKnownEntry()) >= 0;
    }

    private void grantVote(NodeId candidate) {
        if (state.hardState().votedFor() == null) {
            state.vote(candidate);
        }
        state.stepEffects().add(new RestartElectionTimer());
    }

    /**
     * Changes neither term, vote nor timer, so that a pre-vote disturbs nobody.
     *
     * <p>Otherwise: C cannot hear the leader A, and asks B after each timeout. Each time B raises its term, and its
     * next answer deposes A.
     */
    void onPreVote(PreVoteReceived event) {
        PreVote request = event.request();
        if (!admit(event.rpcId(), event.from(), request.candidate(), request.term(), request.lastEntry())) {
            return;
        }
        boolean isGranted =
                request.term() > state.term() && isEligible(event.from(), request.lastEntry()) && !state.isSticky();
        state.reply(event.rpcId(), new PreVoteReply(state.term(), isGranted));
    }

    /** Answers with a refusal, and returns false, if the request must not be considered at all. */
    private boolean admit(long rpcId, Sender from, NodeId candidate, long term, EntryId lastEntry) {
        Refused refusal = identities.candidateRefusal(from, candidate, term, lastEntry);
        if (refusal != null) {
            state.reply(rpcId, refusal);
            return false;
        }
        identities.learn(from);
        return true;
    }
}
