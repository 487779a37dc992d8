package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks commitIndex, and matchIndex of each peer while this node leads (figure 2).
 *
 * <p>There are two indexes: the highest that is known to be committed in the cluster, and commitIndex, up to which this
 * node's disk has the entries as well. Only commitIndex is visible outside.
 */
final class Commitment {

    private final SortedMap<NodeId, Long> matchIndexes = new TreeMap<>();
    private long knownIndex;
    private long commitIndex;

    /** @param snapshotIndex the last index of the recovered snapshot, which is committed and durable; 0 without one */
    Commitment(long snapshotIndex) {
        this.knownIndex = snapshotIndex;
        this.commitIndex = snapshotIndex;
    }

    /**
     * A new leader does not know matchIndex of any peer.
     *
     * <p>If it kept them, with voters A to E: only B acknowledges 1/8 and 1/9 to A. D and E elect C, which replaces
     * both by 2/8 in A's log. A leads again, and commits 3/9 with D's copy and B's old matchIndex. B, C and E can elect
     * a leader without it.
     */
    void startCounting() {
        matchIndexes.clear();
    }

    /**
     * A peer's disk holds the log up to this index. Answers may arrive out of order, so matchIndex never falls. If it
     * did, an entry would be committed later, but not wrongly.
     */
    void acknowledge(NodeId peer, long index) {
        matchIndexes.merge(peer, index, Math::max);
    }

    /**
     * The peer's disk was replaced, so its earlier acknowledgements no longer count.
     *
     * <p>Otherwise: B acknowledges 1/5 and loses its disk. A then commits 1/5 with a copy that is gone.
     */
    void forget(NodeId peer) {
        matchIndexes.remove(peer);
    }

    long matchIndex(NodeId peer) {
        return matchIndexes.getOrDefault(peer, 0L);
    }

    /** The voter with the highest matchIndex except the leader itself, or null if none is known. */
    @Nullable
    NodeId mostUpToDatePeer(SortedSet<NodeId> voters) {
        return matchIndexes.entrySet().stream()
                .filter(peer -> voters.contains(peer.getKey()))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /**
     * The index up to which a majority has the log on disk, the leader's own disk included.
     *
     * <p>This is the first of two guards: {@link #advance} also keeps commitIndex within the leader's disk. If both
     * took the leader's memory instead: A sends 1/5 while it is still writing it, and commits it when B answers. A
     * crashes and loses the entry. Then A and C elect a leader without it. With only the second guard, no client would
     * be answered early, but {@link #knownIndex} would name an entry that a crash can still undo.
     */
    long agreed(Quorum quorum, NodeId self, long durableIndex) {
        return quorum.agreedIndex(node -> node.equals(self) ? durableIndex : matchIndexes.getOrDefault(node, 0L));
    }

    /** This index is committed, and this node's log is verified to match the leader's up to there. */
    void learn(long index) {
        knownIndex = Math.max(knownIndex, index);
    }

    /** Raises commitIndex to what is both committed and durable. Returns whether it grew. */
    boolean advance(long durableIndex) {
        long advanced = Math.min(knownIndex, durableIndex);
        Invariants.check(advanced >= commitIndex, "commitIndex would fall", commitIndex, advanced);
        boolean hasGrown = advanced > commitIndex;
        commitIndex = advanced;
        return hasGrown;
    }

    /** The highest index known to be committed, though perhaps not yet on this node's disk. */
    long knownIndex() {
        return knownIndex;
    }

    /** The highest index that is committed and on this node's disk. */
    long commitIndex() {
        return commitIndex;
    }
}
