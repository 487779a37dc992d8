package io.github.reactiveraft.benchmarks.system;

/** What a member is told or asked. Each answers with a number. */
public enum Operation {
    /** Takes a snapshot; answers with its last index when it is on disk. */
    SNAPSHOT,
    /** The bytes that the state machine has restored from snapshots. */
    RESTORED_BYTES,
    /** Adds the learner {@code NAME@HOST:PORT}; answers with the number of learners. */
    ADD_LEARNER,
    /** Turns metrics on if they are off, and scrapes them; answers with the number of Raft's series. */
    SCRAPE,
    /** Turns metrics off; answers with 0. */
    END_METRICS,
    /** The last entry that it has applied. */
    APPLIED,
    /** The current term. */
    TERM
}
