package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Input of {@link RaftCore}. Each change of role begins a new epoch. Events that belong to a role carry its epoch, so
 * that the core drops them if they arrive after the role has ended.
 */
public sealed interface Event {

    /** Calls the handler's method for this event. */
    void dispatch(Handler handler);

    /** The node heard no leader for the minimum election timeout, so it may vote for others again (thesis §4.2.3). */
    record ContactLapsed(long epoch) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onContactLapsed(this);
        }
    }

    /**
     * The randomised election timeout passed without a leader, or without a result of the vote (§5.2).
     *
     * @param mayStartElection whether the node is able to lead; if not, it only forgets the leader that is silent
     */
    record ElectionTimeout(long epoch, boolean mayStartElection) implements Event {

        /** For a node that is able to lead. */
        public ElectionTimeout(long epoch) {
            this(epoch, true);
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onElectionTimeout(this);
        }
    }

    /** The leader has not heard from a majority for an election timeout (thesis §6.2). */
    record QuorumLost(long epoch) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onQuorumLost(this);
        }
    }

    /**
     * The next step of a change of the membership. The core ignores it if it is not allowed at the moment; whoever
     * plans the change sees that in the {@link RaftView}, and proposes again.
     *
     * @param epoch of the leadership that proposes it
     */
    record MembershipProposed(long epoch, Membership next) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onMembershipProposed(this);
        }
    }

    /** The leader's own disk has stalled, or is full. */
    record DiskStalled(long epoch) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onDiskStalled(this);
        }
    }

    record PreVoteReceived(long rpcId, Sender from, PreVote request) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onPreVote(this);
        }
    }

    record VoteReceived(long rpcId, Sender from, RequestVote request) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onRequestVote(this);
        }
    }

    record AppendReceived(long rpcId, Sender from, AppendEntries request) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onAppendEntries(this);
        }
    }

    /** A leader offers a snapshot. */
    record InstallReceived(long rpcId, Sender from, InstallSnapshot request) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onInstallSnapshot(this);
        }
    }

    /** A snapshot that was fetched from a peer is staged: complete and verified, but not adopted yet. */
    record SnapshotStaged(SnapshotMeta snapshot) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onSnapshotStaged(this);
        }
    }

    /**
     * A snapshot of this node's own state is staged: complete and durable, but not adopted yet.
     *
     * @param keepFrom the first index to keep in the log, from 1; without effect if it lies behind the snapshot
     */
    record SnapshotTaken(SnapshotMeta snapshot, long keepFrom) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onSnapshotTaken(this);
        }
    }

    /**
     * A round of votes or pre-votes is decided, or no more answers are expected. The core counts the votes itself.
     *
     * @param ballots all answers, in order of arrival
     */
    record BallotClosed(long epoch, List<Ballot> ballots) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onBallotClosed(this);
        }
    }

    /**
     * A peer answered AppendEntries or InstallSnapshot.
     *
     * @param epoch of the leadership in which the request was built
     * @param verifiedIndex the last index that the request covered
     * @param round {@link RaftView#readRound} when the request was built
     * @param response {@link RaftResponse.Appended}, {@link RaftResponse.AppendRejected} or
     *     {@link RaftResponse.SnapshotWanted}
     */
    record AppendAnswered(long epoch, Sender from, long verifiedIndex, long round, RaftResponse response)
            implements Event {

        /** An answer that confirms no round of reads. */
        public AppendAnswered(long epoch, Sender from, long verifiedIndex, RaftResponse response) {
            this(epoch, from, verifiedIndex, 0, response);
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onAppendAnswered(this);
        }
    }

    /**
     * Entries to append, from clients or from the runtime itself.
     *
     * @param timestamp the log's time as this node knows it, in milliseconds since the epoch
     */
    record Proposed(List<Proposal> proposals, long timestamp) implements Event {

        /**
         * The same as {@link #timestamp}.
         *
         * @deprecated It is the log's time, not a wall clock's. Use {@link #timestamp}.
         */
        @Deprecated(since = "0.4")
        @SuppressWarnings("InlineMeSuggester")
        public long wallMillis() {
            return timestamp;
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onProposed(this);
        }
    }

    /**
     * Entries were found that this node's log had before it was damaged: either on its own disk behind the damage, or
     * at a peer whose log also has a later entry that this node's log had (§5.3).
     *
     * @param previous the entry right before them
     * @param entries at least one
     */
    record EntriesFound(EntryId previous, EntryBatch entries) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onEntriesFound(this);
        }
    }

    /**
     * Since this node started, the leader of a term reported where its log ends. Everything that this node
     * acknowledged, and that is or can become committed, is in that log (§5.4, leader completeness).
     *
     * @param lastIndex of the leader's log; that entry has the leader's term
     */
    record LeaderLogReported(long term, long lastIndex) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onLeaderLogReported(this);
        }
    }

    /**
     * The node is about to stop, or shall not lead any more: another member takes over (thesis §3.10).
     *
     * @param successor who does; null for the one with the most of the log
     */
    record HandoverAsked(@Nullable NodeId successor) implements Event {

        /** Any successor. */
        public HandoverAsked() {
            this(null);
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onHandoverAsked(this);
        }
    }

    /** The leadership transfer took too long: the leader goes on. */
    record HandoverLapsed(long epoch) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onHandoverLapsed(this);
        }
    }

    /** The leader asks this node to start an election at once. */
    record TimeoutNowReceived(long rpcId, Sender from, TimeoutNow request) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onTimeoutNow(this);
        }
    }

    /** Clients ask for linearizable reads, which add nothing to the log (thesis §6.4). */
    record ReadsAsked() implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onReadsAsked(this);
        }
    }

    /** The write with this id, and so every earlier one, is on disk. Valid in any role and term. */
    record Persisted(long writeId) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onPersisted(this);
        }
    }

    /** A member introduced itself. The core records its incarnation, and accepts no other one from now on. */
    record PeerIntroduced(Sender from) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onPeerIntroduced(this);
        }
    }

    /**
     * A node that is no member here belongs to the same cluster all the same: it was bootstrapped with the same
     * members. This node may not have the entry yet that admitted it, and so must not refuse its requests.
     */
    record SameBootstrapFound(NodeId node) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onSameBootstrapFound(this);
        }
    }

    /**
     * Another member has told the membership as of an entry that is committed. This node may have missed that members
     * were re-added with other data.
     */
    record MembershipReported(Sender from, EntryId committed, Membership membership) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onMembershipReported(this);
        }
    }

    /** A node has said which cluster it belongs to, in a request or in its answer to one. */
    record HandshakeReceived(Sender from, Handshake handshake) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onHandshake(this);
        }
    }

    /**
     * A new random id for a cluster that has none. A leader proposes it now if all members allow that; any other node
     * keeps it for the case that it bootstraps the cluster.
     *
     * @param addresses where this node reaches the members
     */
    record IdentityOffered(ClusterId id, SortedMap<NodeId, String> addresses) implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onIdentityOffered(this);
        }
    }

    /** The storage has the cluster id that {@link ClusterBindingState.Stage#WRITING} has asked for. */
    record Bound() implements Event {
        @Override
        public void dispatch(Handler handler) {
            handler.onBound(this);
        }
    }

    interface Handler {
        void onContactLapsed(ContactLapsed event);

        void onElectionTimeout(ElectionTimeout event);

        void onQuorumLost(QuorumLost event);

        void onMembershipProposed(MembershipProposed event);

        void onDiskStalled(DiskStalled event);

        void onPreVote(PreVoteReceived event);

        void onRequestVote(VoteReceived event);

        void onAppendEntries(AppendReceived event);

        void onInstallSnapshot(InstallReceived event);

        void onSnapshotStaged(SnapshotStaged event);

        void onSnapshotTaken(SnapshotTaken event);

        void onBallotClosed(BallotClosed event);

        void onAppendAnswered(AppendAnswered event);

        void onProposed(Proposed event);

        void onEntriesFound(EntriesFound event);

        void onHandoverAsked(HandoverAsked event);

        void onHandoverLapsed(HandoverLapsed event);

        void onTimeoutNow(TimeoutNowReceived event);

        void onReadsAsked(ReadsAsked event);

        void onPersisted(Persisted event);

        void onPeerIntroduced(PeerIntroduced event);

        void onLeaderLogReported(LeaderLogReported event);

        void onSameBootstrapFound(SameBootstrapFound event);

        void onMembershipReported(MembershipReported event);

        void onHandshake(HandshakeReceived event);

        void onIdentityOffered(IdentityOffered event);

        void onBound(Bound event);
    }
}
