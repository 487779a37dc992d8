package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.host.internal.NodeAsHost;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.StoredAs;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.Logger;
import reactor.util.Loggers;

/**
 * The meters of services, for their failed work, their quota usage and the backlog of their consumers: {@code new
 * ServiceMetrics(node, tags).bindTo(registry)}. The meters have the tags {@code node} and {@code raft_service}, and are
 * removed from their registries when the node or host stops or this binder is closed. Thread-safe.
 *
 * <p>Every 5 s, it reads the status of each local replica that has applied entries since the last read. That involves
 * no other member.
 */
public final class ServiceMetrics implements MeterBinder, AutoCloseable {

    private static final Logger LOG = Loggers.getLogger(ServiceMetrics.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final RaftHost host;
    private final Set<String> kinds;
    private final Tags tags;
    private final Scheduler timers;
    private final Disposable.Composite bindings = Disposables.composite();

    @StoredAs("raft-status")
    record GetStatus() implements Query<Status> {}

    record Status(
            String service,
            Map<String, Long> consumers,
            @Default("0") long failed,
            long usedBytes,
            long quotaBytes) {}

    /**
     * Creates a binder for a node that runs a service. It adds the tags to every meter, for example the name of the
     * cluster.
     */
    public ServiceMetrics(RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node, Iterable<Tag> tags) {
        this(new NodeAsHost(node, node.groupName()), Set.of(node.groupName()), tags);
    }

    /**
     * Creates a binder for the services on a host. Failed work and backlogs are summed over the host's replicas of a
     * service, such as its shards. The quota usage is that of the fullest replica.
     *
     * @param kinds the names of the host's kinds of groups that run services
     */
    public ServiceMetrics(RaftHost host, Set<String> kinds, Iterable<Tag> tags) {
        this(host, Set.copyOf(kinds), tags, SharedSchedulers.timers());
    }

    ServiceMetrics(RaftHost host, Set<String> kinds, Iterable<Tag> tags, Scheduler timers) {
        this.host = host;
        this.kinds = kinds;
        this.tags = Tags.of("node", host.id().value()).and(tags);
        this.timers = timers;
    }

    /**
     * Starts measuring. The meters of a service and its consumers appear once the status of one of its replicas has
     * been read, and then stay registered.
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        Binding binding = new Binding(new MeterSet(registry, tags));
        Disposable all = Disposables.composite(
                host.replicas()
                        .filter(replica -> kinds.contains(replica.kind()))
                        .flatMap(replica -> binding.measure(replica.node()), Integer.MAX_VALUE)
                        .subscribe(),
                binding);
        if (!bindings.add(all)) {
            all.dispose();
            return;
        }
        // The node or host has logged why it failed.
        bindings.add(host.terminated().subscribe(null, failure -> close(), this::close));
    }

    /** Removes the meters, and stops measuring permanently. The node or host keeps running. */
    @Override
    public void close() {
        bindings.dispose();
    }

    private final class Binding implements Disposable {

        private final MeterSet meters;
        private final Map<RaftNode<?, ?, ?>, Status> latest = new ConcurrentHashMap<>();
        private final Set<List<String>> registered = new HashSet<>();
        private boolean isClosed;

        Binding(MeterSet meters) {
            this.meters = meters;
        }

        /** Includes a replica until it ends. While it does not answer, its last status counts. */
        @SuppressWarnings("unchecked") // The caller has said that it is a service.
        Mono<Void> measure(RaftNode<?, ?, ?> node) {
            ServiceClient client =
                    ServiceClient.of((RaftNode<ServiceMessage, ServiceMessage, ServiceMessage>) node, timers);
            AtomicLong readAt = new AtomicLong(-1);
            Mono<Status> ifChanged = Mono.fromSupplier(() -> node.status().lastApplied())
                    .filter(applied -> applied != readAt.get())
                    .flatMap(applied -> client.read(new GetStatus(), ReadMode.local(ReadToken.at(applied)))
                            .doOnNext(status -> readAt.set(applied)))
                    .doOnError(
                            RaftException.Rejected.class,
                            failure ->
                                    LOG.warn("node={} has no meters of a service: {}", node.id(), failure.getMessage()))
                    .onErrorComplete(RaftException.class);
            return ifChanged
                    .repeatWhen(done -> done.delayElements(INTERVAL, timers))
                    .takeUntilOther(node.terminated().onErrorComplete(RaftException.class))
                    .doOnNext(status -> update(node, status))
                    .doFinally(end -> latest.remove(node))
                    .then();
        }

        private synchronized void update(RaftNode<?, ?, ?> node, Status status) {
            if (isClosed) {
                return;
            }
            latest.put(node, status);
            String service = status.service();
            if (registered.add(List.of(service))) {
                meters.gauge(
                        "raft.service.quota.usage",
                        "The part of its quota that the fullest group of a service has used, from 0 to 1",
                        () -> latest.values().stream()
                                .filter(each -> each.service().equals(service) && each.quotaBytes() > 0)
                                .mapToDouble(each -> (double) each.usedBytes() / each.quotaBytes())
                                .max()
                                .orElse(0),
                        "raft_service",
                        service);
                meters.gauge(
                        "raft.failed.work",
                        "Timers, events and rows of migrations that have failed",
                        sum(service, Status::failed),
                        "raft_service",
                        service);
            }
            for (String consumer : status.consumers().keySet()) {
                if (registered.add(List.of(service, consumer))) {
                    meters.gauge(
                            "raft.consumer.backlog",
                            "Events that wait for a durable consumer",
                            sum(service, each -> each.consumers().getOrDefault(consumer, 0L)),
                            "raft_service",
                            service,
                            "consumer",
                            consumer);
                }
            }
        }

        private Supplier<Number> sum(String service, ToLongFunction<Status> value) {
            return () -> latest.values().stream()
                    .filter(status -> status.service().equals(service))
                    .mapToLong(value)
                    .sum();
        }

        @Override
        public synchronized void dispose() {
            isClosed = true;
            meters.dispose();
        }
    }
}
