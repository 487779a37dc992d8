package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Counts the messages between members. Requests count when they arrive, including duplicates. Bytes are those of all
 * requests sent and of all replies delivered, without duplicates.
 */
public final class Traffic {

    private final SortedMap<Link, Count> counts = new TreeMap<>();

    private record Link(NodeId from, NodeId to) implements Comparable<Link> {
        @Override
        public int compareTo(Link other) {
            int order = from.compareTo(other.from);
            return order != 0 ? order : to.compareTo(other.to);
        }
    }

    private static final class Count {
        private long requests;
        private long bytes;
    }

    /** Creates counters that start at zero. */
    public Traffic() {}

    /** All requests that arrived. */
    public long requestCount() {
        return requests(link -> true);
    }

    /** Requests that arrived at a member. */
    public long requestCount(NodeId to) {
        return requests(link -> link.to.equals(to));
    }

    /** Requests from one member that arrived at another. */
    public long requestCount(NodeId from, NodeId to) {
        return requests(new Link(from, to)::equals);
    }

    /**
     * The bytes of all requests that members have sent each other, even if they were lost, and of all replies that have
     * arrived. A message that the network has duplicated counts once.
     */
    public long byteCount() {
        return counts.values().stream().mapToLong(count -> count.bytes).sum();
    }

    /** The part of {@link #byteCount()} that went in one direction between two members. */
    public long byteCount(NodeId from, NodeId to) {
        return count(from, to).bytes;
    }

    void onRequestDelivered(NodeId from, NodeId to) {
        count(from, to).requests++;
    }

    void onBytes(NodeId from, NodeId to, int byteCount) {
        count(from, to).bytes += byteCount;
    }

    private long requests(Predicate<Link> links) {
        return counts.entrySet().stream()
                .filter(entry -> links.test(entry.getKey()))
                .mapToLong(entry -> entry.getValue().requests)
                .sum();
    }

    private Count count(NodeId from, NodeId to) {
        return counts.computeIfAbsent(new Link(from, to), none -> new Count());
    }
}
