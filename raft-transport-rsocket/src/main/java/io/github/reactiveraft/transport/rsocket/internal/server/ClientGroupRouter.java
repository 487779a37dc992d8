package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Serves one client's connection to a host. It finds the group anew for each request, because replicas come and go.
 * Each group has its own limit of requests in flight. Used on the thread of the connection.
 */
final class ClientGroupRouter implements RSocket {
    /** Beyond so many, the counters of groups without requests are dropped. */
    private static final int KEPT_COUNTERS = 8_192;

    private final LocalNode local;
    private final HostHandler host;
    private final Function<NodeId, String> addresses;
    private final FrameConnection connection;
    private final Permissions<Authorizer.Request> permissions;
    private final Map<String, AtomicInteger> inFlight = new HashMap<>();
    private final RSocket catalog;

    ClientGroupRouter(
            LocalNode local,
            HostHandler host,
            Function<NodeId, String> addresses,
            FrameConnection connection,
            Permissions<Authorizer.Request> permissions) {
        this.local = local;
        this.host = host;
        this.addresses = addresses;
        this.connection = connection;
        this.permissions = permissions;
        this.catalog = new ClientRequestHandler(
                local, host.clients(), addresses, connection, claim -> permissions.refusalOf(ofCatalog(claim)));
    }

    /** The commands of the catalog create and delete groups. */
    private Authorizer.Request ofCatalog(Authorizer.Request claim) {
        return Authorizer.Request.of(
                        claim.access() == Authorizer.Access.READ ? Authorizer.Access.READ : Authorizer.Access.ADMIN)
                .inGroup(local.group());
    }

    @Override
    public Mono<Payload> requestResponse(Payload payload) {
        return route(payload, RSocket::requestResponse, Mono::error);
    }

    @Override
    public Flux<Payload> requestStream(Payload payload) {
        return route(payload, RSocket::requestStream, Flux::error);
    }

    private <P> P route(Payload payload, BiFunction<RSocket, Payload, P> interaction, Function<Throwable, P> refusal) {
        RSocket handler;
        try {
            String group = ClientRequest.groupOf(payload, local.cluster());
            handler = group == null || group.equals(local.group()) ? catalog : handlerOf(group);
        } catch (RaftException refused) {
            payload.release();
            return refusal.apply(ClientErrors.encode(refused, connection.wantsReasons()));
        }
        return interaction.apply(handler, payload);
    }

    private RSocket handlerOf(String group) {
        RaftException hidden = permissions.refusalOfGroup(group);
        if (hidden != null) {
            throw hidden;
        }
        ClientGateway gateway = host.clients(group);
        if (inFlight.size() > KEPT_COUNTERS) {
            inFlight.values().removeIf(count -> count.get() == 0);
        }
        return new ClientRequestHandler(
                new LocalNode(local.cluster(), group, local.self(), local.entryBytes(), local.batchBytes()),
                gateway,
                addresses,
                connection,
                permissionsIn(group),
                inFlight.computeIfAbsent(group, name -> new AtomicInteger()));
    }

    private Permissions<Authorizer.Request> permissionsIn(String group) {
        return permissions.allowsAll() ? permissions : claim -> permissions.refusalOf(claim.inGroup(group));
    }
}
