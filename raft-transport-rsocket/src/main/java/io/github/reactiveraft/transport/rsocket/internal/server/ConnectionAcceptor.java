package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.compat.LegacyCaller;
import io.github.reactiveraft.transport.rsocket.internal.connection.DeadConnectionHandler;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.connection.MemoryBudget;
import io.github.reactiveraft.transport.rsocket.internal.tls.ConnectionAuthorizer;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.channel.Channel;
import io.rsocket.ConnectionSetupPayload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketServer;
import io.rsocket.exceptions.RejectedSetupException;
import io.rsocket.frame.decoder.PayloadDecoder;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;

/** Serves the connections that a node has accepted. The setup frame says whether a member or a client has connected. */
public final class ConnectionAcceptor {

    private static final List<String> SETUP_MIMES =
            List.of(ClientRequest.SETUP_MIME, WireFormat.MEMBER_MIME, LegacyCaller.MIME);

    /** Turns off RSocket's timeout for the first frame, which uses a global scheduler. The connection has its own. */
    private static final Duration NEVER = Duration.ofDays(36_500);

    private final LocalNode local;
    private final RequestHandler handler;
    private final Function<NodeId, String> addresses;
    private final MemoryBudget budget;
    private final LongSupplier nanos;
    private final RefusalLog refusals;

    /** @param authorizer null without TLS */
    private record Accepted(
            Channel channel,
            FrameConnection frames,
            @Nullable ConnectionAuthorizer authorizer,
            Runnable onMember) {}

    /**
     * Creates the acceptor of one node.
     *
     * @param addresses of members, empty if unknown
     * @param nanos the clock of the event loops
     */
    public ConnectionAcceptor(
            LocalNode local,
            RequestHandler handler,
            Function<NodeId, String> addresses,
            MemoryBudget budget,
            LongSupplier nanos) {
        this.local = local;
        this.handler = handler;
        this.addresses = addresses;
        this.budget = budget;
        this.nanos = nanos;
        this.refusals = new RefusalLog(local.self().node().value());
    }

    /**
     * Serves a connection until it is closed; to be called on its event loop.
     *
     * @param authorizer null without TLS
     * @param onMember is called if the connection turns out to be that of a member or a host
     */
    public void accept(Connection connection, @Nullable ConnectionAuthorizer authorizer, Runnable onMember) {
        connection.addHandlerLast(DeadConnectionHandler.forAccepted());
        FrameConnection frames = FrameConnection.accepted(connection, WireFormat.PAYLOAD_BYTES, budget, nanos);
        Accepted accepted = new Accepted(connection.channel(), frames, authorizer, onMember);
        RSocketServer.create((setup, sender) -> admit(accepted, setup))
                .payloadDecoder(PayloadDecoder.ZERO_COPY)
                .maxInboundPayloadSize(WireFormat.PAYLOAD_BYTES)
                .fragment(WireFormat.fragmentBytes(local))
                .maxTimeToFirstFrame(NEVER)
                .asConnectionAcceptor(FrameConnection.frameBytes(WireFormat.PAYLOAD_BYTES))
                .apply(frames)
                // A rejected setup is ignored here, because RSocket sends the refusal, and only then closes.
                .onErrorComplete(RejectedSetupException.class)
                .then(Mono.<Void>never())
                .subscribe(connection.disposeSubscriber());
    }

    private Mono<RSocket> admit(Accepted accepted, ConnectionSetupPayload setup) {
        if (!SETUP_MIMES.contains(setup.metadataMimeType()) && !isHostAsClient(setup)) {
            return Mono.error(new RejectedSetupException(LegacyCaller.advice()));
        }
        ConnectionAuthorizer authorizer = accepted.authorizer();
        return authorizer == null
                ? Mono.just(responder(accepted, setup))
                : authorizer.admit(accepted.channel(), () -> responder(accepted, setup));
    }

    private boolean isHostAsClient(ConnectionSetupPayload setup) {
        return handler instanceof HostHandler && ClientRequest.HOST_SETUP_MIME.equals(setup.metadataMimeType());
    }

    private RSocket responder(Accepted accepted, ConnectionSetupPayload setup) {
        ConnectionAuthorizer authorizer = accepted.authorizer();
        FrameConnection connection = accepted.frames();
        if (ClientRequest.SETUP_MIME.equals(setup.metadataMimeType())) {
            Permissions<Authorizer.Request> permissions =
                    authorizer == null ? Permissions.all() : authorizer.client(accepted.channel(), setup);
            return clientResponder(connection, setup, permissions);
        }
        Permissions<NodeId> permissions =
                authorizer == null ? Permissions.all() : authorizer.member(accepted.channel());
        accepted.onMember().run();
        if (isHostAsClient(setup)) {
            return clientResponder(connection, setup, Permissions.all());
        }
        MemberRequestHandler members = new MemberRequestHandler(local, handler, refusals, connection, permissions);
        connection.onClose().subscribe(none -> {}, failure -> {}, members::disconnected);
        connection.refuseWith(members::refusal);
        connection.servesMember();
        return WireFormat.MEMBER_MIME.equals(setup.metadataMimeType())
                ? members.withCaller(true)
                : new LegacyCaller(members.withCaller(false));
    }

    private RSocket clientResponder(
            FrameConnection connection, ConnectionSetupPayload setup, Permissions<Authorizer.Request> permissions) {
        connection.wantsReasons(ClientErrors.WITH_REASONS.equals(setup.getDataUtf8()));
        return handler instanceof HostHandler host
                ? new ClientGroupRouter(local, host, addresses, connection, permissions)
                : new ClientRequestHandler(local, handler.clients(), addresses, connection, permissions);
    }
}
