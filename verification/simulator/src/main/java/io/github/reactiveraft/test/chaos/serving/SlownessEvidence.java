package io.github.reactiveraft.test.chaos.serving;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.internal.group.Slowness;
import java.util.Optional;

/** Reads what a node has measured of its own speed, which its reports tell only in words. */
public final class SlownessEvidence {

    private SlownessEvidence() {}

    /** The evidence that a node is slow, confirmed or not; empty if it has none. */
    public static Optional<Slowness> of(RaftNode<?, ?, ?> node) {
        return node instanceof RunningNode<?, ?, ?> running
                ? Optional.ofNullable(
                        running.control().context().probations().slowMembers().get(node.id()))
                : Optional.empty();
    }
}
