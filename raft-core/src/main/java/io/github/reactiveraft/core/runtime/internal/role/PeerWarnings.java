package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what is wrong with a peer, once for each kind during one leadership. On the loop only. */
final class PeerWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationPipeline.class);

    private final LeaderContext leadership;
    private final NodeId peer;
    private boolean hasWarned;
    private boolean hasWarnedOfLoss;

    PeerWarnings(LeaderContext leadership, NodeId peer) {
        this.leadership = leadership;
        this.peer = peer;
    }

    void problem(String problem) {
        if (!hasWarned) {
            hasWarned = true;
            warn(problem);
        }
    }

    /** The peer gets the entries again; but they may have been committed only because it had them. */
    void lostEntry(long index) {
        if (!hasWarnedOfLoss) {
            hasWarnedOfLoss = true;
            warn("index=" + index + " is gone from its log, though it was on its disk; it is sent again."
                    + " Was an older copy of its directory put back?");
        }
    }

    private void warn(String problem) {
        LOG.warn(
                "node={} term={} peer={} {}",
                leadership.group().logName(),
                leadership.view().term(),
                peer,
                problem);
    }
}
