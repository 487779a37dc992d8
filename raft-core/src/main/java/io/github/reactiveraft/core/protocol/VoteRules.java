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

/** Decides who gets this node's vote (§5.2, §5.4.1) and pre-vote (thesis §9.6). */
final class VoteRules {

    private final NodeState state;
    private final RoleTransitions roles;
    private final PeerIdentities identities;

    VoteRules(NodeState state, RoleTransitions roles, PeerIdentities identities) {
        this.state = state;
        this.roles = roles;
        this.identities = identities;
    }

    /** Changes neither term, vote nor timer, so that a pre-vote disturbs nobody. */
    void onPreVote(PreVoteReceived event) {
        PreVote request = event.request();
        Refused refusal =
                identities.candidateRefusal(event.from(), request.candidate(), request.term(), request.lastEntry());
        if (refusal != null) {
            state.reply(event.rpcId(), refusal);
            return;
        }
        identities.learn(event.from());
        boolean isGranted =
                request.term() > state.term() && isEligible(event.from(), request.lastEntry()) && !state.isSticky();
        state.reply(event.rpcId(), new PreVoteReply(state.term(), isGranted));
    }

    /** Grants at most one vote in a term, to the first candidate that asks. */
    void onRequestVote(VoteReceived event) {
        RequestVote request = event.request();
        Refused refusal =
                identities.candidateRefusal(event.from(), request.candidate(), request.term(), request.lastEntry());
        if (refusal != null) {
            state.reply(event.rpcId(), refusal);
            return;
        }
        identities.learn(event.from());
        if (request.term() > state.term() && (request.isHandover() || !state.isSticky())) {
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

    private boolean isVoteFreeFor(NodeId candidate) {
        NodeId votedFor = state.hardState().votedFor();
        return votedFor == null ? state.role() == Role.FOLLOWER : votedFor.equals(candidate);
    }

    private boolean isEligible(Sender candidate, EntryId lastEntry) {
        return isUpToDate(lastEntry) && BootstrapRules.mayVoteFor(candidate, lastEntry, state.view());
    }

    /** The later last term wins, then the longer log (§5.4.1). Own entries lost to damage count as present. */
    private boolean isUpToDate(EntryId lastEntry) {
        return lastEntry.compareTo(state.lastKnownEntry()) >= 0;
    }

    private void grantVote(NodeId candidate) {
        if (state.hardState().votedFor() == null) {
            state.vote(candidate);
        }
        state.stepEffects().add(new RestartElectionTimer());
    }
}
