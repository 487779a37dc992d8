package io.github.reactiveraft.test.search;

/** What {@link Bounds} limit. All but the first two count how often something happens in a whole schedule. */
public enum Limit {
    /** Messages in flight at one time. */
    MESSAGES,
    /** Unfinished writes of one member at one time. With 0, each write finishes in the step that begins it. */
    WRITES,
    /** Election timeouts after which the pre-vote is won at once. */
    ELECTIONS,
    /** Election timeouts after which the pre-vote is sent through the network. */
    PREVOTES,
    /** Commands that a leader appends. */
    COMMANDS,
    /** Rounds of linearizable reads. */
    READS,
    /** Crashes, each followed by a restart. */
    CRASHES,
    /** Snapshots that members take of their own state. */
    SNAPSHOTS,
    /** Entries that change the voters. */
    CHANGES,
    /** Leadership transfers. */
    TRANSFERS
}
