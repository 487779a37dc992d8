package io.github.reactiveraft.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The members of a cluster, as they are or as they shall be; see {@link RaftAdmin#changeMembers}. Immutable.
 *
 * <pre>{@code
 * node.members(Members.of("n1", "n2", "n4").at("n4", "host-4:7000"))
 * node.members().flatMapMany(now -> node.members(now.without("n3")))
 * }</pre>
 *
 * @param voters the voting members, one or more
 * @param learners members that get everything, but do not vote: for reads and watches elsewhere
 * @param preferred voters that shall lead. Another leader hands over to one of them when it has the whole log. Empty if
 *     it does not matter who leads
 * @param addresses where members can be reached, as the transport writes it. A member without one is reached as the
 *     settings of the others say
 * @param version of the members that these were read from: they replace only those, so that no other change gets lost.
 *     0 to replace any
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
     * @throws IllegalArgumentException if there is no voter, or a name is given twice or only for an address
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

    /** Members of which any voter may lead. */
    public Members(
            SortedSet<NodeId> voters, SortedSet<NodeId> learners, SortedMap<NodeId, String> addresses, long version) {
        this(voters, learners, Collections.emptySortedSet(), addresses, version);
    }

    /** These voters, whatever the members are now. */
    public static Members of(String... voters) {
        SortedSet<NodeId> names = new TreeSet<>();
        for (String voter : voters) {
            names.add(NodeId.of(voter));
        }
        return new Members(names, Collections.emptySortedSet(), Collections.emptySortedMap(), 0);
    }

    /** Also this voter; it may have been a learner. */
    public Members with(String voter) {
        return changed(NodeId.of(voter), true, false);
    }

    /** Also this learner; it may have been a voter. */
    public Members withLearner(String learner) {
        return changed(NodeId.of(learner), false, true);
    }

    /** All but this member. */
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

    /** The same members, one of them at another address. */
    public Members at(String member, String address) {
        SortedMap<NodeId, String> newAddresses = new TreeMap<>(addresses);
        newAddresses.put(NodeId.of(member), address);
        return new Members(voters, learners, preferred, newAddresses, version);
    }

    /** The same members, led by one of these if one is up to date; by any if none is named. */
    public Members ledBy(String... leaders) {
        SortedSet<NodeId> newPreferred = new TreeSet<>();
        for (String leader : leaders) {
            newPreferred.add(NodeId.of(leader));
        }
        return new Members(voters, learners, newPreferred, addresses, version);
    }

    /** Whether these are the same voters and learners. */
    public boolean hasSameNames(Members other) {
        return voters.equals(other.voters) && learners.equals(other.learners);
    }

    /** For people. */
    @Override
    public String toString() {
        return voters
                + (preferred.isEmpty() ? "" : " led by " + preferred)
                + (learners.isEmpty() ? "" : ", learners " + learners);
    }
}
