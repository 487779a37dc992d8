package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node must never lose beside its log (figure 2, persistent state). It is on disk before any message that
 * depends on it is sent.
 *
 * @param term the latest term seen, from 0
 * @param votedFor the candidate that got this node's vote in that term, or null
 * @param incarnations the latest known incarnation of every other member. If a member's data does not
 *     {@link Incarnation#continues continue} that incarnation, the member lost its disk or came back with an older
 *     copy. It must not vote, because it may have forgotten a vote
 */
public record HardState(long term, @Nullable NodeId votedFor, SortedMap<NodeId, Incarnation> incarnations) {

    /** The state of a new node. */
    public static final HardState INITIAL = new HardState(0, null, new TreeMap<>());

    /**
     * Copies the map.
     *
     * @throws IllegalArgumentException if the term is negative, or 0 with a vote
     */
    public HardState {
        if (term < 0 || (term == 0 && votedFor != null)) {
            throw new IllegalArgumentException("No node can have voted for " + votedFor + " in term " + term);
        }
        incarnations = Collections.unmodifiableSortedMap(new TreeMap<>(incarnations));
    }

    /** Returns a copy with the given term and vote. The vote is null if the node has not voted in that term. */
    public HardState inTerm(long newTerm, @Nullable NodeId vote) {
        return new HardState(newTerm, vote, incarnations);
    }

    /** Returns a copy that records the given incarnation for a member. */
    public HardState knowing(NodeId node, Incarnation incarnation) {
        SortedMap<NodeId, Incarnation> known = new TreeMap<>(incarnations);
        known.put(node, incarnation);
        return new HardState(term, votedFor, known);
    }
}
