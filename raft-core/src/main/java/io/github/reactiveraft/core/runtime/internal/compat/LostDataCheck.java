package io.github.reactiveraft.core.runtime.internal.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which members have met this node with other data. Such a node follows the leader and looks healthy, but neither
 * its vote nor its copy of the log counts; so it must report that itself. On the loop only.
 */
public final class LostDataCheck {

    private static final Logger LOG = LoggerFactory.getLogger(LostDataCheck.class);

    private final NodeId self;
    private final StatusPublisher publisher;
    private final SortedSet<NodeId> peers = new TreeSet<>();
    private volatile @Nullable RaftException problem;

    public LostDataCheck(NodeId self, StatusPublisher publisher) {
        this.self = self;
        this.publisher = publisher;
    }

    /** A member answered with its status, or refused. */
    public void heard(PeerReply reply) {
        NodeId peer = reply.from().node();
        if (reply.response() instanceof Refused refused && refused.reason() == Refused.Reason.INCARNATION) {
            if (peers.add(peer)) {
                LOG.error("node={} {}", self, describe());
                show(new RaftException.Unavailable(describe()));
            }
        } else if (reply.response() instanceof Status) {
            forget(peer);
        }
    }

    /** A member counts this node now, or was removed. */
    void forget(NodeId peer) {
        if (peers.remove(peer)) {
            show(peers.isEmpty() ? null : new RaftException.Unavailable(describe()));
        }
    }

    private void show(@Nullable RaftException objection) {
        problem = objection;
        publisher.objection(objection);
    }

    /** Why members do not count this node; null if they do. From any thread. */
    @Nullable
    public RaftException problem() {
        return problem;
    }

    private String describe() {
        return self + " does not count towards the quorum for " + peers
                + ", which knew it with other data: it lost its disk, or was started in another directory, so neither"
                + " its vote nor its copy of the log counts; stop it, and start it in the directory that it had before,"
                + " or, if that is lost, keep the others running, because a majority has to be found among them, and"
                + " replace it by a member with a new name; if all have readmitEmptyMembers, the leader re-adds it"
                + " by itself";
    }
}
