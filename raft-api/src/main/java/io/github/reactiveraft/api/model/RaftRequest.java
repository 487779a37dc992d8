package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.NodeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request from one node to another. */
public sealed interface RaftRequest {

    /**
     * Asks whether the receiver would vote for the candidate; changes nothing there (thesis §9.6).
     *
     * @param term the term the candidate would have: its current one plus 1
     * @param candidate the sender
     * @param lastEntry the last entry of its log
     */
    record PreVote(long term, NodeId candidate, EntryId lastEntry) implements RaftRequest {}

    /**
     * Asks for a vote (§5.2).
     *
     * @param term the candidate's term
     * @param candidate the sender
     * @param lastEntry the last entry of its log (§5.4.1)
     * @param isHandover whether the leader of the term before asked for this election, so that voters need not wait for
     *     their contact with that leader to time out (thesis §4.2.3)
     */
    record RequestVote(long term, NodeId candidate, EntryId lastEntry, boolean isHandover) implements RaftRequest {

        /** Creates a vote request for an ordinary election, which is not part of a leadership transfer. */
        public RequestVote(long term, NodeId candidate, EntryId lastEntry) {
            this(term, candidate, lastEntry, false);
        }
    }

    /**
     * Asks a member whose log is complete to start an election now, because the leader is transferring its leadership
     * (thesis §3.10).
     *
     * @param term the leader's term
     * @param leader the sender
     * @param lastEntry the last entry of its log, which a successor must have
     */
    record TimeoutNow(long term, NodeId leader, EntryId lastEntry) implements RaftRequest {}

    /**
     * Appends entries; without entries, a heartbeat (§5.3).
     *
     * @param term the leader's term
     * @param leader the sender
     * @param previous the entry right before the new ones
     * @param commitIndex the leader's commitIndex
     * @param entries the entries after {@code previous}, perhaps none
     */
    record AppendEntries(long term, NodeId leader, EntryId previous, long commitIndex, EntryBatch entries)
            implements RaftRequest {

        /**
         * Checks that the entries follow {@code previous} directly, and that their terms are at most the leader's.
         *
         * @throws IllegalArgumentException if either check fails
         */
        public AppendEntries {
            Objects.requireNonNull(leader, "leader");
            if (previous.term() > term || commitIndex < 0) {
                throw new IllegalArgumentException(
                        "Term " + term + " cannot follow " + previous + " with commitIndex " + commitIndex);
            }
            if (!entries.isEmpty()
                    && (entries.firstIndex() != previous.index() + 1
                            || entries.term(entries.firstIndex()) < previous.term()
                            || entries.lastTerm() > term)) {
                throw new IllegalArgumentException(entries + " cannot follow " + previous + " in term " + term);
            }
        }

        /** The last index up to which the logs are equal if the request succeeds. */
        public long verifiedIndex() {
            return entries.isEmpty() ? previous.index() : entries.lastIndex();
        }
    }

    /**
     * Announces a snapshot, because the leader no longer has the entries that the receiver needs next (§7). Repeated
     * like a heartbeat; the receiver fetches the chunks.
     *
     * @param term the leader's term
     * @param leader the sender
     * @param snapshot the last entry and the time of its state
     * @param byteCount the length of its image, from 1
     */
    record InstallSnapshot(long term, NodeId leader, SnapshotMeta snapshot, long byteCount) implements RaftRequest {

        /**
         * Checks that the snapshot is not of a later term than the leader's, and not empty.
         *
         * @throws IllegalArgumentException if it is
         */
        public InstallSnapshot {
            Objects.requireNonNull(leader, "leader");
            if (snapshot.lastIncluded().term() > term || byteCount < 1) {
                throw new IllegalArgumentException("In term " + term + " no " + byteCount
                        + " bytes can be a snapshot up to " + snapshot.lastIncluded());
            }
        }
    }

    /**
     * Asks for a chunk of a snapshot's image. Changes nothing and may be repeated.
     *
     * @param lastIncluded the snapshot's last entry
     * @param offset the start of the chunk, from 0
     * @param maxBytes the longest chunk wanted, from 1; the answer may be shorter
     */
    record FetchSnapshot(EntryId lastIncluded, long offset, int maxBytes) implements RaftRequest {

        /**
         * Checks the ranges.
         *
         * @throws IllegalArgumentException if one is violated
         */
        public FetchSnapshot {
            if (lastIncluded.equals(EntryId.NONE) || offset < 0 || maxBytes < 1) {
                throw new IllegalArgumentException(
                        "No chunk of " + maxBytes + " bytes at " + offset + " of snapshot " + lastIncluded);
            }
        }
    }

    /**
     * A client's request, forwarded to the leader by the member that received it; never forwarded twice.
     *
     * @param kind what to do
     * @param ticket the command's number in its session; null except for {@link Kind#SUBMIT_ONCE}
     * @param payload the encoded command or query; empty for the other kinds
     */
    record Forward(Kind kind, @Nullable Ticket ticket, Bytes payload) implements RaftRequest {

        /**
         * Checks that ticket and payload fit the kind.
         *
         * @throws IllegalArgumentException if one is missing, or there but not allowed
         */
        public Forward {
            if ((kind == Kind.READ_INDEX || kind == Kind.OPEN_SESSION) && payload.length() > 0) {
                throw new IllegalArgumentException("A payload of " + payload.length() + " bytes with " + kind);
            }
            if ((kind == Kind.SUBMIT_ONCE) != (ticket != null)) {
                throw new IllegalArgumentException(kind + " with the ticket " + ticket);
            }
        }

        /** A request without a ticket. */
        public Forward(Kind kind, Bytes payload) {
            this(kind, null, payload);
        }

        /** What the leader is asked to do. */
        public enum Kind {
            /** Execute a command, and answer with its result. A repeated request executes it again. */
            SUBMIT,
            /** Answer a query, for a member whose own state is too far behind. */
            READ,
            /**
             * Answer with the index that a replica must have applied before a linearizable read, an i64. The receiver
             * first makes sure that it still leads (thesis §6.4).
             */
            READ_INDEX,
            /** Open a session and answer with its number, an i64 (thesis §6.3). */
            OPEN_SESSION,
            /** Execute a command of a session once, however often this is repeated, and answer with its result. */
            SUBMIT_ONCE,
            /**
             * Answer with the membership, and how much of the log each member has. A payload names another question
             * about the members, see {@code docs/internals/wire-format.md}.
             */
            MEMBERS,
            /** Begin to change the membership. The payload names the wanted one, and the one that it is to replace. */
            CHANGE_MEMBERS
        }
    }

    /**
     * Asks for log entries that the sender has lost through disk damage, while there is no leader to send them. The
     * answer ends no later than at an entry in {@code known}. So by log matching (§5.3), it contains the same entries
     * that the sender had.
     *
     * @param after the last entry of its log, {@link EntryId#NONE} if it is empty
     * @param known later entries that its log had, ascending by index, 1 to {@link #MAX_KNOWN}
     * @param maxBytes the most bytes to answer with, from 1; a single entry may exceed it
     */
    record GetEntries(EntryId after, List<EntryId> known, int maxBytes) implements RaftRequest {

        /** The most entries that one request names. */
        public static final int MAX_KNOWN = 16;

        /**
         * Copies the list and checks it.
         *
         * @throws IllegalArgumentException if it is empty, too long or not in order
         */
        public GetEntries {
            known = List.copyOf(known);
            EntryId before = after;
            for (EntryId id : known) {
                if (id.index() <= before.index() || id.term() < before.term()) {
                    throw new IllegalArgumentException("No log has " + id + " behind " + before);
                }
                before = id;
            }
            if (known.isEmpty() || known.size() > MAX_KNOWN || maxBytes < 1) {
                throw new IllegalArgumentException(known.size() + " entries known, " + maxBytes + " bytes wanted");
            }
        }
    }

    /**
     * Introduces the sender after each of its starts, and asks how the receiver was bootstrapped.
     *
     * @param own how the sender was bootstrapped
     * @param address where others can reach it now, as the transport writes it; empty if that is unknown
     */
    record Introduce(Founding own, String address) implements RaftRequest {

        /**
         * Checks the address.
         *
         * @throws IllegalArgumentException if it cannot be one
         */
        public Introduce {
            Member.requireAddress(address);
        }
    }

    /** Asks for a {@link RaftResponse.Status}. */
    record GetStatus() implements RaftRequest {}

    /**
     * Asks for the digest of the receiver's state right after an entry. Changes nothing and may be repeated.
     *
     * @param index the entry's index, from 1
     */
    record GetDigest(long index) implements RaftRequest {

        /**
         * Checks the range.
         *
         * @throws IllegalArgumentException if it is violated
         */
        public GetDigest {
            if (index < 1) {
                throw new IllegalArgumentException("No entry has index " + index);
            }
        }
    }
}
