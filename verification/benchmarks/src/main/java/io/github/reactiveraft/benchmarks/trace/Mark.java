package io.github.reactiveraft.benchmarks.trace;

/**
 * Something that happened in one process.
 *
 * @param at by {@link System#nanoTime}, which is the same in all processes on Linux
 * @param value the last index of the log for the steps of an entry; else how many nanoseconds it had lasted
 */
public record Mark(Kind kind, long at, long value) {

    /** What happened. */
    public enum Kind {
        /** The client has its answer. */
        CALL,
        PROPOSED,
        RECEIVED,
        SYNC_BEGUN,
        SYNC_ENDED,
        /** The loop knows that the sync has ended. */
        PERSISTED,
        /** The leader has a follower's answer. */
        ACKNOWLEDGED,
        APPLIED,
        GARBAGE_COLLECTION,
        COMPILATION,
        FILE_PREPARATION,
        HEARTBEAT
    }

    long begunAt() {
        return at - value;
    }

    boolean overlaps(Mark other) {
        return begunAt() < other.at && other.begunAt() < at;
    }
}
