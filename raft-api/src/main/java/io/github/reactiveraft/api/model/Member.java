package io.github.reactiveraft.api.model;

import java.util.Objects;

/**
 * The address, data id and leader preference of one member in a {@link Membership}.
 *
 * @param address the address in the transport's format; empty if the other members take it from their own settings
 * @param data the id of the member's data, {@link Incarnation#drawn}: a node with the same name but other data is not
 *     this member. It is 0 if no id is recorded yet. In a cluster with a cluster id, the member then does not count
 *     towards the quorum; in one without, the first data seen under this name is accepted
 * @param isPreferred whether the member is a preferred leader
 */
public record Member(String address, long data, boolean isPreferred) {

    /** The maximum length of an address, in characters. */
    public static final int MAX_ADDRESS_LENGTH = 255;

    /** A member of which only the name is known. */
    public static final Member UNKNOWN = new Member("", 0);

    /**
     * Checks the address.
     *
     * @throws IllegalArgumentException if it is too long or has other characters than visible ASCII
     */
    public Member {
        requireAddress(address);
    }

    /** A member that is not preferred as the leader. */
    public Member(String address, long data) {
        this(address, data, false);
    }

    /** Returns a copy with another {@link #address}. */
    public Member at(String newAddress) {
        return new Member(newAddress, data, isPreferred);
    }

    /** Returns a copy with another {@link #data} id. */
    public Member withData(long newData) {
        return new Member(address, newData, isPreferred);
    }

    /** Whether a member can have this text as its address. */
    public static boolean isAddress(String text) {
        return text.length() <= MAX_ADDRESS_LENGTH && text.chars().allMatch(c -> c > ' ' && c < 127);
    }

    static void requireAddress(String address) {
        Objects.requireNonNull(address, "address");
        if (!isAddress(address)) {
            throw new IllegalArgumentException("An address takes up to " + MAX_ADDRESS_LENGTH
                    + " visible ASCII characters, but is '" + address + "'");
        }
    }
}
