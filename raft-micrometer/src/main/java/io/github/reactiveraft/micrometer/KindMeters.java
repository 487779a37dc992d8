package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import reactor.core.publisher.Mono;

/** The meters of a host's replicas of one kind. They share the counters, which thus never fall when a replica ends. */
final class KindMeters {

    private final Map<RaftNode<?, ?, ?>, NodeMetrics> replicas = new ConcurrentHashMap<>();
    private final EventMeters events;

    KindMeters(MeterSet meters) {
        events = new EventMeters(meters, "raft.host");
        meters.gauge("raft.host.replicas", "Replicas that run on this host", replicas::size);
        meters.gauge(
                "raft.host.leaders",
                "Groups that this host leads",
                () -> replicas.keySet().stream()
                        .filter(node -> node.status().role() == Role.LEADER)
                        .count());
        meters.gauge(
                "raft.host.apply.lag",
                "The most committed entries that any replica has not applied",
                () -> each(NodeMetrics::applyLag).max().orElse(0));
        meters.gauge("raft.host.sessions", "Client sessions in the states", sum(NodeMetrics::sessionCount));
        meters.gauge("raft.host.watchers", "Watches that this host serves", sum(NodeMetrics::watcherCount));
        meters.gauge(
                "raft.host.degraded.tasks",
                "Tasks of replicas that keep failing in the background",
                sum(NodeMetrics::failingTaskCount));
        addQueue(meters, "unwritten", NodeMetrics::unwritten);
        addQueue(meters, "uncommitted", NodeMetrics::uncommitted);
    }

    /** Includes a replica until it ends or this is cancelled. The host reports why one has failed. */
    Mono<Void> measure(RaftNode<?, ?, ?> node) {
        return Mono.using(
                () -> replicas.computeIfAbsent(
                        node, added -> added.measure(events).orElseThrow()),
                metrics -> node.terminated().onErrorComplete(RaftException.class),
                metrics -> {
                    replicas.remove(node);
                    metrics.dispose();
                });
    }

    private void addQueue(MeterSet meters, String name, Function<NodeMetrics, NodeMetrics.Backlog> queue) {
        meters.gauge(
                "raft.host.queue.entries",
                "Entries that wait",
                sum(one -> queue.apply(one).count()),
                "queue",
                name);
        meters.gauge(
                "raft.host.queue.bytes",
                "Size of the entries that wait",
                sum(one -> queue.apply(one).bytes()),
                "queue",
                name);
    }

    private Supplier<Number> sum(ToLongFunction<NodeMetrics> value) {
        return () -> each(value).sum();
    }

    private LongStream each(ToLongFunction<NodeMetrics> value) {
        return replicas.values().stream().mapToLong(value);
    }
}
