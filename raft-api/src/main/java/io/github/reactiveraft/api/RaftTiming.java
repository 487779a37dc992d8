package io.github.reactiveraft.api;

import java.time.Duration;

/**
 * The durations that control elections. The heartbeat should be much shorter than the election timeout, which should be
 * much shorter than the mean time between failures (§5.6).
 *
 * @param heartbeat the longest time a leader sends a peer no message, 5 ms to 10 s, default 100 ms
 * @param electionTimeoutMin the shortest time without a leader's message after which a follower starts an election;
 *     until then it also refuses to vote for others; at least 2 heartbeats, default 500 ms
 * @param electionTimeoutMax the upper bound of the election timeout. Each timeout is chosen at random between the two
 *     bounds, nearer to the minimum if the leader's messages have always been on time. More than the minimum and at
 *     most 10 times it, default 1000 ms
 * @param diskStall how long a write may make no progress before a leader gives up leadership, and a follower no longer
 *     starts an election; at least electionTimeoutMax and at most 1 hour, default 3 s, or electionTimeoutMax if that is
 *     longer; raise it for disks that sometimes pause longer, as some network disks do
 */
public record RaftTiming(
        Duration heartbeat, Duration electionTimeoutMin, Duration electionTimeoutMax, Duration diskStall) {

    private static final Duration SHORTEST = Duration.ofMillis(5);
    private static final Duration LONGEST = Duration.ofSeconds(10);
    private static final Duration USUAL_STALL = Duration.ofSeconds(3);
    private static final Duration LONGEST_STALL = Duration.ofHours(1);

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException with the value and its range
     */
    public RaftTiming {
        require(
                heartbeat.compareTo(SHORTEST) >= 0 && heartbeat.compareTo(LONGEST) <= 0,
                "The heartbeat takes 5 ms to 10 s, but is " + heartbeat);
        require(
                electionTimeoutMin.compareTo(heartbeat.multipliedBy(2)) >= 0,
                "The shortest election timeout takes at least two heartbeats of " + heartbeat + ", but is "
                        + electionTimeoutMin);
        require(
                electionTimeoutMax.compareTo(electionTimeoutMin) > 0
                        && electionTimeoutMax.compareTo(electionTimeoutMin.multipliedBy(10)) <= 0,
                "The longest election timeout takes more than the shortest, " + electionTimeoutMin
                        + ", and at most ten times it, but is " + electionTimeoutMax);
        require(
                diskStall.compareTo(electionTimeoutMax) >= 0
                        && (diskStall.compareTo(LONGEST_STALL) <= 0 || diskStall.equals(electionTimeoutMax)),
                "diskStall takes at least the longest election timeout, " + electionTimeoutMax
                        + ", and at most 1 hour, but is " + diskStall);
    }

    /** Creates a timing with the default {@link #diskStall}. */
    public RaftTiming(Duration heartbeat, Duration electionTimeoutMin, Duration electionTimeoutMax) {
        this(
                heartbeat,
                electionTimeoutMin,
                electionTimeoutMax,
                electionTimeoutMax.compareTo(USUAL_STALL) > 0 ? electionTimeoutMax : USUAL_STALL);
    }

    /** Returns a copy with another {@link #diskStall}. */
    public RaftTiming withDiskStall(Duration stall) {
        return new RaftTiming(heartbeat, electionTimeoutMin, electionTimeoutMax, stall);
    }

    /**
     * Returns the defaults: a heartbeat of 100 ms, an election timeout of 500 ms to 1 s, and a {@link #diskStall} of 3
     * s. They are safe on a local network, even if machines pause now and then.
     */
    public static RaftTiming defaults() {
        return new RaftTiming(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofSeconds(1));
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
