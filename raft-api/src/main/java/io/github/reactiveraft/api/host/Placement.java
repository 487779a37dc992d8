package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The hosts and groups of a cluster, as one host sees them. Leaders and problems are a few heartbeats old. Immutable.
 * Later releases may add methods.
 */
public interface Placement {
    /** The hosts, by name. */
    SortedMap<NodeId, HostStatus> hosts();

    /** The groups, by name. Each shard is listed as a group. */
    SortedMap<String, GroupStatus> groups();

    /**
     * The group that a client reaches if it names no group. That is {@code main} or, in a cluster that began as single
     * nodes, the group that those nodes ran. After a restore, it can also be the group that was the main one when the
     * backup was taken. It does not reflect {@code HostServer.mainGroup}, with which each host redirects such clients.
     */
    default Optional<GroupStatus> mainGroup() {
        return Optional.ofNullable(groups().get("main"));
    }

    /**
     * Whether all hosts are up or drained, all replicas are ready, and nothing is left to move. A host that is slow, or
     * has failed repeatedly, may then still lead fewer groups than the others.
     */
    boolean isBalanced();

    /** Whether {@link HostAdmin#pauseBalancing} is in force. */
    boolean isBalancingPaused();

    /** The problems of all hosts, and then those of all groups. It is empty for a cluster that is as its specs ask. */
    default List<String> problems() {
        return Stream.concat(
                        hosts().values().stream().map(HostStatus::problem),
                        groups().values().stream().map(GroupStatus::problem))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Names each group, and the catalog, that would not survive the loss of a zone, and each group that prefers a zone
     * without a host. That may be as intended, so it affects neither {@link #problems} nor {@link #isBalanced}.
     */
    default List<String> zoneAdvice() {
        return List.of();
    }
}
