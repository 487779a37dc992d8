package io.github.reactiveraft.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of a rolling upgrade of the state machine; see {@link StateMachine#commandVersion}.
 *
 * @param inForce the newest version whose commands are accepted; it never decreases
 * @param understood the newest version that each member understands; 0 if it does not answer
 */
public record CommandVersions(int inForce, SortedMap<NodeId, Integer> understood) {

    /** Copies the map. */
    public CommandVersions {
        understood = Collections.unmodifiableSortedMap(new TreeMap<>(understood));
    }

    /**
     * Reads the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if it is not such a text
     */
    public static CommandVersions parse(String text) {
        String[] words = text.split(" ", -1);
        SortedMap<NodeId, Integer> understood = new TreeMap<>();
        for (int i = 1; i < words.length; i++) {
            int equals = words[i].indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException("Not a member with its version: '" + words[i] + "'");
            }
            understood.put(NodeId.of(words[i].substring(0, equals)), Integer.parseInt(words[i].substring(equals + 1)));
        }
        return new CommandVersions(Integer.parseInt(words[0]), understood);
    }

    /** Returns the version in force and that of each member, in the wire format, such as {@code 1 n1=2 n2=1 n3=0}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(inForce);
        understood.forEach(
                (node, version) -> text.append(' ').append(node).append('=').append(version));
        return text.toString();
    }
}
