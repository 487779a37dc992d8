package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event.MembershipTold;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks who sent a message. This node remembers each member's incarnation, and accepts only messages from the same one
 * or one that continues it. A voter that lost its disk, or restarted from an older copy of it, has forgotten votes and
 * entries that others count on.
 */
final class PeerIdentities {

    private final NodeState state;
    private final EraRules eras;
    private final SortedSet<NodeId> relatives = new TreeSet<>();

    /** The latest committed membership that another member has told. */
    private @Nullable MembershipTold told;

    PeerIdentities(NodeState state) {
        this.state = state;
        this.eras = new EraRules(state);
    }

    /**
     * Why a candidate's request is refused, or null if it is not. One that was taken in again must have got the log
     * that far: before, it counts its own vote in place of the one that it has lost.
     *
     * @param claimed the sender according to the request itself
     */
    @Nullable
    Refused candidateRefusal(Sender from, NodeId claimed, long term, EntryId lastEntry) {
        EntryId admitted = missedAdmission(from);
        boolean isKnown = admitted != null && lastEntry.compareTo(admitted) >= 0;
        return refusal(refusal(from, isKnown), from, claimed, term, !lastEntry.equals(EntryId.NONE));
    }

    /**
     * Why a leader's request is refused, or null if it is not. A member that is just getting the log comes across old
     * memberships, which name data that the leader has lost since. So the data with which it was met count, too.
     */
    @Nullable
    Refused leaderRefusal(Sender from, NodeId leader, long term) {
        boolean isKnown = isFormerMember(from) || missedAdmission(from) != null;
        return refusal(refusal(from, isKnown), from, leader, term, true);
    }

    private @Nullable Refused refusal(Sender from, boolean mayHaveOtherData) {
        Refused refused = refusal(from);
        return refused != null && refused.reason() == Reason.INCARNATION && mayHaveOtherData ? null : refused;
    }

    /** Only members whose data are known are believed: nodes that have lost theirs may have founded a cluster anew. */
    void onMembershipTold(MembershipTold event) {
        Sender from = event.from();
        boolean isBelieved = state.membership().hasMember(from.node()) && refusal(from) == null && isFormerMember(from);
        if (isBelieved && (told == null || event.committed().compareTo(told.committed()) > 0)) {
            told = event;
        }
    }

    /**
     * An entry that is not committed here yet, as of which the sender is a member with its present data; null if nobody
     * has told of one. Such a sender may lead this node. Its answers do not count until the log here names it.
     */
    private @Nullable EntryId missedAdmission(Sender from) {
        return told != null
                        && told.committed().index() > state.commitment().knownIndex()
                        && told.membership().dataOf(from.node())
                                == from.incarnation().drawn()
                ? told.committed()
                : null;
    }

    private @Nullable Refused refusal(
            @Nullable Refused refused, Sender from, NodeId claimed, long term, boolean hasEntries) {
        if (refused != null && !(refused.reason() == Reason.SENDER && isFormerMember(from))) {
            return refused;
        }
        if (!claimed.equals(from.node())) {
            return new Refused(Reason.MALFORMED, from.node() + " sent a request in the name of " + claimed);
        }
        if (term < 1 || term == Long.MAX_VALUE) {
            return new Refused(Reason.MALFORMED, from.node() + " sent a request with the invalid term " + term);
        }
        Refused ofAnotherEra = eras.refusal(from.node(), term, hasEntries);
        return ofAnotherEra == null ? refused : ofAnotherEra;
    }

    /** Whether this node remembers a sender with the same data. */
    private boolean isFormerMember(Sender from) {
        Incarnation met = state.hardState().incarnations().get(from.node());
        return met != null && from.incarnation().continues(met);
    }

    private @Nullable Refused refusal(Sender from) {
        NodeId node = from.node();
        if (node.equals(state.self())) {
            return new Refused(
                    Reason.SENDER,
                    "The sender calls itself " + node + " as this node does: give every node its own name and address");
        }
        Membership membership = state.membership();
        if (!membership.hasMember(node) && !relatives.contains(node) && !mayBeNewer(membership)) {
            return new Refused(
                    Reason.SENDER,
                    node + " is not among the members that " + state.self() + " was founded with, "
                            + membership.voters() + ": one of the two was given a wrong list");
        }
        return refusal(from, membership, state.hardState().incarnations().get(node));
    }

    /**
     * Whether there can be members that this node has not heard of, as it waits to be added, or the members have
     * changed before. If it refused these, it could neither follow nor elect a new member (thesis §4.1). The limit is
     * against made-up names.
     */
    private boolean mayBeNewer(Membership membership) {
        return membership.equals(Membership.NONE)
                || (!membership.isPlain() && state.hardState().incarnations().size() < Membership.MAX_MEMBERS);
    }

    /** Why a sender is not the member that was known under this name, or null if it can be. */
    static @Nullable Refused refusal(Sender from, Membership membership, @Nullable Incarnation met) {
        Incarnation now = from.incarnation();
        long admitted = membership.dataOf(from.node());
        boolean isReplaced = admitted != 0 && (met == null || met.drawn() != admitted);
        Incarnation known = isReplaced ? Incarnation.of(admitted) : met;
        if (known == null || now.continues(known)) {
            return null;
        }
        if (now.drawn() != known.drawn()) {
            return new Refused(
                    Reason.INCARNATION,
                    from.node() + " was known as incarnation " + known + " and now is " + now
                            + ": it lost its data, or its name was given to another node. Bring its old data directory"
                            + " back; it must not vote again without it");
        }
        return new Refused(
                Reason.SUPERSEDED,
                from.node() + " was known as incarnation " + known + " and now is " + now
                        + ", which does not go on from there: its data is an older copy of what it had, or was copied and"
                        + " the copy was started. It must not vote with what it has forgotten");
    }

    /** From now on, a node may send requests though no membership here names it. */
    void addRelative(NodeId node) {
        relatives.add(node);
    }

    /**
     * Records the sender's incarnation if it is new. Other data under a known name are recorded only when their
     * admission is committed: if it were taken back, this node would take them for the member that was there before.
     */
    void learn(Sender from) {
        Incarnation known = state.hardState().incarnations().get(from.node());
        boolean isOther = known != null && known.drawn() != from.incarnation().drawn();
        if (!from.incarnation().equals(known) && (!isOther || isAdmitted(from))) {
            state.learnIncarnation(from);
        }
    }

    /** Whether an entry has admitted a sender's data, and is committed: only the latest membership may not be. */
    private boolean isAdmitted(Sender from) {
        long admittedAt = state.memberships().admittedAt(from.node());
        return state.membership().dataOf(from.node()) == from.incarnation().drawn()
                && (admittedAt <= state.commitment().knownIndex()
                        || admittedAt < state.memberships().index());
    }

    /** The number of a member's data, as this node cannot forget it any more; 0 if it is not known. */
    long data(NodeId node) {
        if (node.equals(state.self())) {
            return state.data();
        }
        Incarnation known = state.durableHardState().incarnations().get(node);
        return known == null ? 0 : known.drawn();
    }

    /** Whether an answer is accepted; records its sender if so. */
    boolean recognise(Sender from) {
        if (refusal(from) != null) {
            return false;
        }
        learn(from);
        return true;
    }

    /**
     * Whether an answer counts as a vote or a copy. Its sender's incarnation must be on disk here: otherwise this node
     * could forget it in a crash, and accept another one in its place.
     */
    boolean counts(Sender from) {
        return from.incarnation().equals(state.durableHardState().incarnations().get(from.node()));
    }
}
