package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;

/** One group in a {@link Placement}. Immutable. Later releases may add methods. */
public interface GroupStatus {
    /** The group's id, which consists of its name and a unique number. */
    GroupId id();

    /** The spec that the group was created with, or that was last passed to {@link HostAdmin#moveGroup}. */
    GroupSpec spec();

    /**
     * The group's own cluster id. It is empty until the group has been bootstrapped; the group serves no clients before
     * that.
     */
    Optional<ClusterId> clusterId();

    /** The hosts of the group's voting replicas. {@link GroupSpec#learners} names those of its learners. */
    SortedSet<NodeId> hosts();

    /**
     * The hosts that are to have the group's voting replicas. They differ from {@link #hosts} while the group is being
     * created or moved.
     */
    SortedSet<NodeId> targetHosts();

    /** The hosts whose replica is ready, without the learners. */
    SortedSet<NodeId> readyHosts();

    /** The hosts in {@link GroupSpec#learners} whose replica is ready and is not a voter. */
    default SortedSet<NodeId> readyLearners() {
        return Collections.emptySortedSet();
    }

    /** The group's leader and its term. The term is 0 if the group has no leader. */
    LeaderChange leader();

    /** What is wrong with the group, and what to do about it; empty if nothing is wrong. */
    Optional<String> problem();
}
