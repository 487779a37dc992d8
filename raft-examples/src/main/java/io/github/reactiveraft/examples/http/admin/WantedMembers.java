package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.examples.http.RefusedRequest;
import io.github.reactiveraft.examples.http.RequestQuery;
import io.github.reactiveraft.examples.members.Address;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The members that somebody wants, written {@code n1,n2,n4=host:port}. Only members that are new or have moved need an
 * address.
 *
 * @param voters all members that vote, with the addresses given
 * @param learners all members that do not vote, likewise
 */
record WantedMembers(SortedMap<NodeId, Optional<Address>> voters, SortedMap<NodeId, Optional<Address>> learners) {

    private static final String VOTERS = "set";
    private static final String LEARNERS = "learners";

    /** Parses {@code set} and {@code learners} of a query, or refuses it. */
    static WantedMembers of(RequestQuery query) {
        Map<String, String> texts = query.only(VOTERS, LEARNERS);
        SortedMap<NodeId, Optional<Address>> voters = parsed(texts.getOrDefault(VOTERS, ""));
        if (voters.isEmpty()) {
            throw RequestQuery.refused("Missing '" + VOTERS + "': name all members that are to vote, as in ?" + VOTERS
                    + "=n1,n2,n4=host:port");
        }
        SortedMap<NodeId, Optional<Address>> learners = parsed(texts.getOrDefault(LEARNERS, ""));
        for (NodeId learner : learners.keySet()) {
            if (voters.containsKey(learner)) {
                throw RequestQuery.refused(learner + " cannot vote and be a learner: name it once");
            }
        }
        return new WantedMembers(voters, learners);
    }

    private static SortedMap<NodeId, Optional<Address>> parsed(String text) {
        SortedMap<NodeId, Optional<Address>> members = new TreeMap<>();
        if (text.isEmpty()) {
            return members;
        }
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            NodeId name = name(equals < 0 ? part : part.substring(0, equals));
            Optional<Address> address =
                    equals < 0 ? Optional.empty() : Optional.of(address(part.substring(equals + 1)));
            if (members.put(name, address) != null) {
                throw RequestQuery.refused(name + " is named twice: name it once");
            }
        }
        return members;
    }

    private static NodeId name(String text) {
        try {
            return NodeId.of(text);
        } catch (IllegalArgumentException impossible) {
            throw RequestQuery.refused("No member can be called '" + text + "': write names and commas only, with"
                    + " addresses for new members, as in n1,n2,n4=host:port");
        }
    }

    private static Address address(String text) {
        try {
            Address address = Address.parse(text);
            if (address.port() > 0) {
                return address;
            }
        } catch (IllegalArgumentException malformed) {
            throw RequestQuery.refused(String.valueOf(malformed.getMessage()));
        }
        throw RequestQuery.refused("'" + text + "' has no port that others can reach: write the one it listens on");
    }

    /**
     * These members in place of the present ones. Those that stay keep the address that they have.
     *
     * @throws RefusedRequest if a new one has no address, or if none of the present voters stays: then somebody has
     *     probably named only the new ones
     */
    Members inPlaceOf(Members now) {
        if (Collections.disjoint(now.voters(), voters.keySet())) {
            throw RequestQuery.refused("None of the present voters, " + now.voters()
                    + ", would stay: name all members, not only the new ones");
        }
        SortedMap<NodeId, Optional<Address>> all = new TreeMap<>(voters);
        all.putAll(learners);
        SortedMap<NodeId, String> addresses = new TreeMap<>(now.addresses());
        addresses.keySet().retainAll(all.keySet());
        all.forEach((node, address) -> {
            if (address.isPresent()) {
                addresses.put(node, address.get().toString());
            } else if (!now.voters().contains(node) && !now.learners().contains(node)) {
                throw RequestQuery.refused(node + " is no member yet: write its address, as in " + node + "=host:port");
            }
        });
        SortedSet<NodeId> preferred = new TreeSet<>(now.preferred());
        preferred.retainAll(voters.keySet());
        return new Members(
                new TreeSet<>(voters.keySet()), new TreeSet<>(learners.keySet()), preferred, addresses, now.version());
    }
}
