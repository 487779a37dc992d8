package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which changes of the membership a leader may append (thesis §4). Voters change in two steps: first a majority of the
 * old and one of the new voters decide together, then the new ones alone. Whatever others plan, a step that could lead
 * to two separate majorities never gets into the log.
 */
final class MembershipRules {

    private final NodeState state;
    private final DirectoryRules directories;

    MembershipRules(NodeState state, DirectoryRules directories) {
        this.state = state;
        this.directories = directories;
    }

    void onMembershipProposed(MembershipProposed event) {
        Membership now = state.membership();
        Membership next = event.next();
        boolean isLeading = state.isCurrent(event.epoch()) && state.role() == Role.LEADER;
        if (!isLeading || state.transfer().isUnderWay() || next.equals(now)) {
            return;
        }
        if (isInTurn(now, next) && isStep(now, next) && directories.allows(now, next)) {
            append(Proposal.membership(directories.complete(now, next)));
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
     * A leader first commits an entry of its own term: until then, an earlier leader's change may still come back. Then
     * one change is committed before the next one is appended. Only the way back from a joint membership need not wait
     * for that, because the new voters may have failed. It needs a majority of the old voters, as do the joint
     * membership and the one before it. The thesis has no such step; {@code docs/internals/membership.md} proves it.
     *
     * <p>Without the first rule: a joint membership of A, B, C and D, E, F is committed. D appends the step to D, E, F,
     * which nobody else gets. B is elected, takes the way back at once, and commits it with C. E has no entry of B's
     * term, so it elects D, and both halves go on.
     *
     * <p>Without the second: A appends the joint membership and at once the step to D, E, F, and commits with D and E.
     * B and C have neither entry, and elect a leader that lacks what A has committed.
     */
    private boolean isInTurn(Membership now, Membership next) {
        long committed = state.commitment().commitIndex();
        boolean isWayBack = now.isJoint() && !next.isJoint() && next.voters().equals(now.outgoing());
        boolean hasCommittedInOwnTerm = state.log().termAt(committed) == state.term();
        boolean isLastChangeCommitted = state.memberships().index() <= committed;
        return hasCommittedInOwnTerm && (isLastChangeCommitted || isWayBack);
    }

    /**
     * Voters change only through a joint membership, which ends with either its new or its old voters.
     *
     * <p>Otherwise: A changes the voters from A, B, C to A, D, E in one entry, and commits with D. B and C have not got
     * that entry, so they are a majority too, and commit other entries at the same indexes.
     */
    private boolean isStep(Membership now, Membership next) {
        boolean keepsVoters = next.voters().equals(now.voters());
        if (!now.isJoint()) {
            return next.isJoint() ? beginsJoint(now, next) : keepsVoters;
        }
        if (next.isJoint()) {
            return keepsVoters && next.outgoing().equals(now.outgoing());
        }
        boolean returnsToOldVoters = next.voters().equals(now.outgoing());
        return keepsVoters || returnsToOldVoters;
    }

    /**
     * Only a learner whose directory is known becomes a voter, and the same entry changes no member.
     *
     * <p>Otherwise: A makes D a voter, and commits 1/5 with D's copy. D restarts with an empty directory, which nobody
     * can tell from the first one, and votes for C, which lacks 1/5.
     */
    private boolean beginsJoint(Membership now, Membership next) {
        return next.outgoing().equals(now.voters())
                && next.members().equals(now.members())
                && next.voters().stream().allMatch(voter -> now.hasVoter(voter) || directories.isKnown(voter));
    }
}
