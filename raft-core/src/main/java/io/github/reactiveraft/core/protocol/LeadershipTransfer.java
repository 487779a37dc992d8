package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Leadership transfer (thesis §3.10). The leader accepts nothing more, brings the most up-to-date peer fully up to
 * date, and asks it to start an election at once. A transfer ends with the leadership, or when it takes too long.
 */
final class LeadershipTransfer {

    /** The leader waits for its own disk during so many answers of the successor: enough for a sound disk. */
    private static final int MAX_WAITED_ANSWERS = 3;

    private @Nullable NodeId successor;
    private boolean isAsked;

    /** How many answers of the successor have shown that it has the whole log. */
    private int waitedAnswerCount;

    /** Whether the leader rejects proposals and reads. */
    boolean isUnderWay() {
        return successor != null;
    }

    void begin(NodeId next) {
        successor = next;
        isAsked = false;
        waitedAnswerCount = 0;
    }

    /** A peer has answered that its disk has the whole log. */
    void onComplete(NodeId peer) {
        // The count stops at its limit, because more would only give the exhaustive search endless states.
        if (peer.equals(successor) && !isAsked && waitedAnswerCount <= MAX_WAITED_ANSWERS) {
            waitedAnswerCount++;
        }
    }

    /**
     * If the successor was asked already, it may still start an election, and depose this leader like any candidate.
     */
    void end() {
        successor = null;
    }

    /**
     * Returns the successor once, when the whole log is on its disk; otherwise null. The leader first commits that log,
     * so that its callers get their results. But it does not wait long for that, because its own slow disk may be the
     * very reason for the transfer.
     */
    @Nullable
    NodeId due(Commitment commitment, long lastIndex) {
        NodeId next = successor;
        if (next == null || isAsked) {
            return null;
        }
        boolean isAllCommitted = commitment.commitIndex() == lastIndex;
        boolean hasWholeLog = commitment.matchIndex(next) == lastIndex;
        isAsked = hasWholeLog && (isAllCommitted || waitedAnswerCount > MAX_WAITED_ANSWERS);
        return isAsked ? next : null;
    }
}
