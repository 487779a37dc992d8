package io.github.reactiveraft.core.protocol.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks senders in a cluster that has no id yet. Its membership need not name directories, so each node takes the
 * first directory that it meets under a name for that member.
 */
public final class FirstContactRules {

    private final SortedSet<NodeId> relatives = new TreeSet<>();

    /** The latest committed membership that another member has told, and the entry as of which it holds. */
    private Membership told = Membership.NONE;

    private EntryId toldAt = EntryId.NONE;

    /**
     * The reason to give a sender that has had no handshake. A node of release 0.2 introduces itself again after
     * {@code SENDER}, but takes that for a wrong list of initial members as long as the membership is plain.
     */
    public static Reason reasonWithoutHandshake(Membership members) {
        return members.isPlain() && !members.equals(Membership.NONE) ? Reason.NOT_RUNNING : Reason.SENDER;
    }

    /**
     * Why a candidate's request is refused, or null if it is not. One that was re-added must have got the log that far:
     * before, it counts its own vote in place of the one that it has lost.
     *
     * <p>Otherwise: A commits 1/5 with B while C is down. B loses its disk and is re-added. When it has got the log up
     * to 1/4, C elects it under the old membership, and 1/5 is lost.
     */
    public @Nullable Refused candidateRefusal(LocalState own, Sender from, long term, EntryId lastEntry) {
        boolean isKnown = hasMissedAdmission(own, from) && lastEntry.compareTo(toldAt) >= 0;
        return refusal(own, from, isKnown, term, !lastEntry.equals(EntryId.NONE));
    }

    /**
     * Why a leader's request is refused, or null if it is not. A member that is just getting the log comes across old
     * memberships, which name data that the leader has lost since. So the data with which it was met count, too.
     */
    public @Nullable Refused leaderRefusal(LocalState own, Sender from, long term) {
        return refusal(own, from, wasMet(own, from) || hasMissedAdmission(own, from), term, true);
    }

    private @Nullable Refused refusal(
            LocalState own, Sender from, boolean mayHaveOtherData, long term, boolean hasEntries) {
        Refused refused = refusal(own, from);
        if (refused != null && refused.reason() == Reason.INCARNATION && mayHaveOtherData) {
            refused = null;
        }
        if (refused != null && !(refused.reason() == Reason.SENDER && wasMet(own, from))) {
            return refused;
        }
        Refused ofAnotherEra = EraRules.refusal(own, from.node(), term, hasEntries);
        return ofAnotherEra == null ? refused : ofAnotherEra;
    }

    /** Why a sender is no member, or not the one that was known under its name; null if it can be. */
    public @Nullable Refused refusal(LocalState own, Sender from) {
        NodeId node = from.node();
        Membership membership = own.membership();
        // A node that waits to be added, or whose members have changed before, may not have heard of all members yet.
        // If it refused them, it could neither follow nor elect a new member (thesis §4.1).
        boolean mayBeNew = membership.equals(Membership.NONE) || !membership.isPlain() || relatives.contains(node);
        if (!membership.hasMember(node) && !mayBeNew) {
            return new Refused(
                    Reason.SENDER,
                    node + " is not among the initial members of " + own.self() + ", " + membership.voters()
                            + ": one of the two was given a wrong list");
        }
        return otherDirectory(from, membership, own.met().get(node));
    }

    /**
     * A refusal if the sender has another directory than the one that was named or met first; else null.
     *
     * <p>Without it: B elects A in term 2, loses its disk, and elects C in term 2 too.
     */
    public static @Nullable Refused otherDirectory(Sender from, Membership membership, @Nullable Incarnation met) {
        long admitted = membership.dataOf(from.node());
        boolean isReplaced = admitted != 0 && (met == null || met.drawn() != admitted);
        Incarnation known = isReplaced ? Incarnation.of(admitted) : met;
        return known == null || from.incarnation().drawn() == known.drawn()
                ? null
                : new Refused(
                        Reason.INCARNATION,
                        from.node() + " was known as incarnation " + known + " and now is " + from.incarnation()
                                + ": it lost its data, or its name was given to another node. Bring its old data directory"
                                + " back; it must not vote again without it");
    }

    /** From now on, a node may send requests though no membership here names it. */
    public void addRelative(NodeId node) {
        if (relatives.size() < Membership.MAX_MEMBERS) {
            relatives.add(node);
        }
    }

    /**
     * Only members whose data are known are believed: nodes that have lost theirs may have bootstrapped again.
     *
     * <p>Otherwise: A and B lose their disks and bootstrap again. They tell C that they were re-added, and then
     * overwrite the only log that is left.
     */
    public void onMembershipReported(LocalState own, Sender from, EntryId committed, Membership membership) {
        boolean isBelieved = own.membership().hasMember(from.node()) && refusal(own, from) == null && wasMet(own, from);
        if (isBelieved && committed.compareTo(toldAt) > 0) {
            told = membership;
            toldAt = committed;
        }
    }

    /**
     * Whether an entry that is not committed here yet has admitted the sender with its present data. Such a sender may
     * lead this node. Its answers do not count until the log here names it.
     */
    private boolean hasMissedAdmission(LocalState own, Sender from) {
        return toldAt.index() > own.committed()
                && told.dataOf(from.node()) == from.incarnation().drawn();
    }

    private static boolean wasMet(LocalState own, Sender from) {
        Incarnation met = own.met().get(from.node());
        return met != null && from.incarnation().continues(met);
    }
}
