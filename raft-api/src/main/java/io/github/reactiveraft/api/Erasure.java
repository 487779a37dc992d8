package io.github.reactiveraft.api;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What {@link RaftAdmin#erase} has achieved on one member. Immutable. Later releases may add methods. */
public final class Erasure {

    private final long index;
    private final List<String> leftovers;
    private final int sessionCount;
    private final Instant resultsExpireAt;
    private final boolean hasDroppedChanges;
    private final SortedMap<String, List<String>> hostGroups;

    private Erasure(
            long index,
            List<String> leftovers,
            int sessionCount,
            Instant resultsExpireAt,
            boolean hasDroppedChanges,
            Map<String, List<String>> hostGroups) {
        this.index = index;
        this.leftovers = List.copyOf(leftovers);
        this.sessionCount = sessionCount;
        this.resultsExpireAt = resultsExpireAt;
        this.hasDroppedChanges = hasDroppedChanges;
        SortedMap<String, List<String>> copy = new TreeMap<>();
        hostGroups.forEach((group, sentences) -> copy.put(group, List.copyOf(sentences)));
        this.hostGroups = Collections.unmodifiableSortedMap(copy);
    }

    /** Creates a result without stored results; for nodes, transports and tests. */
    public static Erasure of(long index, List<String> leftovers) {
        return new Erasure(index, leftovers, 0, Instant.EPOCH, false, Map.of());
    }

    /** Returns a copy in which so many sessions store results, the last of them until the given time. */
    public Erasure withStoredResults(int sessionCount, Instant expireAt) {
        return new Erasure(index, leftovers, sessionCount, expireAt, hasDroppedChanges, hostGroups);
    }

    /** Returns a copy for which {@link #hasDroppedChanges} is true. */
    public Erasure withDroppedChanges() {
        return new Erasure(index, leftovers, sessionCount, resultsExpireAt, true, hostGroups);
    }

    /** Returns a copy with further {@link #leftovers}, and with these {@link #hostGroups}. */
    public Erasure withHost(List<String> ofHost, Map<String, List<String>> groups) {
        List<String> all = Stream.concat(leftovers.stream(), ofHost.stream()).toList();
        return new Erasure(index, all, sessionCount, resultsExpireAt, hasDroppedChanges, groups);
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

    /**
     * Whether the member has dropped the changes up to {@link #index} that it kept for watches. If not, it still gives
     * those out, and tells no {@link #hostGroups}: upgrade it.
     */
    public boolean hasDroppedChanges() {
        return hasDroppedChanges;
    }

    /**
     * For a member of the catalog: the names of the groups that have a directory on its host. This erasure does not
     * cover those. Each name has a sentence for each of its directories that no replica runs on, which also says what
     * to do. Directories of which the group is not known are under the empty name.
     */
    public SortedMap<String, List<String>> hostGroups() {
        return hostGroups;
    }

    @Override
    public String toString() {
        return "Erasure[index=" + index + ", leftovers=" + leftovers + ", sessionsWithResults=" + sessionCount + "]";
    }
}
