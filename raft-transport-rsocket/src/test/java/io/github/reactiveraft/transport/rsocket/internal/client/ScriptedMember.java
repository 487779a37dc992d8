package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.connection.MemoryBudget;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.netty.buffer.ByteBuf;
import io.rsocket.DuplexConnection;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.SocketAcceptor;
import io.rsocket.core.RSocketServer;
import io.rsocket.exceptions.ApplicationErrorException;
import io.rsocket.exceptions.ConnectionErrorException;
import io.rsocket.metadata.CompositeMetadata;
import io.rsocket.metadata.RoutingMetadata;
import io.rsocket.transport.ServerTransport.ConnectionAcceptor;
import io.rsocket.util.DefaultPayload;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.DisposableServer;
import reactor.netty.tcp.TcpServer;

/** A member on the loopback interface that answers each route as the test says, and any other one never. */
final class ScriptedMember implements AutoCloseable {

    static final ClusterId ID = ClusterId.of(1, 1);

    private static final int PAYLOAD_BYTES = 1024 * 1024;

    /** The operations of all requests so far. */
    final List<Operation> asked = new CopyOnWriteArrayList<>();

    private final Map<Operation, Function<String, Mono<String>>> answers = new ConcurrentHashMap<>();
    private final Map<Operation, Flux<Payload>> streams = new ConcurrentHashMap<>();
    private final List<DuplexConnection> connections = new CopyOnWriteArrayList<>();
    private final DisposableServer server;

    /** It begins as a member of the cluster {@link #ID}, and knows no leader. */
    ScriptedMember(String name) {
        answers(Operation.IDENTITY, name + " " + ID + " 3 member");
        ConnectionAcceptor acceptor =
                RSocketServer.create(SocketAcceptor.with(new Responder())).asConnectionAcceptor();
        this.server = TcpServer.create()
                .host("127.0.0.1")
                .port(0)
                .doOnConnection(connection -> accept(acceptor, connection))
                .bindNow(Peers.SOON);
    }

    private final class Responder implements RSocket {

        @Override
        public Mono<Payload> requestResponse(Payload request) {
            String data = request.getDataUtf8();
            return answers.getOrDefault(take(request), any -> Mono.never())
                    .apply(data)
                    .map(DefaultPayload::create);
        }

        @Override
        public Flux<Payload> requestStream(Payload request) {
            return streams.getOrDefault(take(request), Flux.never());
        }
    }

    private void accept(ConnectionAcceptor acceptor, Connection connection) {
        DuplexConnection frames = FrameConnection.accepted(connection, PAYLOAD_BYTES, MemoryBudget.unlimited());
        connections.add(frames);
        acceptor.apply(frames).then(Mono.<Void>never()).subscribe(connection.disposeSubscriber());
    }

    private Operation take(Payload request) {
        ByteBuf routes = new CompositeMetadata(request.sliceMetadata(), false)
                .iterator()
                .next()
                .getContent();
        String route = new RoutingMetadata(routes).iterator().next();
        request.release();
        Operation operation =
                Operation.valueOf(route.substring(route.lastIndexOf('/') + 1).toUpperCase(Locale.ROOT));
        asked.add(operation);
        return operation;
    }

    void answers(Operation operation, String data) {
        answers(operation, any -> Mono.just(data));
    }

    void answers(Operation operation, Function<String, Mono<String>> script) {
        answers.put(operation, script);
    }

    /** Answers with an application error, whose text begins with a code. */
    void refuses(Operation operation, String text) {
        answers(operation, any -> Mono.error(new ApplicationErrorException(text)));
    }

    void streams(Operation operation, Flux<Payload> script) {
        streams.put(operation, script);
    }

    /** Tells one leader and the members to each listener. */
    void reports(String leader, String members) {
        streams(
                Operation.LEADERS,
                Mono.fromSupplier(() -> DefaultPayload.create(leader, members)).concatWith(Mono.never()));
    }

    /** Ends all connections with an error that is not about a request. */
    void breakOff() {
        connections.forEach(one -> one.sendErrorAndClose(new ConnectionErrorException("broken")));
    }

    Endpoint endpoint() {
        return new Endpoint("127.0.0.1", server.port());
    }

    /** The settings of a client with these seeds, which has time to connect on a busy machine. */
    static ClientSettings seeds(ScriptedMember... members) {
        ClientSettings usual = ClientSettings.of("orders");
        return new ClientSettings(
                usual.cluster(),
                usual.group(),
                Stream.of(members).map(ScriptedMember::endpoint).toList(),
                usual.tcp(),
                Peers.SOON,
                usual.backoff(),
                usual.bounds(),
                false,
                null);
    }

    @Override
    public void close() {
        server.disposeNow(Peers.SOON);
    }
}
