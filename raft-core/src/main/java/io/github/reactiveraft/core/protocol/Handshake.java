package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a node tells another one about itself before any other request: which cluster its data belongs to.
 *
 * @param cluster the cluster that the node is bound to; if it is not bound, the one that its log proposes; else null
 * @param isBound whether the node belongs to that cluster for good
 * @param hasData whether it has something to lose: it is bound, or has entries of a cluster without an id
 * @param supportedLevel the highest feature level that its release and its storage support
 * @param allowedLevel the highest feature level that it lets the cluster switch to
 * @param initialMembers with whom it would bootstrap a cluster; empty if it has data, or only joins
 * @param receiver what its membership says of the node that gets this handshake
 * @param progress how far a cluster has got since its restore
 */
public record Handshake(
        @Nullable ClusterIdentity cluster,
        boolean isBound,
        boolean hasData,
        int supportedLevel,
        int allowedLevel,
        SortedSet<NodeId> initialMembers,
        Listing receiver,
        Progress progress) {

    /** Stands for a node that does not know handshakes, and so supports only feature level 0. */
    public static final Handshake UNSUPPORTED =
            new Handshake(null, false, false, 0, 0, Collections.emptySortedSet(), new Listing(0, false, false, 0));

    /** Decides which of several restores of one cluster goes on. */
    public enum Progress {
        /** It is the only voter, and has not led yet; or it was not restored, or does not tell its progress. */
        UNUSED,
        /** It is the only voter, and has led. */
        ALONE,
        /** It has other voters. */
        GROWN
    }

    public Handshake(
            @Nullable ClusterIdentity cluster,
            boolean isBound,
            boolean hasData,
            int supportedLevel,
            int allowedLevel,
            SortedSet<NodeId> initialMembers,
            Listing receiver) {
        this(cluster, isBound, hasData, supportedLevel, allowedLevel, initialMembers, receiver, Progress.UNUSED);
    }

    public Handshake {
        initialMembers = Collections.unmodifiableSortedSet(new TreeSet<>(initialMembers));
        if (isBound && (cluster == null || !hasData)) {
            throw new IllegalArgumentException("A node is bound, but has no cluster or no data");
        }
    }

    /**
     * How a membership lists one node.
     *
     * @param asOf the log index at which the membership holds
     * @param isCommitted whether the log is committed up to there
     * @param directory the node's directory id; 0 if it is no member, or if none is named yet
     */
    public record Listing(long asOf, boolean isCommitted, boolean isMember, long directory) {}

    /** Whether the node belongs to this cluster for good. */
    public boolean isBoundTo(ClusterIdentity identity) {
        return isBound && Objects.equals(identity, cluster);
    }

    /** Whether this cluster can take the node in: it has nothing to lose, or belongs to it already. */
    public boolean fits(ClusterIdentity identity) {
        return isBoundTo(identity) || (!hasData && supportedLevel > 0);
    }
}
