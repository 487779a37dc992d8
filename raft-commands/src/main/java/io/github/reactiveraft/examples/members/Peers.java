package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.config.internal.ValueParser;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The addresses of all members of a cluster, written {@code n1=127.0.0.1:7001,n2=127.0.0.1:7002}.
 *
 * @param addresses at least one; no two members share an address
 */
public record Peers(SortedMap<NodeId, Address> addresses) {

    /** Copies the addresses and checks them. */
    public Peers {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("A cluster needs at least one member");
        }
        long distinctCount = addresses.values().stream().distinct().count();
        if (distinctCount < addresses.size()) {
            throw new IllegalArgumentException("Two members share an address: " + addresses);
        }
    }

    /**
     * Parses such a text.
     *
     * @throws IllegalArgumentException with the correct form
     */
    public static Peers parse(String text) {
        SortedMap<NodeId, Address> addresses = new TreeMap<>();
        ValueParser.members(text).forEach((id, address) -> addresses.put(id, Address.parse(address)));
        return new Peers(addresses);
    }

    /** The names of all members, in order. */
    public String[] names() {
        return addresses.keySet().stream().map(NodeId::value).toArray(String[]::new);
    }
}
