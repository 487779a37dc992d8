package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Who belongs to the cluster. It is changed by entries of the log, each with a whole membership.
 *
 * @param voters the voting members, at least one
 * @param outgoing the voters before the change that is under way: until it is over, every decision takes a majority of
 *     both sets (thesis §4.3). Empty if no voters are being changed
 * @param members all members. Those that are in neither set are learners: they get the log, but do not vote
 * @param target what the change under way leads to: a membership without outgoing voters and without a target. Null if
 *     none is under way
 */
public record Membership(
        SortedSet<NodeId> voters,
        SortedSet<NodeId> outgoing,
        SortedMap<NodeId, Member> members,
        @Nullable Membership target) {

    /** The most members, learners included. */
    public static final int MAX_MEMBERS = 255;

    /** What a node knows that was started to join a cluster, and has not heard from it yet. */
    public static final Membership NONE = new Membership(
            Collections.emptySortedSet(), Collections.emptySortedSet(), Collections.emptySortedMap(), null);

    /**
     * Copies the sets.
     *
     * @throws IllegalArgumentException if nobody votes, a voter is no member, there are too many members, or the target
     *     is itself on the way to another one
     */
    public Membership {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        outgoing = Collections.unmodifiableSortedSet(new TreeSet<>(outgoing));
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        if (voters.isEmpty() && !members.isEmpty()) {
            throw new IllegalArgumentException("A membership takes at least one voter");
        }
        if (!members.keySet().containsAll(voters) || !members.keySet().containsAll(outgoing)) {
            throw new IllegalArgumentException(
                    "Voters " + voters + " and " + outgoing + " are not all among the members " + members.keySet());
        }
        if (members.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException(
                    "A membership takes up to " + MAX_MEMBERS + " members, but has " + members.size());
        }
        if (target != null && (target.isJoint() || target.target != null)) {
            throw new IllegalArgumentException("The target " + target + " is itself being changed");
        }
    }

    /**
     * Voters of which only the names are known, as when a cluster is bootstrapped.
     *
     * @throws IllegalArgumentException if there are none
     */
    public Membership(SortedSet<NodeId> voters) {
        this(voters, Collections.emptySortedSet(), unknown(voters), null);
    }

    /** A membership that is not being changed. */
    public Membership(SortedSet<NodeId> voters, SortedMap<NodeId, Member> members) {
        this(voters, Collections.emptySortedSet(), members, null);
    }

    private static SortedMap<NodeId, Member> unknown(SortedSet<NodeId> names) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException("A membership takes at least one voter");
        }
        SortedMap<NodeId, Member> members = new TreeMap<>();
        names.forEach(name -> members.put(name, Member.UNKNOWN));
        return members;
    }

    /** Whether this node votes, now or until the change under way is over. */
    public boolean hasVoter(NodeId node) {
        return voters.contains(node) || outgoing.contains(node);
    }

    public boolean hasMember(NodeId node) {
        return members.containsKey(node);
    }

    /** The number of a member's data; 0 if it is no member, or if the first data that are met count. */
    public long dataOf(NodeId node) {
        Member member = members.get(node);
        return member == null ? 0 : member.data();
    }

    /** Whether a member shall lead, if it can. */
    public boolean isPreferred(NodeId node) {
        Member member = members.get(node);
        return member != null && member.isPreferred();
    }

    /** Whether decisions take a majority of two sets of voters. */
    public boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /** Whether this is what a new cluster has: voters of which only the names are known. */
    public boolean isPlain() {
        return target == null
                && !isJoint()
                && members.size() == voters.size()
                && members.values().stream().allMatch(Member.UNKNOWN::equals);
    }

    /** What the change under way leads to; this membership if there is none. */
    public Membership end() {
        return target == null ? this : target;
    }

    /** The same membership on the way to another one, or to none. */
    public Membership towards(@Nullable Membership newTarget) {
        return new Membership(voters, outgoing, members, newTarget);
    }

    /** For people. */
    @Override
    public String toString() {
        SortedSet<NodeId> learners = new TreeSet<>(members.keySet());
        learners.removeAll(voters);
        learners.removeAll(outgoing);
        SortedSet<NodeId> preferred = new TreeSet<>(voters);
        preferred.removeIf(voter -> !isPreferred(voter));
        String text = isJoint() ? outgoing + " and " + voters : voters.toString();
        return text
                + (preferred.isEmpty() ? "" : " led by " + preferred)
                + (learners.isEmpty() ? "" : ", learners " + learners)
                + (target == null ? "" : " towards " + target);
    }
}
