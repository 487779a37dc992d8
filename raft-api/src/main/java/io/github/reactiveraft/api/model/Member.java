package io.github.reactiveraft.api.model;

import java.util.Objects;

/**
 * What the cluster knows of a member beside its name.
 *
 * @param address where it can be reached, as the transport writes it; empty if only the settings of each member say so
 * @param data the number of its data, {@link Incarnation#drawn}: a node of the same name with other data is not this
 *     member. 0 if none is named yet. In a cluster with an id, the member then does not count; in one without, the
 *     first data count that are met under this name
 * @param isPreferred whether it shall lead, if it can
 */
public record Member(String address, long data, boolean isPreferred) {

    /** The longest address. */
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

    /** The same member at another address. */
    public Member at(String newAddress) {
        return new Member(newAddress, data, isPreferred);
    }

    /** A member of that name with other data. */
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
