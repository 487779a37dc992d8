package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The membership with which a cluster begins after a restore or a forced recovery. */
public final class RestoredMembership {

    private RestoredMembership() {}

    /**
     * Makes one node the only voter. The other members are learners without a directory, and a change that gives the
     * wanted voters their votes is under way. So the leader admits and promotes them when they start empty.
     *
     * @param data the id of this node's directory
     * @throws IllegalArgumentException if the node is not one of the wanted voters, or an address is invalid
     */
    public static Membership of(NodeId self, long data, Members wanted) {
        if (!wanted.voters().contains(self)) {
            throw new IllegalArgumentException("The new cluster begins on " + self + ", which is not among the voters "
                    + wanted.voters() + ": name it too");
        }
        SortedSet<NodeId> names = new TreeSet<>(wanted.voters());
        names.addAll(wanted.learners());
        SortedMap<NodeId, Member> members = new TreeMap<>();
        for (NodeId node : names) {
            String address = wanted.addresses().getOrDefault(node, "");
            members.put(
                    node,
                    new Member(
                            address,
                            node.equals(self) ? data : 0,
                            wanted.preferred().contains(node)));
        }
        Membership alone = new Membership(new TreeSet<>(List.of(self)), members);
        return wanted.voters().size() == 1 ? alone : alone.towards(new Membership(wanted.voters(), members));
    }
}
