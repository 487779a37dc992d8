package io.github.reactiveraft.core.runtime.internal.leadership;

import static io.github.reactiveraft.core.runtime.internal.leadership.Figures.UNKNOWN;

import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The figures of all members, and what follows from them. Times are nanoseconds, or negative if they are unknown. */
public record SpeedTable(SortedMap<NodeId, Figures> rows) {

    /** Stands for a round in which nothing was slow enough to matter. */
    public static final SpeedTable EMPTY = new SpeedTable(Collections.emptySortedMap());

    public Figures of(NodeId member) {
        return rows.getOrDefault(member, Figures.NONE);
    }

    /** Combines this round with a later one, by taking the worse value of each figure. */
    SpeedTable worse(SpeedTable later) {
        SortedMap<NodeId, Figures> all = new TreeMap<>(rows);
        later.rows.forEach((member, figures) -> all.merge(member, figures, Figures::worse));
        return new SpeedTable(all);
    }

    /**
     * The round trip between two members. If neither has measured it, the way through a third member is taken, which is
     * no shorter.
     *
     * @param byteCount how many more bytes than at present would be ahead on the link
     */
    public long roundTrip(NodeId from, NodeId to, long byteCount) {
        if (of(from).links().containsKey(to) || of(to).links().containsKey(from)) {
            return measured(from, to, byteCount);
        }
        return rows.keySet().stream()
                .filter(third -> measured(from, third, byteCount) >= 0 && measured(third, to, byteCount) >= 0)
                .mapToLong(third -> measured(from, third, byteCount) + measured(third, to, byteCount))
                .min()
                .orElse(UNKNOWN);
    }

    private long measured(NodeId from, NodeId to, long byteCount) {
        return Stream.of(of(from).links().get(to), of(to).links().get(from))
                .mapToLong(link -> link == null ? UNKNOWN : link.roundTripWith(byteCount))
                .filter(nanos -> nanos >= 0)
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** How long a member waits until a majority of the voters has answered, if each other one takes the given time. */
    public static long untilMajority(NodeId member, Set<NodeId> voters, ToLongFunction<NodeId> answerTime) {
        return voters.stream()
                .mapToLong(voter -> voter.equals(member) ? 0 : answerTime.applyAsLong(voter))
                .filter(nanos -> nanos >= 0)
                .sorted()
                .skip(voters.size() / 2)
                .findFirst()
                .orElse(UNKNOWN);
    }
}
