package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.core.protocol.Effect.EnterRole;
import java.util.List;

/**
 * The changes of role (figure 4, with the pre-candidate of thesis §9.6). The epoch changes as soon as the role is
 * decided. But the role is entered and announced only when its term and vote are on disk. Stepping down waits for
 * nothing.
 */
final class RoleTransitions {

    private final NodeState state;
    private final ClusterIdRules bindings;

    RoleTransitions(NodeState state, ClusterIdRules bindings) {
        this.bindings = bindings;
        this.state = state;
    }

    /**
     * Steps down within the term, unless this node is a follower already. The known leader and the vote stay.
     *
     * <p>If it forgot its vote: B elects A in term 3, times out, and becomes a pre-candidate. A's heartbeat makes it a
     * follower again. B votes for C, and term 3 has two leaders.
     */
    void becomeFollower() {
        if (state.role() != Role.FOLLOWER) {
            state.roleState().change(Role.FOLLOWER, true);
            // This must be the first effect: the old role's streams must end before the log changes.
            state.stepEffects()
                    .addBeforeWrite(
                            new EnterRole(Role.FOLLOWER, state.roleState().epoch()));
        }
    }

    /** Enters a later term as a follower that has not voted (§5.1). */
    void becomeFollower(long term) {
        state.startTerm(term, null);
        becomeFollower();
    }

    /** Asks the voters whether an election could be won, without raising the term. */
    void becomePreCandidate() {
        state.knownLeader().forget();
        state.roleState().change(Role.PRE_CANDIDATE, false);
        enterIfDurable();
    }

    /**
     * Starts a term with a vote for itself. No vote request leaves before both are on disk (§5.2).
     *
     * <p>If it did not wait for the disk: A wins term 2 with B's vote, and crashes before its own vote is written.
     * After the restart it votes for C, which becomes a second leader of term 2.
     */
    void becomeCandidate() {
        state.startTerm(Math.addExact(state.term(), 1), state.self());
        state.roleState().change(Role.CANDIDATE, false);
    }

    /**
     * Appends an entry of its own term first: committing it shows which earlier entries are committed (§8).
     *
     * <p>Otherwise: A commits 1/5 and fails. The new leader B must not commit 1/5 by counting its copies, so it cannot
     * apply the entry until a client sends another command.
     */
    void becomeLeader() {
        Invariants.check(
                state.roleState().isEntered() && state.isTermDurable(),
                "An election was won before its term was on disk",
                state.hardState());
        Invariants.check(state.knownLeader().leaderOfTerm() == null, "A second leader in a term", state.term());
        state.commitment().startCounting();
        state.rounds().startLeading();
        state.knownLeader().follow(state.self());
        state.roleState().change(Role.LEADER, true);
        state.replaceLog(
                0,
                EntryBatch.encode(
                        state.log().lastIndex() + 1,
                        state.term(),
                        state.lastTimestamp(),
                        List.of(bindings.firstEntry())));
        state.stepEffects().add(new EnterRole(Role.LEADER, state.roleState().epoch()));
    }

    /** Enters the decided role once its term and vote are on disk. */
    void enterIfDurable() {
        if (!state.roleState().isEntered() && state.isTermDurable()) {
            state.roleState().markEntered();
            state.stepEffects()
                    .add(new EnterRole(state.role(), state.roleState().epoch()));
        }
    }
}
