package io.github.reactiveraft.core.runtime.internal.compat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Founded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

/**
 * Knows whether this node was removed. Its log says so, unless it was down: then no leader sends it entries any more,
 * and other members tell it. Such a node starts no election, until a leader makes contact because it was added again.
 */
public final class RemovalCheck {

    private static final Logger LOG = LoggerFactory.getLogger(RemovalCheck.class);

    private final NodeId self;
    private final RaftLoop loop;
    private final StatusPublisher publisher;
    /** The index of the latest membership without this node that any member has told of. */
    private volatile long removedAt;

    private boolean isReported;

    public RemovalCheck(NodeId self, RaftLoop loop, StatusPublisher publisher) {
        this.self = self;
        this.loop = loop;
        this.publisher = publisher;
    }

    /**
     * A node has answered an introduction; on the loop only. Only members are believed: a cluster may have gone on
     * without others, after the loss of a majority, and these know later memberships of their own.
     */
    void heard(PeerReply reply) {
        if (reply.response() instanceof Founded founded
                && loop.view().membership().hasMember(reply.from().node())) {
            removedAt = Math.max(removedAt, founded.removedAt());
            report();
        }
    }

    /** What to do because this node was removed; null if it was not. From any thread. */
    public @Nullable RaftException problem() {
        RaftView view = loop.view();
        Membership membership = view.membership();
        if (!membership.hasMember(self)) {
            // A node that is being added comes across the memberships from before that.
            boolean wasMember = view.memberships().hasNamed(self, view.binding().directory(), Long.MAX_VALUE)
                    || view.memberships().at(0).hasMember(self);
            return wasMember || (removedAt > 0 && view.leader() == null)
                    ? removed(", whose members are " + membership)
                    : null;
        }
        return isRemovedUnknowingly(view) ? removed(" while it was down") : null;
    }

    private RaftException removed(String how) {
        return new RaftException.Unavailable(
                self + " was removed from the cluster" + how + ": stop it, or add it again");
    }

    private boolean isRemovedUnknowingly(RaftView view) {
        return removedAt > view.memberships().index() && view.leader() == null;
    }

    /** Keeps the status of the node up to date. */
    public Flux<RaftView> reports() {
        return loop.milestones().doOnNext(view -> report());
    }

    private void report() {
        RaftException problem = problem();
        if (problem != null && !isReported) {
            LOG.warn("node={} {}", self, problem.getMessage());
        }
        if (problem != null || isReported) {
            publisher.removal(problem);
        }
        isReported = problem != null;
    }
}
