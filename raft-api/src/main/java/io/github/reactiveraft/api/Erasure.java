package io.github.reactiveraft.api;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What {@link RaftAdmin#erase} has achieved on one member. Immutable. Later releases may add methods. */
public final class Erasure {

    private final long index;
    private final List<String> leftovers;
    private final int sessionCount;
    private final Instant resultsExpireAt;
    private final SortedSet<NodeId> members;
    private final @Nullable SortedMap<String, Long> figures;

    private Erasure(
            long index,
            List<String> leftovers,
            int sessionCount,
            Instant resultsExpireAt,
            Set<NodeId> members,
            @Nullable SortedMap<String, Long> figures) {
        this.index = index;
        this.leftovers = List.copyOf(leftovers);
        this.sessionCount = sessionCount;
        this.resultsExpireAt = resultsExpireAt;
        this.members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        this.figures = figures;
    }

    /** Creates a result without stored results; for nodes, transports and tests. */
    public static Erasure of(long index, List<String> leftovers) {
        return new Erasure(index, leftovers, 0, Instant.EPOCH, Set.of(), null);
    }

    /** Returns a copy in which so many sessions store results, the last of them until the given time. */
    public Erasure withStoredResults(int sessionCount, Instant expireAt) {
        return new Erasure(index, leftovers, sessionCount, expireAt, members, figures);
    }

    /** Returns a copy with these {@link #members}. */
    public Erasure withMembers(Set<NodeId> members) {
        return new Erasure(index, leftovers, sessionCount, resultsExpireAt, members, figures);
    }

    /** Returns a copy with these {@link #figures}. */
    public Erasure withFigures(Map<String, Long> figures) {
        SortedMap<String, Long> copy = Collections.unmodifiableSortedMap(new TreeMap<>(figures));
        return new Erasure(index, leftovers, sessionCount, resultsExpireAt, members, copy);
    }

    /** The last index of the member's newest snapshot. */
    public long index() {
        return index;
    }

    /** Whether there are no {@link #leftovers}. */
    public boolean isComplete() {
        return leftovers.isEmpty();
    }

    /** One sentence for each file, directory or host that may still have removed data, which also says what to do. */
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
     * For the leader of a group on hosts: the members that have to erase too, with itself. Its {@link #leftovers} cover
     * all other hosts. Empty for any other member.
     */
    public SortedSet<NodeId> members() {
        return members;
    }

    /**
     * The {@link StateMachine#figures figures} from which {@code raft erase} lists the copies in the state of a service
     * or of the recipes; their names may change. They are from before the member has erased anything, and cover all
     * commands that were acknowledged before the call. Empty if the state machine has not told them.
     */
    public Optional<SortedMap<String, Long>> figures() {
        return Optional.ofNullable(figures);
    }

    @Override
    public String toString() {
        return "Erasure[index=" + index + ", leftovers=" + leftovers + ", sessionsWithResults=" + sessionCount + "]";
    }
}
