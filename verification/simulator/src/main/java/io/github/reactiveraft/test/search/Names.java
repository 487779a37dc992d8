package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The three members. They differ in nothing but their names, so a renamed cluster behaves like the original. */
final class Names {

    static final NodeId A = NodeId.of("A");
    static final NodeId B = NodeId.of("B");
    static final NodeId C = NodeId.of("C");
    static final List<NodeId> ALL = List.of(A, B, C);

    /** The core compares incarnations only under one name, so all members can have the same one. */
    static final Incarnation INCARNATION = Incarnation.of(1);

    private Names() {}

    static int indexOf(NodeId node) {
        return node.value().charAt(0) - 'A';
    }

    static List<NodeId> peersOf(NodeId self) {
        return ALL.stream().filter(node -> !node.equals(self)).toList();
    }

    static Sender sender(NodeId node) {
        return new Sender(node, INCARNATION);
    }

    /** A membership with these voters, in which the other members are learners. */
    static Membership voters(NodeId... voters) {
        SortedMap<NodeId, Member> members = new TreeMap<>();
        ALL.forEach(node -> members.put(node, new Member("", INCARNATION.drawn())));
        return new Membership(new TreeSet<>(List.of(voters)), members);
    }

    static Membership joint(Membership from, Membership to) {
        return new Membership(to.voters(), from.voters(), to.members(), to);
    }
}
