package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * The meters of one node: {@code new RaftMetrics(node).bindTo(registry)}. They have the tag {@code node}, and leave
 * their registries when the node ends or this is closed. For any thread.
 */
public final class RaftMetrics implements MeterBinder, AutoCloseable {

    private final RaftNode<?, ?, ?> node;
    private final Tags tags;
    private final Disposable.Composite bindings = Disposables.composite();

    /** Measures nothing before {@link #bindTo}. */
    public RaftMetrics(RaftNode<?, ?, ?> node) {
        this(node, Tags.empty());
    }

    /** With more tags for every meter, such as the name of the cluster. */
    public RaftMetrics(RaftNode<?, ?, ?> node, Iterable<Tag> tags) {
        this.node = Objects.requireNonNull(node, "node");
        this.tags = Tags.of("node", node.id().value()).and(tags);
    }

    /**
     * Registers the meters.
     *
     * @throws IllegalArgumentException if the registry has the meters of a node with the same tags, or the node cannot
     *     be measured
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        if (registry.find("raft.leader").tags(tags).gauge() != null) {
            throw new IllegalArgumentException("The registry has the meters of " + tags
                    + " already: bind a node once, and give nodes of the same name different tags");
        }
        MeterSet meters = new MeterSet(registry, tags);
        NodeMetrics metrics = node.measure(new EventMeters(meters, "raft")).orElse(null);
        if (metrics == null) {
            meters.dispose();
            throw new IllegalArgumentException(
                    node.getClass().getName() + " cannot be measured: pass the node that RaftServer has started");
        }
        addStatus(meters);
        addLoad(meters, metrics);
        Disposable binding = Disposables.composite(metrics, meters);
        if (!bindings.add(binding)) {
            binding.dispose();
            return;
        }
        // The node has logged why it failed.
        bindings.add(node.terminated().subscribe(null, failure -> close(), this::close));
    }

    private void addStatus(MeterSet meters) {
        meters.gauge("raft.leader", "1 if this node leads", () -> node.status().role() == Role.LEADER ? 1 : 0);
        meters.gauge("raft.term", "The current term", () -> node.status().term());
        meters.gauge(
                "raft.commit.index",
                "The last committed entry",
                () -> node.status().commitIndex());
        meters.gauge("raft.commit.lag", "Entries on this disk that are not known to be committed", () -> {
            RaftStatus status = node.status();
            return Math.max(0, status.lastIndex() - status.commitIndex());
        });
        addReadiness(meters, node::health);
    }

    static void addReadiness(MeterSet meters, Supplier<Health> health) {
        for (Health.Readiness state : EnumSet.complementOf(EnumSet.of(Health.Readiness.STOPPED))) {
            meters.gauge(
                    "raft.readiness",
                    "1 for the state that the node is in",
                    () -> health.get().readiness() == state ? 1 : 0,
                    "state",
                    state.name().toLowerCase(Locale.ROOT));
        }
    }

    private static void addLoad(MeterSet meters, NodeMetrics metrics) {
        meters.gauge(
                "raft.apply.lag",
                "Entries that the leader has committed and this node has not applied",
                metrics::applyLag);
        meters.timeGauge(
                "raft.quorum.silence", "Time since a majority answered, or a leader was heard", metrics::quorumSilence);
        meters.gauge("raft.sessions", "Client sessions in the state", metrics::sessionCount);
        meters.gauge("raft.watchers", "Watches that this node serves", metrics::watcherCount);
        meters.gauge("raft.degraded.tasks", "Tasks that keep failing in the background", metrics::failingTaskCount);
        addQueue(meters, "unwritten", metrics::unwritten);
        addQueue(meters, "uncommitted", metrics::uncommitted);
    }

    private static void addQueue(MeterSet meters, String name, Supplier<NodeMetrics.Backlog> queue) {
        meters.gauge(
                "raft.queue.entries", "Entries that wait", () -> queue.get().count(), "queue", name);
        meters.gauge(
                "raft.queue.bytes",
                "Size of the entries that wait",
                () -> queue.get().bytes(),
                "queue",
                name);
    }

    /** Removes the meters and stops measuring, for good. The node goes on. */
    @Override
    public void close() {
        bindings.dispose();
    }
}
