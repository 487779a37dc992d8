package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.exceptions.ApplicationErrorException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;

/**
 * Handles the requests that clients send to a new leader, so that the JVM loads and links the code for them before a
 * fail-over (ADR 0036). They pass no socket and reach no node.
 */
public final class RequestWarmUp {

    private static final Logger LOG = LoggerFactory.getLogger(RequestWarmUp.class);
    private static final String NAME = "warm-up";

    /** Once in a JVM, for the first node that warms up. Without it, a new leader only answers a little later. */
    public static final Mono<Void> ONCE =
            Mono.<Void>fromRunnable(RequestWarmUp::run).cache();

    private RequestWarmUp() {}

    /** Catches a LinkageError, which Reactor would not signal: later transports would wait for ever. */
    private static void run() {
        try {
            requests().toFuture().getNow(0L);
        } catch (RuntimeException | LinkageError failure) {
            LOG.warn("The first fail-over may be slower, because the warm-up failed", failure);
        }
    }

    /** Ends on the subscriber's thread, and emits the number of requests that were answered or refused. */
    static Mono<Long> requests() {
        return Mono.using(EmbeddedChannel::new, RequestWarmUp::requests, EmbeddedChannel::finishAndReleaseAll);
    }

    private static Mono<Long> requests(EmbeddedChannel channel) {
        Sender self = new Sender(NodeId.of(NAME), Incarnation.of(1));
        LocalNode local = new LocalNode(NAME, NAME, self, Batch.MAX_BYTES, Batch.MAX_BYTES);
        FrameConnection connection = FrameConnection.outgoing(Connection.from(channel), WireFormat.PAYLOAD_BYTES);
        RSocket handler =
                new ClientRequestHandler(local, ClientGateway.NONE, node -> "", connection, Permissions.all());
        String prefix = ClientRequest.prefix(NAME, NAME);
        BatchItem submit = new BatchItem(new Ticket(1, 1, 0), Bytes.of(new byte[1]));
        return Flux.just(
                        handler.requestStream(ClientRequest.leadersAndMembers().payload(prefix))
                                .next(),
                        handler.requestResponse(ClientRequest.of(submit).payload(prefix)),
                        handler.requestResponse(ClientRequest.batch(List.of(submit, submit), prefix)))
                .concatMap(answer -> answer.map(Payload::release).onErrorReturn(ApplicationErrorException.class, false))
                .count();
    }
}
