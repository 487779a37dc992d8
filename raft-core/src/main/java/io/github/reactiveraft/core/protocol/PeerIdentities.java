package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.compat.FirstContactRules;
import org.jspecify.annotations.Nullable;

/**
 * Checks who sent a message. Any node of the same cluster may ask for a vote or lead, because this node's membership
 * may be behind. But only the directory that the membership names counts as a voter: one that has lost its disk, or
 * runs with an older copy of it, has forgotten votes and entries that others count on.
 */
final class PeerIdentities {

    private final NodeState state;
    private final LegacyIdentityRules legacy;

    PeerIdentities(NodeState state, LegacyIdentityRules legacy) {
        this.state = state;
        this.legacy = legacy;
    }

    /**
     * Why a candidate's request is refused, or null if it is not.
     *
     * @param claimed the sender according to the request itself
     */
    @Nullable
    Refused candidateRefusal(Sender from, NodeId claimed, long term, EntryId lastEntry) {
        Refused refused = refusal(from, claimed, term);
        return refused != null || isOfThisCluster(from) ? refused : legacy.candidateRefusal(from, term, lastEntry);
    }

    /** Why a leader's request is refused, or null if it is not. */
    @Nullable
    Refused leaderRefusal(Sender from, NodeId leader, long term) {
        Refused refused = refusal(from, leader, term);
        return refused != null || isOfThisCluster(from) ? refused : legacy.leaderRefusal(from, term);
    }

    private @Nullable Refused refusal(Sender from, NodeId claimed, long term) {
        Refused refused = refusal(from);
        if (refused != null) {
            return refused;
        }
        if (!claimed.equals(from.node())) {
            return new Refused(Reason.MALFORMED, from.node() + " sent a request in the name of " + claimed);
        }
        return term < 1 || term == Long.MAX_VALUE
                ? new Refused(Reason.MALFORMED, from.node() + " sent a request with the invalid term " + term)
                : null;
    }

    private @Nullable Refused refusal(Sender from) {
        if (from.node().equals(state.self())) {
            return new Refused(
                    Reason.SENDER,
                    "The sender calls itself " + from.node()
                            + " as this node does: give every node its own name and address");
        }
        Refused stranger = state.binding().refusal(from, state.membership());
        return stranger != null
                ? stranger
                : oldCopy(from, state.hardState().incarnations().get(from.node()));
    }

    /** A refusal if the sender does not have the directory of the member of its name, or an older copy; else null. */
    static @Nullable Refused wrongDirectory(
            Sender from, @Nullable Incarnation met, Membership membership, boolean hasId) {
        Refused oldCopy = oldCopy(from, met);
        if (oldCopy != null || !hasId) {
            return oldCopy != null ? oldCopy : FirstContactRules.otherDirectory(from, membership, met);
        }
        boolean isNamed = !membership.hasMember(from.node())
                || membership.dataOf(from.node()) == from.incarnation().drawn();
        return isNamed
                ? null
                : new Refused(
                        Reason.INCARNATION, from.node() + " does not have the directory that the membership names");
    }

    /**
     * A refusal if the sender has the directory that was met, but not what that had at its latest start; else null.
     *
     * <p>Without it: B's directory is copied. B starts again, and A commits 1/5 with it. The copy is put back, and B
     * elects C, though neither has 1/5.
     */
    static @Nullable Refused oldCopy(Sender from, @Nullable Incarnation met) {
        Incarnation now = from.incarnation();
        return met == null || met.drawn() != now.drawn() || now.continues(met)
                ? null
                : new Refused(
                        Reason.SUPERSEDED,
                        from.node() + " was known as incarnation " + met + " and now is " + now
                                + ", which does not go on from there: its data is an older copy of what it had, or was copied and"
                                + " the copy was started. It must not vote with what it has forgotten");
    }

    /**
     * For a sender that has passed {@link ClusterBindingState#refusal}: whether both are bound, or bootstrap together.
     */
    private boolean isOfThisCluster(Sender from) {
        ClusterBindingState binding = state.binding();
        if (binding.isBound()) {
            return true;
        }
        Handshake told = binding.handshakes().of(from);
        Membership members = state.membership();
        boolean senderMayBootstrap = told != null && !told.hasData() && told.allowedLevel() > 0;
        boolean selfMayBootstrap = binding.options().allowedLevel() > 0 && binding.isEmpty(state.lastKnownEntry());
        boolean mayBeMember = members.hasMember(from.node()) || members.equals(Membership.NONE);
        return senderMayBootstrap && selfMayBootstrap && mayBeMember;
    }

    /** A handshake has arrived. */
    void meet(Sender from) {
        if (refusal(from) == null && isOfThisCluster(from)) {
            learn(from);
        }
    }

    /** Records the sender's start, if it is new and the sender can be the member of its name. */
    void learn(Sender from) {
        if (!from.incarnation().equals(state.hardState().incarnations().get(from.node())) && isWorthRecording(from)) {
            HardState next = withStart(from);
            if (next != null) {
                state.record(next);
            }
        }
    }

    private @Nullable HardState withStart(Sender from) {
        return KnownIncarnations.with(
                state.hardState(), from, state.membership(), state.binding().hasId());
    }

    private boolean isWorthRecording(Sender from) {
        return state.binding().hasId() ? isNamed(from) : isOfThisCluster(from) || legacy.isWorthRecording(from);
    }

    private boolean isNamed(Sender from) {
        return state.membership().dataOf(from.node()) == from.incarnation().drawn();
    }

    /** Whether an answer is accepted; records its sender if so. */
    boolean recognise(Sender from) {
        boolean isAccepted = refusal(from) == null && isMemberOfItsName(from);
        if (isAccepted) {
            learn(from);
        }
        return isAccepted;
    }

    /**
     * Only one directory answers for a name.
     *
     * <p>Otherwise: B elects A in term 2, loses its disk, and starts again with an empty one. It has forgotten its
     * vote, and elects C in term 2 too.
     */
    private boolean isMemberOfItsName(Sender from) {
        return state.binding().hasId() ? isNamed(from) : isOfThisCluster(from) || legacy.accepts(from);
    }

    /**
     * Whether an accepted answer counts as a vote or a copy. Its sender's start must be on disk here, if there is room
     * for it.
     *
     * <p>Otherwise: A commits 1/5 with B, and crashes before it has recorded B's latest start. B is replaced by an
     * older copy without 1/5, and A accepts that copy as B.
     */
    boolean countsTowardsQuorum(Sender from) {
        return from.incarnation().equals(state.durableHardState().incarnations().get(from.node()))
                || (isNamed(from) && withStart(from) == null);
    }
}
