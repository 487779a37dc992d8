package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.protocol.RaftView;
import org.jspecify.annotations.Nullable;

/** The directory of one group on this host, and what is being done with it. On the host's loop only. */
final class ReplicaSlot {
    final GroupId id;

    /** Not null from a successful start until the replica has ended. */
    @Nullable
    HostedReplica replica;

    /** The last view of a replica that this host has closed. */
    @Nullable
    RaftView closedWith;

    /** False until a replica that is new on this host has started. */
    boolean hasDirectory;

    /** Whether it is being started, closed or deleted. */
    boolean isBusy;

    /** Whether a deletion was tried. The first one does not wait for the pause after a failed start. */
    boolean hasTriedDeletion;

    /** Why the replica does not run, or empty. */
    String problem = "";

    /** Whether that is because it had to stop, and not because a start or a deletion has failed. */
    boolean hasStopped;

    /** Whether the latest start or deletion has failed for lack of room on the disk, which all replicas share. */
    boolean lacksSpace;

    /** Why its imported state has no room, or empty. It is not tried again until the group or the host restarts. */
    String refusal = "";

    /** The tick in which its imported state was first seen to be whole. */
    long loadedAt = Long.MAX_VALUE;

    /** The tick before which nothing is tried again. */
    long retryAt;

    /** The {@link CatalogGroup#restartedAt} that this host has seen. */
    long restartedAt;

    ReplicaSlot(GroupId id) {
        this.id = id;
    }

    /** What a host does with a replica. */
    enum Goal {
        RUN,
        STOP,
        DELETE
    }

    /** @param isCurrent false for the copy from before the start, which never causes a deletion */
    Goal goal(Catalog catalog, boolean isCurrent, NodeId self) {
        CatalogGroup group = catalog.group(id);
        if (group == null || group.isDeleted()) {
            return isCurrent && catalog.hasDeleted(id) ? Goal.DELETE : Goal.STOP;
        }
        RaftView view = replica != null ? replica.view() : closedWith;
        if (view != null && hasOtherLog(view, group)) {
            return Goal.STOP;
        }
        return isCurrent && view != null && !group.isHeldBy(self) && !mayBeNeeded(view, group) ? Goal.DELETE : Goal.RUN;
    }

    HostReport.Replica report() {
        if (replica != null) {
            return replica.report();
        }
        ProblemCode code = hasStopped ? ProblemCode.STOPPED : ProblemCode.START_FAILED;
        return new HostReport.Replica(
                0,
                HostReport.State.STOPPED,
                HostReport.Fault.of(ProblemCode.IMPORT_REFUSED, refusal).or(() -> HostReport.Fault.of(code, problem)));
    }

    void refuse(String reason) {
        refusal = reason;
        problem = reason;
    }

    void forgetRefusal() {
        problem = refusal.isEmpty() ? problem : "";
        refusal = "";
    }

    /** Whether the group counts on the directory that is here now, so that an earlier one can never return. */
    boolean serves() {
        return replica != null
                && !replica.node().status().hasEnded()
                && replica.report().isReady();
    }

    /** Whether the replica has failed, or runs on an empty directory. */
    boolean mayLackDirectory() {
        return replica == null ? !problem.isEmpty() : !replica.view().binding().isBound();
    }

    static boolean hasOtherLog(RaftView view, CatalogGroup group) {
        ClusterIdentity own = view.binding().bound();
        return own != null && !group.clusterId().orElse(own.id()).equals(own.id());
    }

    /**
     * A late request may have added the replica after the membership that the catalog knows. Only its own log shows
     * that.
     */
    private static boolean mayBeNeeded(RaftView view, CatalogGroup group) {
        return view.memberships().index() > group.assignment().settledAt()
                && (view.membership().hasMember(view.self())
                        || view.memberships().at(view.commitIndex()).hasMember(view.self()));
    }
}
