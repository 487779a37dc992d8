package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import java.util.Arrays;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides what a majority of the voters is; while voters are being changed, a majority of both sets (thesis §4.3).
 * Elections, commit, reads and check-quorum all use this class, so that they always count the same members. Immutable.
 *
 * <p>Any two majorities must share a voter. If half were enough, A and B could elect one leader, and C and D another.
 * If the new voters were enough while A, B, C change to A, D, E, then A and D could elect and commit. So could B and C,
 * which have not heard of the change.
 */
public record Quorum(Membership membership) {

    /** Whether more than half of the voters agree. */
    public boolean isReached(Predicate<NodeId> agrees) {
        return isReached(membership.voters(), agrees)
                && (!membership.isJoint() || isReached(membership.outgoing(), agrees));
    }

    public boolean isReached(SortedSet<NodeId> nodes) {
        return isReached(node -> nodes.contains(node));
    }

    private static boolean isReached(SortedSet<NodeId> voters, Predicate<NodeId> agrees) {
        return voters.stream().filter(agrees).count() > voters.size() / 2;
    }

    public long agreedIndex(ToLongFunction<NodeId> reached) {
        long agreed = agreedIndex(membership.voters(), reached);
        return membership.isJoint() ? Math.min(agreed, agreedIndex(membership.outgoing(), reached)) : agreed;
    }

    private static long agreedIndex(SortedSet<NodeId> voters, ToLongFunction<NodeId> reached) {
        long[] ascending = new long[voters.size()];
        int count = 0;
        for (NodeId voter : voters) {
            ascending[count++] = reached.applyAsLong(voter);
        }
        Arrays.sort(ascending);
        int majority = ascending.length / 2 + 1;
        return ascending[ascending.length - majority];
    }
}
