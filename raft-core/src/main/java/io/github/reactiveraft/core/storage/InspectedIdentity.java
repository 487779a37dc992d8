package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;

/**
 * The node that a directory belongs to.
 *
 * @param incarnation the random number drawn when the directory was created; any {@code long}
 * @param founders the initial members; {@link Membership#NONE} if the node joined an existing cluster
 */
public record InspectedIdentity(String cluster, String group, NodeId node, long incarnation, Membership founders) {}
