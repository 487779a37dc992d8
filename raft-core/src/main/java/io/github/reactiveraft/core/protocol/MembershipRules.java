package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which changes of the membership a leader may append (thesis §4). Voters change in two steps: first a majority of the
 * old and one of the new voters decide together, then the new ones alone. Whatever others plan, a step that could lead
 * to two separate majorities never gets into the log.
 */
final class MembershipRules {

    private final NodeState state;
    private final PeerIdentities identities;

    MembershipRules(NodeState state, PeerIdentities identities) {
        this.state = state;
        this.identities = identities;
    }

    void onMembershipProposed(MembershipProposed event) {
        Membership now = state.membership();
        Membership next = event.next();
        boolean hasId = state.binding().hasId();
        if (state.isCurrent(event.epoch())
                && state.role() == Role.LEADER
                && !state.transfer().isUnderWay()
                && !next.equals(now)
                && isInTurn(now, next)
                && isStep(now, next)
                && (keepsData(now, next) || (hasId && isReplacement(now, next)))) {
            append(Proposal.membership(hasId || now.isJoint() || !next.isJoint() ? next : withKnownData(next)));
        }
    }

    /**
     * Appends the entry that gives a running cluster its id, if there is one. It waits for its turn like any change.
     */
    void onSwitchProposed(@Nullable Proposal entry) {
        if (entry != null && !state.transfer().isUnderWay() && isInTurn(state.membership(), state.membership())) {
            append(entry);
        }
    }

    private void append(Proposal change) {
        long index = state.log().lastIndex() + 1;
        state.replaceLog(0, EntryBatch.encode(index, state.term(), state.lastTimestamp(), List.of(change)));
    }

    /**
     * One voter loses its directory, or gets one while it has none. The majority keeps its size. The first step only
     * takes majorities away; once it is committed, the other voters have a majority for everything before it. So the
     * new directory needs to know nothing, and any majority with it meets any without it.
     */
    private boolean isReplacement(Membership now, Membership next) {
        ClusterIdentity cluster = state.binding().bound();
        for (NodeId node : now.members().keySet()) {
            long before = now.dataOf(node);
            long after = next.dataOf(node);
            if (before != after) {
                Handshake told = state.binding().handshakes().of(node, after);
                boolean isSafe = after == 0
                        ? !node.equals(state.self())
                        : before == 0 && told != null && cluster != null && told.fits(cluster);
                return isSafe
                        && next.equals(MembershipSteps.withMember(now, node, member -> member.withData(after)))
                        && new Quorum(next).isReached(voter -> next.dataOf(voter) != 0);
            }
        }
        return false;
    }

    /**
     * In a cluster without an id, names the directories of the initial members too, before there are voters that have
     * not met them: these would take the vote of an initial member that has lost its data.
     */
    private Membership withKnownData(Membership next) {
        SortedMap<NodeId, Member> members = new TreeMap<>(next.members());
        members.replaceAll((node, member) -> member.data() != 0 ? member : member.withData(identities.data(node)));
        return new Membership(next.voters(), next.outgoing(), members, next.target());
    }

    /**
     * A leader first commits an entry of its own term: until then, an earlier leader's change may still come back. Then
     * one change is committed before the next one is appended. Only the way back from a joint membership may be taken
     * at any time, for the case that the new voters have failed: it needs the old ones, and these have a say in all
     * memberships that any log can have.
     */
    private boolean isInTurn(Membership now, Membership next) {
        long committed = state.commitment().commitIndex();
        boolean isWayBack = now.isJoint() && !next.isJoint() && next.voters().equals(now.outgoing());
        return state.log().termAt(committed) == state.term()
                && (state.memberships().index() <= committed || isWayBack);
    }

    private boolean isStep(Membership now, Membership next) {
        if (now.isJoint()) {
            return next.isJoint()
                    ? next.voters().equals(now.voters()) && next.outgoing().equals(now.outgoing())
                    : next.voters().equals(now.voters()) || next.voters().equals(now.outgoing());
        }
        return next.isJoint()
                ? next.outgoing().equals(now.voters())
                        && next.members().equals(now.members())
                        && next.voters().stream().allMatch(this::isKnown)
                : next.voters().equals(now.voters());
    }

    /** Answers of a newcomer count only if this node cannot forget which data it has. */
    private boolean isKnown(NodeId voter) {
        long data = state.membership().dataOf(voter);
        long known = identities.data(voter);
        if (state.membership().hasVoter(voter)) {
            return true;
        }
        return state.binding().hasId()
                ? data != 0
                : (known != 0 && (data == 0 || data == known))
                        || (data != 0 && state.commitment().matchIndex(voter) > 0);
    }

    /** A voter keeps its data, because others count on what it has promised. They may be written down, if known. */
    private boolean keepsData(Membership now, Membership next) {
        return next.members().entrySet().stream()
                .filter(member -> now.hasVoter(member.getKey()))
                .allMatch(member -> {
                    long before = now.dataOf(member.getKey());
                    long after = member.getValue().data();
                    return after == before
                            || (before == 0 && !state.binding().hasId() && after == identities.data(member.getKey()));
                });
    }
}
