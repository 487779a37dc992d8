package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.compat.FirstContactRules;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Which cluster this node belongs to, and what other nodes have said of theirs. See {@code docs/operate/identity.md}.
 * Immutable.
 *
 * @param directory the id of this node's own directory
 * @param cluster the cluster that the node is bound to, that it is being bound to, or that its log proposes
 * @param entryIndex the entry that proposes the cluster; 0 if there is none, or if the node is bound
 */
public record ClusterBindingState(
        long directory,
        IdentityOptions options,
        Stage stage,
        @Nullable ClusterIdentity cluster,
        long entryIndex,
        LatestHandshakes handshakes) {

    /** How far a node is on the way to its cluster. It never goes back. */
    public enum Stage {
        /** The node belongs to no cluster id yet, though its log may propose one. */
        UNBOUND,

        /** The cluster is decided, and the entries of a bootstrap that has failed are being removed. */
        CLEARING,

        /** The cluster is decided, and its id is to be written to the storage. */
        WRITING,

        /** The storage has the id. */
        BOUND
    }

    /** A node whose storage has no cluster id, and whose log proposes none. */
    public static ClusterBindingState unbound(long directory, IdentityOptions options) {
        return new ClusterBindingState(directory, options, Stage.UNBOUND, null, 0, LatestHandshakes.NONE);
    }

    /** The same node, with this entry as the one that proposes a cluster. */
    public ClusterBindingState proposing(long index, @Nullable ClusterIdentity identity) {
        return new ClusterBindingState(directory, options, stage, identity, index, handshakes);
    }

    /** The same node at a later stage. */
    public ClusterBindingState at(Stage next, ClusterIdentity identity) {
        return new ClusterBindingState(
                directory, options, next, identity, next == Stage.BOUND ? 0 : entryIndex, handshakes);
    }

    ClusterBindingState with(LatestHandshakes latest) {
        return new ClusterBindingState(directory, options, stage, cluster, entryIndex, latest);
    }

    /**
     * Follows a change of the log: the removal of everything from an index on, unless that is 0, and new entries.
     *
     * <p>If the id outlived its entry: A proposes an id, and the next leader B truncates that entry. A leads again, and
     * binds itself to an id that no log has.
     */
    ClusterBindingState after(long truncateFrom, EntryBatch entries) {
        if (stage != Stage.UNBOUND) {
            return this;
        }
        ClusterBindingState kept = truncateFrom > 0 && truncateFrom <= entryIndex ? proposing(0, null) : this;
        SortedMap<Long, ClusterIdentity> proposed = entries.clusterIdentities();
        return proposed.isEmpty() ? kept : kept.proposing(proposed.lastKey(), proposed.get(proposed.lastKey()));
    }

    public boolean isBound() {
        return stage == Stage.BOUND;
    }

    /** The cluster that the node belongs to for good; null if it is not bound. */
    public @Nullable ClusterIdentity bound() {
        return isBound() ? cluster : null;
    }

    /** Whether the membership alone says which directories count, because the node is bound or its log has an id. */
    public boolean hasId() {
        return cluster != null;
    }

    /** Whether the node has nothing to lose: it is not bound, and its log is empty or begins with a bootstrap. */
    public boolean isEmpty(EntryId lastKnownEntry) {
        return stage == Stage.UNBOUND && (entryIndex == 1 || lastKnownEntry.equals(EntryId.NONE));
    }

    /** Whether the node sends a handshake before anything else, and expects one. */
    public boolean needsHandshakes() {
        return options.startsHandshakes() || hasId();
    }

    /**
     * The check that every request passes first: why a sender's messages must change nothing here, or null if it
     * belongs to the same cluster.
     *
     * <p>Without it: two clusters have members of the same names, and the leader A of one calls B of the other. Both
     * logs have an entry 1/5, so B appends A's entries after commands that A has never seen.
     */
    public @Nullable Refused refusal(Sender from, Membership members) {
        Handshake told = handshakes.of(from);
        boolean isOfSameCluster = told != null && cluster != null && told.isBoundTo(cluster);
        boolean isSenderUnbound = told == null ? !needsHandshakes() : !told.isBound();
        if ((isBound() && isOfSameCluster) || (stage == Stage.UNBOUND && isSenderUnbound)) {
            return null;
        }
        if (told != null && told.isBound() && isBound()) {
            return new Refused(
                    Reason.CLUSTER, from.node() + " belongs to cluster " + told.cluster() + ", not to " + cluster);
        }
        return new Refused(FirstContactRules.reasonWithoutHandshake(members), ReleasedTexts.HANDSHAKE_FIRST);
    }

    /** Whether this answer asks for a handshake. */
    public static boolean asksForHandshake(RaftResponse response) {
        return response instanceof Refused refused && ReleasedTexts.reasonOf(refused) == FailureReason.HANDSHAKE_FIRST;
    }

    /**
     * Whether this very node votes in a membership. It may come across a former voter of its name in the log.
     *
     * <p>If the name were enough: A was once the only voter, and is later re-added with an empty disk. While it catches
     * up, its log ends with that old membership, so it elects itself.
     */
    boolean votesIn(Membership membership, NodeId self, boolean isInitialMember) {
        long named = membership.dataOf(self);
        return membership.hasVoter(self) && (named == 0 ? isInitialMember && !hasId() : named == directory);
    }
}
