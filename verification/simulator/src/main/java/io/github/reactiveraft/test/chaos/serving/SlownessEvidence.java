package io.github.reactiveraft.test.chaos.serving;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedHistory;
import java.util.Set;

/** Reads what a node has measured of its own speed, which its reports tell only in words. */
public final class SlownessEvidence {

    private SlownessEvidence() {}

    /** Whether the figures of the latest round say that another member would commit twice as fast as this one. */
    public static boolean isSlowLeader(RaftNode<?, ?, ?> node) {
        if (!(node instanceof RunningNode<?, ?, ?> running)) {
            return false;
        }
        SpeedHistory speeds = running.control().succession().speeds();
        Set<NodeId> voters = running.control().loop().view().membership().voters();
        return new HandoverRule(node.id(), voters, HandoverRule.Callers.ANYWHERE)
                .judge(speeds.latest(), speeds.worst(), 0)
                .isSlow();
    }

    /** Whether one of the last rounds had a figure that was slow enough to matter, and has measured this node. */
    public static boolean hasFigures(RaftNode<?, ?, ?> node) {
        return node instanceof RunningNode<?, ?, ?> running
                && running.control().succession().speeds().worst().of(node.id()).isMeasured();
    }
}
