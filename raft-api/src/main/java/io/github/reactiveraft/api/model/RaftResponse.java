package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import org.jspecify.annotations.Nullable;

/** A node's answer to a {@link RaftRequest}. */
public sealed interface RaftResponse {

    /**
     * Answer to {@link RaftRequest.PreVote}.
     *
     * @param term the voter's current term
     * @param isGranted whether it would vote
     */
    record PreVoteReply(long term, boolean isGranted) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.RequestVote}.
     *
     * @param term the voter's current term; the vote counts only in that term
     * @param isGranted whether it voted
     */
    record VoteReply(long term, boolean isGranted) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.GetEntries}.
     *
     * @param entries the entries after {@code after}, up to one of {@code known}; empty if there are none
     */
    record Entries(EntryBatch entries) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.TimeoutNow}.
     *
     * @param term the receiver's term, before it starts an election
     * @param isStanding whether it starts an election
     */
    record Standing(long term, boolean isStanding) implements RaftResponse {}

    /**
     * The receiver's log contains what the request announced.
     *
     * @param term the receiver's term
     * @param matchIndex the index up to which the receiver has the leader's log on disk: the smaller of what the
     *     request verified and what the disk held when the answer was sent
     */
    record Appended(long term, long matchIndex) implements RaftResponse {}

    /**
     * The request was refused: its term is old, or the receiver's log differs at {@code previous} (§5.3).
     *
     * @param term the receiver's term; if it is greater than the request's, the sender no longer leads
     * @param lastIndex the receiver's last log index
     * @param conflictTerm the term of the receiver's entry at {@code previous}, 0 if it has none there
     * @param conflictIndex the first index of that term in the receiver's log, or lastIndex + 1
     */
    record AppendRejected(long term, long lastIndex, long conflictTerm, long conflictIndex) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.InstallSnapshot}: the receiver needs the snapshot and fetches it. Once it is
     * adopted, or if it is not needed, the answer is {@link Appended}; for an old term it is {@link AppendRejected}.
     *
     * @param term the receiver's term
     */
    record SnapshotWanted(long term) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.FetchSnapshot}.
     *
     * @param lastIncluded the snapshot's last entry
     * @param offset the start of the chunk
     * @param bytes the chunk, empty only after the image's end
     */
    record SnapshotPiece(EntryId lastIncluded, long offset, Bytes bytes) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.Forward}.
     *
     * @param outcome what became of the request
     * @param payload the encoded result if {@link Outcome#DONE}, else empty
     * @param message a human-readable reason. If a command is done, an index from its own up to the commit index, in
     *     decimal; or empty, as for everything else that is done
     * @param leader the leader, if known and the outcome is {@link Outcome#NOT_LEADER}
     */
    record Forwarded(
            Outcome outcome,
            Bytes payload,
            String message,
            @Nullable NodeId leader) implements RaftResponse {

        /** The outcomes of a command or query; codes are on the wire and never change. */
        public enum Outcome {
            /** Executed; the payload is the result. */
            DONE,
            /** Definitely not done: the receiver does not lead. */
            NOT_LEADER,
            /** Definitely not done: no leader can be reached. */
            UNAVAILABLE,
            /** Definitely not done: a queue is full. */
            OVERLOADED,
            /**
             * The request was not executed, and repeating it will not help: it cannot be decoded, is too large, or is a
             * query that threw an exception.
             */
            REJECTED,
            /** Perhaps done. */
            UNKNOWN,
            /** Definitely not done: the receiver is closing or has failed. */
            CLOSED,
            /** Not done this time: the session has ended. */
            SESSION_EXPIRED,
            /** Executed, but there is no result to send. */
            RESULT_LOST
        }
    }

    /** Answer to {@link RaftRequest.GetStatus}; {@link io.github.reactiveraft.api.RaftStatus} describes the parts. */
    record Status(Role role, long term, @Nullable NodeId leader, long lastIndex, long commitIndex, long lastApplied)
            implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.GetDigest}.
     *
     * @param index the index that was asked for
     * @param isKnown whether the receiver has a digest for that index; it has none if it has not applied that entry
     *     yet, did so long ago, skipped it by a snapshot, or takes no digest there
     * @param value the digest, 0 if there is none
     */
    record Digest(long index, boolean isKnown, long value) implements RaftResponse {}

    /**
     * Answer to {@link RaftRequest.Introduce}.
     *
     * @param own how the receiver was bootstrapped
     * @param removedAt if the sender of the request is not a member, the index of a committed membership without it;
     *     otherwise 0
     */
    record Founded(Founding own, long removedAt) implements RaftResponse {}

    /**
     * The request was refused before it was processed.
     *
     * @param reason why the request was refused
     * @param message a human-readable explanation, which may be empty
     */
    record Refused(Reason reason, String message) implements RaftResponse {

        /** Why a request was refused. The codes are part of the wire protocol, and never change. */
        public enum Reason {
            /** The receiver does not know the protocol version. */
            VERSION,
            /** The request belongs to another cluster. */
            CLUSTER,
            /** The request belongs to another consensus group. */
            GROUP,
            /** The request is for another node: an address has changed. */
            TARGET,
            /** The sender is not a member. */
            SENDER,
            /** The sender's data does not continue the known incarnation: it lost its disk, or its name was reused. */
            INCARNATION,
            /** The request could not be decoded, or contradicts what the receiver knows for certain. */
            MALFORMED,
            /** The receiver is starting or stopping. */
            NOT_RUNNING,
            /** The receiver has too many requests waiting. */
            OVERLOADED,
            /** The receiver does not have the requested snapshot (any more). */
            GONE,
            /**
             * The sender's data is outdated: a newer copy of it was used. It must stop, and must not start again with
             * that data.
             */
            SUPERSEDED
        }
    }
}
