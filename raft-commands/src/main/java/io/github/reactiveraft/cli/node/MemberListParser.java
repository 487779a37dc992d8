package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.config.internal.ValueParser;
import io.github.reactiveraft.examples.members.Address;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the voters of a new cluster, written {@code n1=10.0.0.1:7001,n2}. */
public final class MemberListParser {

    private MemberListParser() {}

    /**
     * Parses the parts between the commas.
     *
     * @throws IllegalArgumentException if a name or an address is invalid, or is given twice
     */
    public static Members parse(String... parts) {
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (String part : ValueParser.items(List.of(parts))) {
            String[] nameAndAddress = part.split("=", 2);
            NodeId node = NodeId.of(nameAndAddress[0]);
            if (!voters.add(node)) {
                throw new IllegalArgumentException("--members names " + node + " twice");
            }
            if (nameAndAddress.length == 2) {
                Address address = Address.parse(nameAndAddress[1]);
                if (address.port() == 0 || addresses.containsValue(address.toString())) {
                    throw new IllegalArgumentException(
                            node + " needs an address of its own, with a port other than 0, but has " + address);
                }
                addresses.put(node, address.toString());
            }
        }
        return new Members(voters, new TreeSet<>(), addresses, 0);
    }
}
