package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;

/** Decides which data directories a new membership may name. A vote belongs to a directory, and not to a name. */
final class DirectoryRules {

    private final NodeState state;
    private final LegacyIdentityRules legacy;

    DirectoryRules(NodeState state, LegacyIdentityRules legacy) {
        this.state = state;
        this.legacy = legacy;
    }

    boolean allows(Membership now, Membership next) {
        return keepsDirectories(now, next) || (state.binding().hasId() && isReplacement(now, next));
    }

    /** The membership to append for a step that is allowed. */
    Membership complete(Membership now, Membership next) {
        return state.binding().hasId() ? next : legacy.withKnownDirectories(now, next);
    }

    /** Whether this node cannot forget which directory a learner has, so that the learner may become a voter. */
    boolean isKnown(NodeId learner) {
        return state.binding().hasId() ? state.membership().dataOf(learner) != 0 : legacy.isKnown(learner);
    }

    /**
     * A voter keeps its directory, because others rely on what it has promised.
     *
     * <p>Otherwise: A commits 1/5 with B. An empty directory takes B's place, and votes for C, which lacks 1/5.
     */
    private boolean keepsDirectories(Membership now, Membership next) {
        return next.members().keySet().stream().filter(now::hasVoter).allMatch(voter -> {
            long before = now.dataOf(voter);
            long after = next.dataOf(voter);
            return after == before || (before == 0 && legacy.mayName(voter, after));
        });
    }

    /**
     * One voter loses its directory, or gets one while it has none. The majority keeps its size. The first step only
     * takes majorities away; once it is committed, the other voters have a majority for everything before it. So the
     * new directory needs to know nothing, and any majority with it meets any without it.
     *
     * <p>In a single step: A names B's new directory, and commits with it. C has not got that entry, and is elected by
     * B's old directory, which still runs. The two majorities have no disk in common.
     */
    private boolean isReplacement(Membership now, Membership next) {
        for (NodeId node : now.members().keySet()) {
            long before = now.dataOf(node);
            long after = next.dataOf(node);
            if (before != after) {
                boolean takesFromPeer = after == 0 && !node.equals(state.self());
                boolean fillsVacancy = before == 0 && canJoin(node, after);
                boolean keepsMajority = new Quorum(next).isReached(voter -> next.dataOf(voter) != 0);
                return (takesFromPeer || fillsVacancy)
                        && keepsMajority
                        && next.equals(MembershipSteps.withMember(now, node, member -> member.withData(after)));
            }
        }
        return false;
    }

    /**
     * The new directory must be empty, or belong to this cluster.
     *
     * <p>Otherwise: B has bootstrapped a cluster alone, and A names its directory. B's entries have the same terms and
     * indexes as A's, but other commands.
     */
    private boolean canJoin(NodeId node, long directory) {
        ClusterIdentity cluster = state.binding().bound();
        Handshake told = state.binding().handshakes().of(node, directory);
        return told != null && cluster != null && told.fits(cluster);
    }
}
