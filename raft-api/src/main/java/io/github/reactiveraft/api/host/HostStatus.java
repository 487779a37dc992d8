package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.NodeId;
import java.util.Optional;
import java.util.SortedSet;

/** One host in a {@link Placement}. Immutable. Later releases may add methods. */
public interface HostStatus {
    /** Its name. */
    NodeId id();

    /** Where the other hosts reach it; empty if that is unknown. */
    String address();

    /** Its zone; empty if it has none. */
    String zone();

    /** The kinds of groups that it can run. */
    SortedSet<String> kinds();

    /** Whether it answers the host that was asked. */
    boolean isUp();

    /** Whether its replicas are being moved away, or have been. */
    boolean isDraining();

    /** Whether it votes in the catalog. Up to five hosts do. */
    boolean isCatalogVoter();

    /** How many replicas it has, including those that are being added or removed. */
    int replicaCount();

    /** How many groups it leads. */
    int leaderCount();

    /** What is wrong with it, and the next step. */
    Optional<String> problem();
}
