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
 * @param target the membership that the change in progress will end with, which has no outgoing voters and no target
 *     itself. Null if no change is in progress
 */
public record Membership(
        SortedSet<NodeId> voters,
        SortedSet<NodeId> outgoing,
        SortedMap<NodeId, Member> members,
        @Nullable Membership target) {

    /** The maximum number of members, learners included. */
    public static final int MAX_MEMBERS = 255;

    /** The empty membership of a node that was started to join a cluster, and has not heard from it yet. */
    public static final Membership NONE = new Membership(
            Collections.emptySortedSet(), Collections.emptySortedSet(), Collections.emptySortedMap(), null);

    /**
     * Copies the sets.
     *
     * @throws IllegalArgumentException if there are members but no voters, a voter is not a member, there are too many
     *     members, or the target has outgoing voters or a target itself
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
     * Creates a membership of voters of which only the names are known, as when a cluster is bootstrapped.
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

    /** Whether the given node is among the {@link #voters} or the {@link #outgoing} voters. */
    public boolean hasVoter(NodeId node) {
        return voters.contains(node) || outgoing.contains(node);
    }

    /** Whether the given node is a member, either as a voter or as a learner. */
    public boolean hasMember(NodeId node) {
        return members.containsKey(node);
    }

    /**
     * Returns the id of the data that a member must have, which tells it from a node of the same name with a wiped
     * disk; see {@link Member#data}. It is 0 if the node is not a member, or if no id is recorded for it yet.
     */
    public long dataOf(NodeId node) {
        Member member = members.get(node);
        return member == null ? 0 : member.data();
    }

    /** Whether the given node is a preferred leader. */
    public boolean isPreferred(NodeId node) {
        Member member = members.get(node);
        return member != null && member.isPreferred();
    }

    /**
     * Whether the cluster is in joint consensus, where decisions need a majority of both the old and the new voters.
     */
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

    /** Returns the {@link #target} of the change in progress, or this membership if there is no change. */
    public Membership end() {
        return target == null ? this : target;
    }

    /** Returns a copy with the given {@link #target}, or without a target if it is null. */
    public Membership towards(@Nullable Membership newTarget) {
        return new Membership(voters, outgoing, members, newTarget);
    }

    /** Returns a human-readable list of the voters, preferred leaders, learners and target. */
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
