package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Keeps a host's own client among the hosts of its cluster. Another cluster of the same name may run at the addresses
 * of hosts that were removed, and an ordinary client would take it for a replacement. A running host never changes its
 * id, so each connection is checked once.
 *
 * @param catalog this host's replica of the catalog
 * @param prefix of the catalog's routes
 */
record SameClusterCheck(ClientGateway catalog, String prefix) {
    private static final Logger LOG = LoggerFactory.getLogger(SameClusterCheck.class);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    /** Emits the connection if it may be used, and closes it otherwise. */
    Mono<RSocket> admit(RSocket socket, Scheduler timers) {
        Optional<ClusterIdentity> own = catalog.clusterIdentity();
        if (own.isEmpty()) {
            checkAfterJoining(socket);
            return Mono.just(socket);
        }
        AtomicBoolean hasPassed = new AtomicBoolean();
        return Mono.defer(() -> socket.requestResponse(identityRequest()))
                .map(answer -> NodeReport.parse("", NodeDiscovery.text(answer)))
                .flatMap(report -> requireSame(own.get().id(), report.clusterId()))
                .timeout(
                        ANSWER_TIMEOUT,
                        Mono.error(() -> new SocketTimeoutException("it has not told its cluster id in time")),
                        timers)
                .doOnSuccess(none -> hasPassed.set(true))
                // Only after a cancellation has reached the request, or its failure would be logged as dropped.
                .doFinally(end -> {
                    if (!hasPassed.get()) {
                        socket.dispose();
                    }
                })
                .thenReturn(socket);
    }

    /** A host that has not joined yet may ask to be added. The stream answers when the other host has an id too. */
    private void checkAfterJoining(RSocket socket) {
        catalog.clusterIds()
                .next()
                .flatMap(own -> socket.requestStream(identityRequest())
                        .map(NodeDiscovery::text)
                        .single()
                        .flatMap(other -> requireSame(own, ClusterId.parse(other))))
                .takeUntilOther(socket.onClose().onErrorComplete())
                .subscribe(none -> {}, failure -> {
                    LOG.debug("Closing a connection from before this host joined: {}", failure.toString());
                    socket.dispose();
                });
    }

    private Payload identityRequest() {
        return ClientRequest.of(ClientRequest.Operation.IDENTITY).payload(prefix);
    }

    private static Mono<Void> requireSame(ClusterId own, @Nullable ClusterId other) {
        return own.equals(other)
                ? Mono.empty()
                : Mono.error(new ProtocolException(
                        other == null
                                ? "it has not joined a cluster yet"
                                : "it belongs to cluster " + other + ", but this host to " + own
                                        + ": take it out of this host's peers, and restart this host"));
    }
}
