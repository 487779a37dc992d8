package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.rsocket.RSocket;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Optional;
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

    /** The other host answers only when it has an id. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    /** Emits the connection if it may be used, and closes it otherwise. */
    Mono<RSocket> admit(RSocket socket, Scheduler timers) {
        Optional<ClusterIdentity> own = catalog.clusterIdentity();
        if (own.isPresent()) {
            return require(own.get().id(), socket)
                    .timeout(
                            ANSWER_TIMEOUT,
                            Mono.error(() -> new ProtocolException("it has not told its cluster id in time")),
                            timers)
                    .doOnError(failure -> socket.dispose())
                    .doOnCancel(socket::dispose)
                    .thenReturn(socket);
        }
        // A host that has not joined yet may ask to be added, so its connections are checked afterwards.
        catalog.clusterIds()
                .next()
                .flatMap(id -> require(id, socket))
                .takeUntilOther(socket.onClose().onErrorComplete())
                .subscribe(none -> {}, failure -> {
                    LOG.debug("Closing a connection from before this host joined: {}", failure.toString());
                    socket.dispose();
                });
        return Mono.just(socket);
    }

    private Mono<Void> require(ClusterId own, RSocket socket) {
        return socket.requestStream(
                        ClientRequest.of(ClientRequest.Operation.IDENTITY).payload(prefix))
                .map(NodeDiscovery::text)
                .single()
                .map(ClusterId::parse)
                .filter(other -> !other.equals(own))
                .flatMap(other -> Mono.error(
                        new ProtocolException("it belongs to cluster " + other + ", but this host to " + own)));
    }
}
