package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.host.internal.NodeAsHost;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.Objects;

/**
 * The meters of a transport that uses TLS: refusals, the certificate's expiry, failed reloads and plaintext
 * connections. They have the tag {@code node}, and are removed from their registries when the node or host stops.
 */
public final class TlsMetrics implements MeterBinder {

    private final RaftHost host;
    private final SecurityStatus security;
    private final Tags tags;

    /**
     * Creates a binder for the TLS meters of a node, and adds the tags to every meter.
     *
     * @param security the result of {@code security()} of the transport that the node was started with
     */
    public TlsMetrics(RaftNode<?, ?, ?> node, SecurityStatus security, Iterable<Tag> tags) {
        this(new NodeAsHost(node, node.groupName()), security, tags);
    }

    /**
     * Creates a binder for the TLS meters of a host, and adds the tags to every meter.
     *
     * @param security the result of {@code security()} of the transport that the host was started with
     */
    public TlsMetrics(RaftHost host, SecurityStatus security, Iterable<Tag> tags) {
        this.host = host;
        this.security = Objects.requireNonNull(security, "security");
        this.tags = Tags.of("node", host.id().value()).and(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        MeterSet meters = new MeterSet(registry, tags);
        for (RaftException.Denied.Reason reason : RaftException.Denied.Reason.values()) {
            meters.counter(
                    "raft.denials",
                    "Connections and requests that were refused",
                    () -> security.refusals(reason),
                    "reason",
                    reason.name().toLowerCase(Locale.ROOT));
        }
        meters.gauge(
                "raft.tls.expiry",
                "When the certificate expires, in seconds since 1970",
                () -> security.certificateExpiry()
                        .map(end -> (double) end.getEpochSecond())
                        .orElse(Double.NaN));
        meters.gauge(
                "raft.tls.reload.failed",
                "1 if the files cannot be used as they are now",
                () -> security.reloadFailure().isPresent() ? 1 : 0);
        meters.gauge("raft.tls.plain.connections", "Open connections without TLS", security::plainConnections);
        // The node has logged why it failed.
        host.terminated().subscribe(null, failure -> meters.dispose(), meters::dispose);
    }
}
