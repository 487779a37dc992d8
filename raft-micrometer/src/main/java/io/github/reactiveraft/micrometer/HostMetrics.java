package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.RaftHost;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * The meters of a host: {@code new HostMetrics(host).bindTo(registry)}. The values of all replicas of one kind are
 * combined under the tag {@code kind}, so the number of meters does not grow with the groups. All have the tag
 * {@code node}, and are removed from their registries when the host stops or this binder is closed. Thread-safe.
 *
 * <p>A {@link RaftHost#singleNode single node} gets the meters of {@link RaftMetrics} instead.
 */
public final class HostMetrics implements MeterBinder, AutoCloseable {

    private final RaftHost host;
    private final Tags tags;
    private final Disposable.Composite bindings = Disposables.composite();

    /** Creates a binder for the meters of a host. Nothing is measured until {@link #bindTo} is called. */
    public HostMetrics(RaftHost host) {
        this(host, Tags.empty());
    }

    /** Creates a binder that adds these tags to every meter of the host, for example the name of the cluster. */
    public HostMetrics(RaftHost host, Iterable<Tag> tags) {
        this.host = Objects.requireNonNull(host, "host");
        this.tags = Tags.of("node", host.id().value()).and(tags);
    }

    /**
     * Registers the meters. The meters for a kind of group appear with the first replica of that kind on this host, and
     * then stay.
     *
     * @throws IllegalArgumentException if the registry already has the meters of a host with the same tags, or a single
     *     node cannot be measured
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        Optional<RaftNode<?, ?, ?>> single = host.singleNode();
        if (registry.find(single.isPresent() ? "raft.leader" : "raft.groups")
                        .tags(tags)
                        .gauge()
                != null) {
            throw new IllegalArgumentException("The registry has the meters of " + tags
                    + " already: bind a node or host once, and give those of the same name different tags");
        }
        MeterSet meters = new MeterSet(registry, tags);
        try {
            addReadiness(meters);
            new ProblemMeters(host, registry.config().clock(), meters).register();
            keep(single.isPresent() ? ReplicaMeters.ofNode(meters, single.get()) : addGroups(registry, meters));
        } catch (IllegalArgumentException unmeasurable) {
            meters.dispose();
            throw unmeasurable;
        }
        keep(meters);
        // The host has logged why it failed.
        keep(host.terminated().subscribe(null, failure -> close(), this::close));
    }

    /** Removes the meters, and stops measuring permanently. The host keeps running. */
    @Override
    public void close() {
        bindings.dispose();
    }

    private void addReadiness(MeterSet meters) {
        for (Health.Readiness state : EnumSet.complementOf(EnumSet.of(Health.Readiness.STOPPED))) {
            meters.gauge(
                    "raft.readiness",
                    "1 for the state that the node is in",
                    () -> host.health().readiness() == state ? 1 : 0,
                    "state",
                    state.name().toLowerCase(Locale.ROOT));
        }
    }

    private Disposable addGroups(MeterRegistry registry, MeterSet meters) {
        new PlacementMeters(host, registry.config().clock()).addTo(meters);
        Map<String, ReplicaMeters> kinds = new HashMap<>();
        return host.replicas()
                .flatMap(
                        replica -> kinds.computeIfAbsent(replica.kind(), kind -> register(registry, kind))
                                .measure(replica.node()),
                        Integer.MAX_VALUE)
                .subscribe();
    }

    private ReplicaMeters register(MeterRegistry registry, String kind) {
        MeterSet meters = new MeterSet(registry, tags.and("kind", kind));
        ReplicaMeters ofKind = ReplicaMeters.ofKind(meters);
        keep(meters);
        return ofKind;
    }

    private void keep(Disposable binding) {
        if (!bindings.add(binding)) {
            binding.dispose();
        }
    }
}
