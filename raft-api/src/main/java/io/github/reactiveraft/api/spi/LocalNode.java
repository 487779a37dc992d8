package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.model.Sender;

/**
 * The node that a transport serves: named in every message it sends, and compared with every one it receives. The
 * limits apply to what the node sends and to what it takes from clients. Members may have different limits, so from
 * other members a node accepts the largest sizes that {@link io.github.reactiveraft.api.RaftLimits} can allow.
 *
 * @param cluster the cluster's name
 * @param group the consensus group's name
 * @param self the node and its incarnation
 * @param entryBytes the largest command, query or result; only log entries may be larger, as every member must get them
 * @param batchBytes the most bytes of entries in one append request, unless it has a single entry, and in one chunk of
 *     a snapshot
 */
public record LocalNode(String cluster, String group, Sender self, int entryBytes, int batchBytes) {}
