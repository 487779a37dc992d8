package io.github.reactiveraft.api.internal;

/**
 * Refuses a request that is too large for the heap, before it is copied or decoded there. A full heap may have no room
 * even for the first copy. A node's client gateway and the leader execution of a service implement this. Its methods
 * are for any thread, and throw a {@link io.github.reactiveraft.api.RaftException}.
 */
public interface RoomCheck {

    /** Takes requests of any size. */
    RoomCheck NONE = (start, length) -> {};

    /** A request of up to this size is never refused, so it needs no check. */
    int SMALL_BYTES = 1 << 20;

    /** How much of a command the check gets to see. */
    int START_BYTES = 4 << 10;

    /** Returns the check of a gateway or an execution, if it has one. */
    static RoomCheck of(Object receiver) {
        return receiver instanceof RoomCheck check ? check : NONE;
    }

    /** Judges a command by its length, and by at least its first {@link #START_BYTES}, or all of it. */
    void requireRoomForCommand(byte[] start, int length);

    default void requireRoomForQuery(int length) {}

    /** Tells the size beyond which a result or an answer does not reach a client in another process. */
    default void limitResults(int byteCount) {}
}
