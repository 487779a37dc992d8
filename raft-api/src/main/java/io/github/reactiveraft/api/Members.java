package io.github.reactiveraft.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The current or desired members of a cluster; see {@link RaftAdmin#changeMembers}. Immutable.
 *
 * <pre>{@code
 * node.admin().changeMembers(Members.of("n1", "n2", "n4").at("n4", "host-4:7000"))
 * node.admin().members().flatMapMany(now -> node.admin().changeMembers(now.without("n3")))
 * }</pre>
 *
 * @param voters the voting members, one or more
 * @param learners members that receive the log and serve reads and watches, but do not vote
 * @param preferred the voters that are preferred as the leader. Any other leader transfers its leadership to one of
 *     them once that one has the whole log. Empty if it does not matter who leads
 * @param addresses the addresses of members, in the transport's format. For a member without one, the others use the
 *     address in their own settings
 * @param version the version of the membership that this value was read from. A change is rejected if the membership
 *     has changed since, so that it cannot undo a concurrent change. 0 turns this check off
 */
public record Members(
        SortedSet<NodeId> voters,
        SortedSet<NodeId> learners,
        SortedSet<NodeId> preferred,
        SortedMap<NodeId, String> addresses,
        long version) {

    /**
     * Copies the sets.
     *
     * @throws IllegalArgumentException if there is no voter, a node is both a voter and a learner, a preferred leader
     *     is not a voter, or an address belongs to a node that is not a member
     */
    public Members {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        preferred = Collections.unmodifiableSortedSet(new TreeSet<>(preferred));
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("A cluster takes at least one voter");
        }
        for (NodeId learner : learners) {
            if (voters.contains(learner)) {
                throw new IllegalArgumentException(learner + " cannot be a voter and a learner");
            }
        }
        if (!voters.containsAll(preferred)) {
            throw new IllegalArgumentException(
                    "Only voters can lead, but " + preferred + " are preferred of " + voters);
        }
        for (NodeId located : addresses.keySet()) {
            if (!voters.contains(located) && !learners.contains(located)) {
                throw new IllegalArgumentException(located + " has an address, but is no member");
            }
        }
    }

    /** Creates members without preferred leaders. */
    public Members(
            SortedSet<NodeId> voters, SortedSet<NodeId> learners, SortedMap<NodeId, String> addresses, long version) {
        this(voters, learners, Collections.emptySortedSet(), addresses, version);
    }

    /**
     * Returns members that consist of exactly these voters. Their {@link #version} is 0, so they can replace any
     * current membership.
     */
    public static Members of(String... voters) {
        SortedSet<NodeId> names = new TreeSet<>();
        for (String voter : voters) {
            names.add(NodeId.of(voter));
        }
        return new Members(names, Collections.emptySortedSet(), Collections.emptySortedMap(), 0);
    }

    /** Returns a copy with the given node as a voter. A learner is promoted. */
    public Members with(String voter) {
        return changed(NodeId.of(voter), true, false);
    }

    /** Returns a copy with the given node as a learner. A voter is demoted. */
    public Members withLearner(String learner) {
        return changed(NodeId.of(learner), false, true);
    }

    /** Returns a copy without the given member. */
    public Members without(String member) {
        return changed(NodeId.of(member), false, false);
    }

    private Members changed(NodeId node, boolean isVoter, boolean isLearner) {
        SortedSet<NodeId> newVoters = new TreeSet<>(voters);
        SortedSet<NodeId> newLearners = new TreeSet<>(learners);
        SortedMap<NodeId, String> newAddresses = new TreeMap<>(addresses);
        newVoters.remove(node);
        newLearners.remove(node);
        if (isVoter) {
            newVoters.add(node);
        } else if (isLearner) {
            newLearners.add(node);
        } else {
            newAddresses.remove(node);
        }
        SortedSet<NodeId> newPreferred = new TreeSet<>(preferred);
        newPreferred.retainAll(newVoters);
        return new Members(newVoters, newLearners, newPreferred, newAddresses, version);
    }

    /** Returns a copy in which the given member has the given address. */
    public Members at(String member, String address) {
        SortedMap<NodeId, String> newAddresses = new TreeMap<>(addresses);
        newAddresses.put(NodeId.of(member), address);
        return new Members(voters, learners, preferred, newAddresses, version);
    }

    /**
     * Returns a copy with these voters as the {@link #preferred} leaders: one of them leads if it is up to date. Pass
     * no names to let any voter lead.
     */
    public Members ledBy(String... leaders) {
        SortedSet<NodeId> newPreferred = new TreeSet<>();
        for (String leader : leaders) {
            newPreferred.add(NodeId.of(leader));
        }
        return new Members(voters, learners, newPreferred, addresses, version);
    }

    /**
     * Whether both have the same voters and the same learners, regardless of addresses, preferred leaders and version.
     */
    public boolean hasSameNames(Members other) {
        return voters.equals(other.voters) && learners.equals(other.learners);
    }

    /** Returns a human-readable list of the voters, preferred leaders and learners. */
    @Override
    public String toString() {
        return voters
                + (preferred.isEmpty() ? "" : " led by " + preferred)
                + (learners.isEmpty() ? "" : ", learners " + learners);
    }
}
