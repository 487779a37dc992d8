package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.protocol.RaftView;
import org.jspecify.annotations.Nullable;

/** Says why a node that answers under the name of a member does not count as that member. */
public final class PeerMismatch {

    private PeerMismatch() {}

    /** Null if this node has nothing against the sender, or too little evidence. */
    public static @Nullable Refused to(Sender from, RaftView view) {
        NodeId node = from.node();
        Handshake told = view.binding().handshakes().of(from);
        ClusterIdentity own = view.binding().bound();
        Refused refusal = view.refusal(from);
        if (told == null || (refusal != null && refusal.reason() == Reason.SUPERSEDED)) {
            return refusal;
        }
        if (own == null) {
            return told.isBound() && !view.isEmpty() && view.binding().stage() == ClusterBindingState.Stage.UNBOUND
                    ? new Refused(
                            Reason.CLUSTER,
                            node + " belongs to cluster " + told.cluster() + ", and " + view.self()
                                    + " to one without an id" + (view.isRecovering() ? orDamaged(view.self()) : ""))
                    : view.isEmpty() ? null : refusal;
        }
        if (told.isBoundTo(own)) {
            // Another directory may have been admitted by entries that this node does not have yet.
            return view.role() == Role.LEADER ? refusal : null;
        }
        if (told.supportedLevel() == 0) {
            return new Refused(
                    Reason.VERSION,
                    node + " has a release or a storage that knows no cluster ids, and this is cluster " + own);
        }
        if (told.isBound() || (told.hasData() && refusal != null)) {
            String other = told.isBound() ? "cluster " + told.cluster() : "a cluster without an id";
            boolean mayBeDamaged = !told.isBound() && view.membership().dataOf(node) == 0;
            return new Refused(
                    Reason.CLUSTER,
                    node + " belongs to " + other + ", and " + view.self() + " to cluster " + own
                            + (mayBeDamaged ? orDamaged(node) : ""));
        }
        if (refusal == null) {
            return null;
        }
        return view.membership().dataOf(node) == 0
                ? new Refused(Reason.SENDER, node + " is empty, and no leader has admitted it yet")
                : new Refused(
                        Reason.INCARNATION, node + " lost its data, or was started in another directory: it is empty");
    }

    /** A log that is damaged before it has the cluster's id cannot be told from the log of a cluster without one. */
    private static String orDamaged(NodeId node) {
        return "; or the log of " + node + " was damaged before its first admission";
    }
}
