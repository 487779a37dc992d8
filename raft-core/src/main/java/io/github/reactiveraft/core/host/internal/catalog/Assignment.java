package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Where the replicas of a group are, and where they are going.
 *
 * @param voters the members that the group's leader reported last
 * @param target the members that it is to have
 * @param holders the hosts that must keep a replica: the voters, and those of every target since that report
 * @param settledAt the leader's commitIndex at that report
 */
public record Assignment(
        SortedSet<NodeId> voters, SortedSet<NodeId> target, SortedSet<NodeId> holders, long settledAt) {
    static final Assignment NONE = settled(Collections.emptySortedSet(), 0);

    static Assignment settled(SortedSet<NodeId> voters, long index) {
        return new Assignment(voters, voters, voters, index);
    }

    Assignment towards(SortedSet<NodeId> next) {
        SortedSet<NodeId> all = new TreeSet<>(holders);
        all.addAll(next);
        return new Assignment(voters, next, Collections.unmodifiableSortedSet(all), settledAt);
    }

    public boolean isMoving() {
        return !target.equals(voters) || !holders.equals(voters);
    }
}
