package io.github.reactiveraft.core.host.internal.replica;

import org.jspecify.annotations.Nullable;

/** The heartbeat of a group without news: its leader's log ends at this index, and all of it is committed. */
public record IdleBeat(long group, long term, long index) {
    /** What the other host says to it. */
    public enum Answer {
        /** Its replica follows that leader, and has applied all of that. */
        SAME,
        /** Its replica needs ordinary requests. */
        DIFFERENT,
        /** It has no replica that could answer them. */
        ABSENT
    }

    /** A leader that forgets its answers makes a new object, which may be equal to the one before. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSame(@Nullable IdleBeat other) {
        return this == other;
    }
}
