package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.NodeId;
import java.util.Optional;
import java.util.SortedSet;

/** One host in a {@link Placement}. Immutable. Later releases may add methods. */
public interface HostStatus {
    /** The host's name. */
    NodeId id();

    /** The address at which the other hosts reach this one; empty if it is unknown. */
    String address();

    /** The host's zone; empty if it has none. */
    String zone();

    /** The {@link GroupSpec#kind kinds} of state machines that the host can run. */
    SortedSet<String> kinds();

    /** Whether this host is reachable from the host that reported the placement. */
    boolean isUp();

    /** Whether the host is being drained or has been drained; see {@link HostAdmin#drainHost}. */
    boolean isDraining();

    /** Whether the host is a voter of the {@link HostAdmin#CATALOG_GROUP catalog}. Up to five hosts are. */
    boolean isCatalogVoter();

    /** How many replicas the host has, including those that are being added or removed. */
    int replicaCount();

    /** How many groups the host leads. */
    int leaderCount();

    /** What is wrong with the host, and what to do about it; empty if nothing is wrong. */
    Optional<String> problem();
}
