package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;

/**
 * Identifies the node that a storage's data belongs to. Written at the first start and compared at every later one.
 *
 * @param cluster the cluster's name
 * @param group the consensus group's name
 * @param node the node's name
 * @param founders the initial membership
 * @param newIncarnation a new random number each time the storage is opened. It identifies this start, and becomes the
 *     id of the data if that is created now
 * @param entryBytes the largest payload that an entry of any member may have; a larger one on disk counts as damage
 */
public record StorageIdentity(
        String cluster, String group, NodeId node, Membership founders, long newIncarnation, int entryBytes) {}
