package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.internal.NodeAsHost;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;

/**
 * The meters of one node: {@code new RaftMetrics(node).bindTo(registry)}. They have the tag {@code node}, and are
 * removed from their registries when the node stops or this binder is closed. Thread-safe.
 */
public final class RaftMetrics implements MeterBinder, AutoCloseable {

    private final HostMetrics metrics;

    /** Creates a binder for the meters of a node. Nothing is measured until {@link #bindTo} is called. */
    public RaftMetrics(RaftNode<?, ?, ?> node) {
        this(node, Tags.empty());
    }

    /** Creates a binder that adds these tags to every meter of the node, for example the name of the cluster. */
    public RaftMetrics(RaftNode<?, ?, ?> node, Iterable<Tag> tags) {
        metrics = new HostMetrics(new NodeAsHost(Objects.requireNonNull(node, "node"), node.groupName()), tags);
    }

    /**
     * Registers the meters.
     *
     * @throws IllegalArgumentException if the registry already has the meters of a node with the same tags, or the node
     *     cannot be measured
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        metrics.bindTo(registry);
    }

    /** Removes the meters, and stops measuring permanently. The node keeps running. */
    @Override
    public void close() {
        metrics.close();
    }
}
