package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Standing;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.TimeoutNowReceived;

/** Elections, from the timeout to leadership (§5.2), with a pre-vote first (thesis §9.6). */
final class CandidateRules {

    private final NodeState state;
    private final RoleTransitions roles;
    private final PeerIdentities identities;
    private final FollowerRules follower;
    private final ClusterIdRules bindings;

    CandidateRules(
            NodeState state,
            RoleTransitions roles,
            PeerIdentities identities,
            FollowerRules follower,
            ClusterIdRules bindings) {
        this.follower = follower;
        this.state = state;
        this.roles = roles;
        this.identities = identities;
        this.bindings = bindings;
    }

    /**
     * Starts a pre-vote, also after a failed attempt, so that a hopeless election does not raise the term. A node that
     * lost entries to damage, or has no vote, starts no election. It forgets the leader, so that nobody waits for that.
     */
    void onElectionTimeout(ElectionTimeout event) {
        if (!state.isCurrent(event.epoch()) || state.role() == Role.LEADER) {
            return;
        }
        if (event.mayStartElection() && isElectable()) {
            roles.becomePreCandidate();
        } else {
            state.knownLeader().forget();
        }
    }

    /**
     * A node that has lost entries must not start an election, because its log may lack a committed entry.
     *
     * <p>Otherwise: A commits 1/5 with B, and damage removes it from B's log. C never had the entry, so it elects B,
     * which overwrites 1/5.
     */
    private boolean isElectable() {
        return !state.isRecovering() && bindings.allowsElection() && mayLead();
    }

    /**
     * A node counts itself by its name. So it must not lead while that name votes with another directory, or none.
     *
     * <p>Otherwise: C's directory is replaced, and the old one is started again. The old C wins a term with its own
     * vote and A's, while B wins the same term with the vote of the new C.
     */
    private boolean mayLead() {
        Membership now = state.membership();
        return now.hasVoter(state.self())
                ? state.votesIn(now)
                : state.memberships().mayLead(state::votesIn, state.commitment().knownIndex());
    }

    /** Recounts a round. An answer with a later term ends the candidacy, even if it belongs to an earlier round. */
    void onBallotClosed(BallotClosed event) {
        long highestTerm = 0;
        VoteTally tally = VoteTally.of(state.quorum(), state.self());
        for (Ballot ballot : event.ballots()) {
            if (identities.recognise(ballot.from())) {
                highestTerm = Math.max(highestTerm, ballot.term());
                tally = tally.with(ballot.from().node(), isValidVote(ballot));
            }
        }
        if (highestTerm > state.term()) {
            roles.becomeFollower(highestTerm);
        } else if (state.isCurrent(event.epoch()) && tally.isWon() && bindings.allowsWinning()) {
            advance();
        }
    }

    /**
     * A vote counts only in the term in which it was granted.
     *
     * <p>Otherwise: B votes for A in term 2, and the answer is delayed. In term 3, B elects C. A has started an
     * election in term 3 too, counts the old vote, and becomes a second leader.
     */
    private boolean isValidVote(Ballot ballot) {
        if (state.role() == Role.CANDIDATE) {
            return ballot.isGranted() && ballot.term() == state.term() && identities.countsTowardsQuorum(ballot.from());
        }
        // A pre-vote is no promise. So it counts from a voter of any term up to this one, and even if the voter's
        // incarnation is not on disk here. (A later term has ended the round already.)
        return ballot.isGranted();
    }

    private void advance() {
        if (state.role() == Role.PRE_CANDIDATE) {
            roles.becomeCandidate();
        } else if (state.role() == Role.CANDIDATE) {
            roles.becomeLeader();
        }
    }

    /**
     * Starts an election without a pre-vote if the leader asks for it (thesis §3.10) and this node has the leader's
     * whole log. A delayed request has an old term and is rejected.
     */
    void onTimeoutNow(TimeoutNowReceived event) {
        TimeoutNow request = event.request();
        Refused refusal = follower.refusal(event.from(), request.leader(), request.term());
        if (follower.follows(event.rpcId(), event.from(), refusal, request.term(), request.leader())) {
            long term = state.term();
            boolean isAble = canTakeOver(request.lastEntry());
            if (isAble) {
                roles.becomeCandidate();
                state.roleState().markHandover();
            }
            state.reply(event.rpcId(), new Standing(term, isAble));
        }
    }

    /**
     * The reasons of {@link #isElectable} and {@link #mayLead} hold for a successor too. The other two conditions are
     * not for safety: a successor that lacks entries may lose its election, and one whose disk is behind delays it.
     */
    private boolean canTakeOver(EntryId lastOfLeader) {
        boolean isIntactVoter = !state.isRecovering() && state.votesIn(state.membership());
        boolean hasWholeLog = state.log().lastEntry().compareTo(lastOfLeader) >= 0;
        return isIntactVoter && hasWholeLog && state.isTermDurable();
    }
}
