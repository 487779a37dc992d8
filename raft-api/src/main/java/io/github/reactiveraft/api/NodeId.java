package io.github.reactiveraft.api;

import java.util.Objects;

/**
 * The name of a cluster member. It stays the same when the member's network address changes.
 *
 * @param value 1 to 64 characters out of {@code A-Z a-z 0-9 _ . -}
 */
public record NodeId(String value) implements Comparable<NodeId> {

    private static final int MAX_LENGTH = 64;

    /**
     * Checks the name.
     *
     * @throws IllegalArgumentException if it is empty or too long, or has a character that the description of this
     *     class does not allow
     */
    public NodeId {
        Objects.requireNonNull(value, "value");
        if (!isAllowed(value)) {
            throw new IllegalArgumentException(
                    "A node id takes 1 to 64 characters out of A-Z a-z 0-9 _ . - but was '" + value + "'");
        }
    }

    /** Shorthand for the constructor. */
    public static NodeId of(String value) {
        return new NodeId(value);
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }

    /** Without a pattern, because each message between members has names. */
    private static boolean isAllowed(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
            if (!isLetter && (c < '0' || c > '9') && c != '_' && c != '.' && c != '-') {
                return false;
            }
        }
        return !value.isEmpty() && value.length() <= MAX_LENGTH;
    }
}
