package io.github.reactiveraft.core.protocol.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import java.util.SortedMap;

/**
 * What a node knows when it judges a sender.
 *
 * @param lastKnownEntry the last entry that its log has, or had before it was damaged
 * @param met the incarnations in its hard state
 * @param committed the highest index that it knows to be committed
 */
public record LocalState(
        NodeId self,
        long term,
        EntryId lastKnownEntry,
        Membership membership,
        SortedMap<NodeId, Incarnation> met,
        long committed) {}
