package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ContactLapsed;
import io.github.reactiveraft.core.protocol.Event.DiskStalled;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.EntriesFound;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.HandoverLapsed;
import io.github.reactiveraft.core.protocol.Event.InstallReceived;
import io.github.reactiveraft.core.protocol.Event.LeaderLogReported;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.Event.MembershipReported;
import io.github.reactiveraft.core.protocol.Event.PeerIntroduced;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import io.github.reactiveraft.core.protocol.Event.PreVoteReceived;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.Event.ReadsAsked;
import io.github.reactiveraft.core.protocol.Event.SameBootstrapFound;
import io.github.reactiveraft.core.protocol.Event.SnapshotStaged;
import io.github.reactiveraft.core.protocol.Event.SnapshotTaken;
import io.github.reactiveraft.core.protocol.Event.TimeoutNowReceived;
import io.github.reactiveraft.core.protocol.Event.VoteReceived;
import java.util.List;

/**
 * The Raft protocol for one node of a consensus group. It owns the mutable state of this package, which only a step
 * changes. Not thread-safe.
 *
 * <p>It starts as a follower in epoch 1, without an {@link Effect.EnterRole}.
 */
public final class RaftCore {

    private final NodeState state;
    private final Steps steps;

    /** A node of a cluster that has no id, and gets none. */
    public RaftCore(NodeId self, Recovered recovered) {
        this(
                self,
                recovered,
                ClusterBindingState.unbound(recovered.incarnation().drawn(), IdentityOptions.WITHOUT_ID));
    }

    /** @throws InvariantViolation if a correct node cannot have written the recovered state */
    public RaftCore(NodeId self, Recovered recovered, ClusterBindingState binding) {
        this.state = new NodeState(self, recovered, binding);
        this.steps = new Steps(state);
    }

    /**
     * Handles one event. The effects are in this order: stepping down or accepting proposals; the step's one write, or
     * its replies if they need not wait for the disk; everything else.
     *
     * @throws InvariantViolation only for a bug of this node, which must then stop; never for bad input
     */
    public List<Effect> step(Event event) {
        RaftView before = state.view();
        event.dispatch(steps);
        List<Effect> effects = state.drain();
        check(before, state.view());
        return effects;
    }

    /** The state that others may see: nothing in it can be lost in a crash. */
    public RaftView view() {
        return state.view();
    }

    private void check(RaftView before, RaftView after) {
        Invariants.check(after.term() >= before.term(), "The term fell", before, after);
        Invariants.check(after.epoch() >= before.epoch(), "The epoch fell", before, after);
        Invariants.check(after.commitIndex() >= before.commitIndex(), "commitIndex fell", before, after);
        Invariants.check(after.commitIndex() <= after.durableIndex(), "commitIndex is ahead of the disk", after);
        Invariants.check(after.durableIndex() <= after.log().lastIndex(), "The disk is ahead of the log", after);
        Invariants.check(
                after.log().lastEntry().term() <= state.term(), "The log has a later term than the node", after);
    }

    private static final class Steps implements Event.Handler {

        private final NodeState state;
        private final RoleTransitions roles;
        private final FollowerRules follower;
        private final CandidateRules candidate;
        private final LeaderRules leader;
        private final MembershipRules memberships;
        private final SnapshotRules snapshots;
        private final VoteRules votes;
        private final PeerIdentities identities;
        private final ClusterIdRules bindings;
        private final LegacyIdentityRules legacy;

        Steps(NodeState state) {
            this.legacy = new LegacyIdentityRules(state);
            this.identities = new PeerIdentities(state, legacy);
            this.state = state;
            this.bindings = new ClusterIdRules(state, identities);
            this.roles = new RoleTransitions(state, bindings);
            this.follower = new FollowerRules(state, roles, identities, bindings);
            this.snapshots = new SnapshotRules(state, roles, follower);
            this.candidate = new CandidateRules(state, roles, identities, follower, bindings);
            this.leader = new LeaderRules(state, roles, identities, bindings);
            this.memberships = new MembershipRules(state, new DirectoryRules(state, legacy));
            this.votes = new VoteRules(state, roles, identities, bindings);
        }

        @Override
        public void onContactLapsed(ContactLapsed event) {
            follower.onContactLapsed(event);
        }

        @Override
        public void onElectionTimeout(ElectionTimeout event) {
            candidate.onElectionTimeout(event);
        }

        @Override
        public void onQuorumLost(QuorumLost event) {
            leader.onQuorumLost(event);
        }

        @Override
        public void onMembershipProposed(MembershipProposed event) {
            memberships.onMembershipProposed(event);
            leader.onQuorumChanged();
        }

        @Override
        public void onDiskStalled(DiskStalled event) {
            leader.onDiskStalled(event);
        }

        @Override
        public void onPreVote(PreVoteReceived event) {
            votes.onPreVote(event);
        }

        @Override
        public void onRequestVote(VoteReceived event) {
            votes.onRequestVote(event);
        }

        @Override
        public void onAppendEntries(AppendReceived event) {
            follower.onAppendEntries(event);
        }

        @Override
        public void onInstallSnapshot(InstallReceived event) {
            snapshots.onInstallSnapshot(event);
        }

        @Override
        public void onSnapshotStaged(SnapshotStaged event) {
            snapshots.onSnapshotStaged(event);
        }

        @Override
        public void onSnapshotTaken(SnapshotTaken event) {
            snapshots.onSnapshotTaken(event);
        }

        @Override
        public void onBallotClosed(BallotClosed event) {
            candidate.onBallotClosed(event);
        }

        @Override
        public void onAppendAnswered(AppendAnswered event) {
            leader.onAppendAnswered(event);
        }

        @Override
        public void onProposed(Proposed event) {
            leader.onProposed(event);
        }

        @Override
        public void onEntriesFound(EntriesFound event) {
            follower.onEntriesFound(event);
        }

        @Override
        public void onHandoverAsked(HandoverAsked event) {
            leader.onHandoverAsked(event);
        }

        @Override
        public void onHandoverLapsed(HandoverLapsed event) {
            leader.onHandoverLapsed(event);
        }

        @Override
        public void onTimeoutNow(TimeoutNowReceived event) {
            candidate.onTimeoutNow(event);
        }

        @Override
        public void onReadsAsked(ReadsAsked event) {
            leader.onReadsAsked();
        }

        @Override
        public void onPersisted(Persisted event) {
            if (state.persisted(event.writeId())) {
                bindings.onAllPersisted();
            }
            roles.enterIfDurable();
            leader.countCopies();
        }

        @Override
        public void onLeaderLogReported(LeaderLogReported event) {
            follower.onLeaderLogReported(event);
        }

        @Override
        public void onPeerIntroduced(PeerIntroduced event) {
            identities.recognise(event.from());
        }

        @Override
        public void onSameBootstrapFound(SameBootstrapFound event) {
            legacy.addRelative(event.node());
        }

        @Override
        public void onMembershipReported(MembershipReported event) {
            legacy.onMembershipReported(event);
        }

        @Override
        public void onHandshake(Event.HandshakeReceived event) {
            ClusterIdentity admitting = bindings.onHandshake(event);
            if (admitting != null) {
                if (bindings.hasOtherBootstrap(admitting)) {
                    state.knownLeader().forget();
                    roles.becomeFollower();
                }
                bindings.begin(admitting);
            }
        }

        @Override
        public void onIdentityOffered(Event.IdentityOffered event) {
            if (state.role() == Role.LEADER) {
                memberships.onSwitchProposed(bindings.switchEntry(event));
            } else {
                bindings.prepareBootstrap(event);
            }
        }

        @Override
        public void onBound(Event.Bound event) {
            bindings.onBound();
            leader.countCopies();
        }
    }
}
