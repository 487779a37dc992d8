package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.ClusterPin;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the requests of one client's connection that are pinned to another cluster. A node's id only goes from none
 * to one, so an admitted request costs a comparison. Used on the thread of the connection.
 */
public final class ClusterIdCheck implements ClientRequest.PinCheck {

    private final NodeId self;
    private final ClientGateway gateway;
    private @Nullable String admittedId;
    private boolean isAdmittedWithoutId;

    public ClusterIdCheck(NodeId self, ClientGateway gateway) {
        this.self = self;
        this.gateway = gateway;
    }

    /** A node without an id refuses too: it may get another one while the request waits for a leader. */
    @Override
    public void requireId(String id) {
        if (!id.equals(admittedId)) {
            ClusterId wanted = ClusterId.parse(id);
            ClusterId own = NodeReport.clusterIdOf(gateway);
            if (own == null || !own.equals(wanted)) {
                throw refusal(own, wanted);
            }
            admittedId = id;
        }
    }

    /** A cluster that gets its first id stays the same, so its members keep serving the connections that they had. */
    @Override
    public void requireNoId() {
        if (!isAdmittedWithoutId) {
            ClusterId own = NodeReport.clusterIdOf(gateway);
            if (own != null) {
                throw refusal(own, null);
            }
            isAdmittedWithoutId = NodeReport.hasLeader(gateway);
        }
    }

    private RaftException refusal(@Nullable ClusterId own, @Nullable ClusterId wanted) {
        return FailureReason.OTHER_CLUSTER_ID.attachTo(new RaftException.Unavailable(
                ClientErrors.OTHER_CLUSTER + ClusterPin.refusal(self.value(), own, wanted)));
    }
}
