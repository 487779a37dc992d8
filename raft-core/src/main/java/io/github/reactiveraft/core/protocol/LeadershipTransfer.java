package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Leadership transfer (thesis §3.10). The leader accepts nothing more, brings the most up-to-date peer fully up to
 * date, and asks it to start an election at once. A transfer ends with the leadership, or when it takes too long.
 */
final class LeadershipTransfer {

    private @Nullable NodeId successor;
    private boolean isAsked;

    /** Whether the leader rejects proposals and reads. */
    boolean isUnderWay() {
        return successor != null;
    }

    void begin(NodeId next) {
        successor = next;
        isAsked = false;
    }

    /**
     * If the successor was asked already, it may still start an election, and depose this leader like any candidate.
     */
    void end() {
        successor = null;
    }

    /** Returns the successor once, when the whole log is committed and on its disk; otherwise null. */
    @Nullable
    NodeId due(Commitment commitment, long lastIndex) {
        NodeId next = successor;
        if (next == null || isAsked) {
            return null;
        }
        boolean isAllCommitted = commitment.commitIndex() == lastIndex;
        boolean hasWholeLog = commitment.matchIndex(next) == lastIndex;
        isAsked = isAllCommitted && hasWholeLog;
        return isAsked ? next : null;
    }
}
