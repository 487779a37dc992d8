package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remembers the leader that a node has followed last, and whether it has left in order. For one thread. */
public final class FormerLeader {

    private @Nullable NodeId leader;
    private long term;
    private long resignedTerm;

    public void onHeard(NodeId heard, long ledTerm) {
        leader = heard;
        term = ledTerm;
    }

    /** The leader has announced that it hands over, or is being shut down. */
    public void onResigning() {
        resignedTerm = term;
    }

    /** Forgets the former leader, because this node leads now. Returns it if it was lost without a handover. */
    public Optional<NodeId> takeLost() {
        Optional<NodeId> lost = Optional.ofNullable(leader).filter(known -> term != resignedTerm);
        leader = null;
        return lost;
    }
}
