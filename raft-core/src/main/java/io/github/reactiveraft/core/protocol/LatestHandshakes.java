package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Sender;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest handshakes of other nodes. A handshake holds for one start of its sender: a directory changes its cluster
 * only while its node is down. Immutable.
 */
public final class LatestHandshakes {

    static final LatestHandshakes NONE = new LatestHandshakes(new TreeMap<>());

    /** Nodes that are no members are forgotten beyond this. They only have to repeat their handshake. */
    private static final int MAX_NAMES = 2 * Membership.MAX_MEMBERS;

    /** One directory more than should exist under a name, so that a stranger does not push out the member. */
    private static final int MAX_DIRECTORIES = 2;

    /** A handshake and its sender. */
    public record Received(Sender from, Handshake handshake) {}

    /** The latest one first. */
    private final SortedMap<NodeId, List<Received>> byName;

    private LatestHandshakes(SortedMap<NodeId, List<Received>> byName) {
        this.byName = byName;
    }

    /**
     * What this start of a node has told; null if nothing yet.
     *
     * <p>If an earlier start counted: B stops, is restored in place as a new cluster, and starts again. A still takes
     * it for a member of the old cluster.
     */
    public @Nullable Handshake of(Sender from) {
        for (Received received : byName.getOrDefault(from.node(), List.of())) {
            if (received.from().incarnation().equals(from.incarnation())) {
                return received.handshake();
            }
        }
        return null;
    }

    /** What a directory has told last; null if nothing. */
    @Nullable
    Handshake of(NodeId node, long directory) {
        return byName.getOrDefault(node, List.of()).stream()
                .filter(received -> received.from().incarnation().drawn() == directory)
                .map(Received::handshake)
                .findFirst()
                .orElse(null);
    }

    /** The latest one under each name, in the order of the names. */
    public List<Received> latest() {
        return byName.values().stream().map(all -> all.get(0)).toList();
    }

    /** A delayed handshake never takes back that its sender is bound, or that it knows handshakes. */
    LatestHandshakes with(Sender from, Handshake handshake, Membership members) {
        Handshake before = of(from);
        if (before != null && (handshake.equals(Handshake.UNSUPPORTED) || (before.isBound() && !handshake.isBound()))) {
            return this;
        }
        List<Received> known = byName.getOrDefault(from.node(), List.of());
        List<Received> next = Stream.concat(
                        Stream.of(new Received(from, handshake)),
                        known.stream()
                                .filter(old -> old.from().incarnation().drawn()
                                        != from.incarnation().drawn()))
                .limit(MAX_DIRECTORIES)
                .toList();
        if (next.equals(known)) {
            return this;
        }
        SortedMap<NodeId, List<Received>> all = new TreeMap<>(byName);
        if (all.size() >= MAX_NAMES) {
            all.keySet().removeIf(node -> !members.hasMember(node));
        }
        all.put(from.node(), next);
        return new LatestHandshakes(all);
    }
}
