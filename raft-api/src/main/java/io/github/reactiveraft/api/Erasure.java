package io.github.reactiveraft.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What {@link RaftAdmin#erase} has achieved on one member. Immutable. Later releases may add methods. */
public final class Erasure {

    private final long index;
    private final List<String> leftovers;
    private final int sessionCount;
    private final Instant resultsExpireAt;

    private Erasure(long index, List<String> leftovers, int sessionCount, Instant resultsExpireAt) {
        this.index = index;
        this.leftovers = List.copyOf(leftovers);
        this.sessionCount = sessionCount;
        this.resultsExpireAt = resultsExpireAt;
    }

    /** Creates a result without stored results; for nodes, transports and tests. */
    public static Erasure of(long index, List<String> leftovers) {
        return new Erasure(index, leftovers, 0, Instant.EPOCH);
    }

    /** Returns a copy in which so many sessions store results, the last of them until the given time. */
    public Erasure withStoredResults(int sessionCount, Instant expireAt) {
        return new Erasure(index, leftovers, sessionCount, expireAt);
    }

    /** The last index of the member's newest snapshot. */
    public long index() {
        return index;
    }

    /** Whether there are no {@link #leftovers}. */
    public boolean isComplete() {
        return leftovers.isEmpty();
    }

    /** One sentence for each file or directory that may still have removed data, which also says what to do. */
    public List<String> leftovers() {
        return leftovers;
    }

    /**
     * How many sessions store results of their latest commands. These belong to the replicated state, so they are in
     * the new snapshots and in new backups. A session drops them when its client sends further commands, or when it
     * ends.
     */
    public int sessionsWithResults() {
        return sessionCount;
    }

    /** The log time at which the last of those sessions ends if it sends nothing more. Empty if there are none. */
    public Optional<Instant> resultsExpireAt() {
        return sessionCount == 0 ? Optional.empty() : Optional.of(resultsExpireAt);
    }

    @Override
    public String toString() {
        return "Erasure[index=" + index + ", leftovers=" + leftovers + ", sessionsWithResults=" + sessionCount + "]";
    }
}
