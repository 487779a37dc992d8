package io.github.reactiveraft.api;

/** The role of a node in its term (§5.1; pre-candidate: thesis §9.6). */
public enum Role {
    /** Answers leaders and candidates, and starts an election when it hears no leader for an election timeout. */
    FOLLOWER,
    /** Asks the others whether they would vote for it, which changes no term. */
    PRE_CANDIDATE,
    /** Has started a new term, voted for itself, and collects votes. */
    CANDIDATE,
    /** Replicates its log to the others and executes commands. */
    LEADER
}
