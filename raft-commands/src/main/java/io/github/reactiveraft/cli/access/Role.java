package io.github.reactiveraft.cli.access;

import java.util.Locale;

/** What a client may do. Each role includes those before it. */
public enum Role {
    NONE,
    READ,
    WRITE,
    ADMIN;

    boolean includes(Role other) {
        return compareTo(other) >= 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
