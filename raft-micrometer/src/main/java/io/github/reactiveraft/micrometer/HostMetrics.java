package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.host.RaftHost;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * The meters of a host: {@code new HostMetrics(host).bindTo(registry)}. Replicas are added up by the tag {@code kind},
 * so the number of meters does not grow with the groups. All have the tag {@code node}, and leave their registries when
 * the host ends or this is closed. For any thread.
 */
public final class HostMetrics implements MeterBinder, AutoCloseable {

    private final RaftHost host;
    private final Tags tags;
    private final Disposable.Composite bindings = Disposables.composite();

    /** Measures nothing before {@link #bindTo}. */
    public HostMetrics(RaftHost host) {
        this(host, Tags.empty());
    }

    /** With more tags for every meter, such as the name of the cluster. */
    public HostMetrics(RaftHost host, Iterable<Tag> tags) {
        this.host = Objects.requireNonNull(host, "host");
        this.tags = Tags.of("node", host.id().value()).and(tags);
    }

    /**
     * Registers the meters. Those of a kind appear with its first replica on this host, and then stay.
     *
     * @throws IllegalArgumentException if the registry has the meters of a host with the same tags
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        if (registry.find("raft.groups").tags(tags).gauge() != null) {
            throw new IllegalArgumentException("The registry has the meters of " + tags
                    + " already: bind a host once, and give hosts of the same name different tags");
        }
        MeterSet meters = new MeterSet(registry, tags);
        RaftMetrics.addReadiness(meters, host::health);
        new PlacementMeters(host, registry.config().clock()).addTo(meters);
        keep(meters);
        Map<String, KindMeters> kinds = new HashMap<>();
        keep(host.replicas()
                .flatMap(
                        replica -> kinds.computeIfAbsent(replica.kind(), kind -> register(registry, kind))
                                .measure(replica.node()),
                        Integer.MAX_VALUE)
                .subscribe());
        // The host has logged why it failed.
        keep(host.terminated().subscribe(null, failure -> close(), this::close));
    }

    /** Removes the meters and stops measuring, for good. The host goes on. */
    @Override
    public void close() {
        bindings.dispose();
    }

    private KindMeters register(MeterRegistry registry, String kind) {
        MeterSet meters = new MeterSet(registry, tags.and("kind", kind));
        KindMeters ofKind = new KindMeters(meters);
        keep(meters);
        return ofKind;
    }

    private void keep(Disposable binding) {
        if (!bindings.add(binding)) {
            binding.dispose();
        }
    }
}
