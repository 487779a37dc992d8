package io.github.reactiveraft.api.model;

import org.jspecify.annotations.Nullable;

/** The type of an entry. Codes are on disk and on the wire, so they never change; 0 is never used. */
public enum EntryType {
    /**
     * Changes nothing by itself: a new leader's first entry (§8). With a payload of four bytes, it switches the command
     * version. A longer payload is the beginning of the next command, whose writes do not fit into one entry.
     */
    NOOP(1),
    /** A command for the state machine: executed once for each {@link Ticket}, and always if it has none. */
    COMMAND(2),
    /**
     * Opens a session, whose number follows from the entry's index. The payload is an i64, little-endian: from now on,
     * sessions end after this many milliseconds of the log's time without a command.
     */
    OPEN_SESSION(3),
    /**
     * Changes the {@link Membership}, as soon as it is in the log (thesis §4.1). The payload is the whole new one, see
     * {@link MembershipCodec}.
     */
    MEMBERSHIP(4);

    private final int code;

    EntryType(int code) {
        this.code = code;
    }

    /** The type's number on disk and on the wire, 1 to 255. */
    public int code() {
        return code;
    }

    /** The type with this number, or null if there is none. */
    public static @Nullable EntryType ofCode(int code) {
        return switch (code) {
            case 1 -> NOOP;
            case 2 -> COMMAND;
            case 3 -> OPEN_SESSION;
            case 4 -> MEMBERSHIP;
            default -> null;
        };
    }
}
