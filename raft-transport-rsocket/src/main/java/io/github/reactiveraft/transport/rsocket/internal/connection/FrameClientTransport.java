package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.channel.Channel;
import io.rsocket.DuplexConnection;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.transport.ClientTransport;
import java.time.Duration;
import java.util.function.Consumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.netty.Connection;
import reactor.netty.tcp.SslProvider;
import reactor.netty.tcp.TcpClient;

/**
 * Opens connections. While no attempt is answered, another one starts every {@link #ATTEMPT_INTERVAL}, and the first
 * that succeeds wins: TCP repeats a lost request only after a second, then after two, and another address of the host
 * may work.
 *
 * @param onSlowAttempt called when an address has not answered within the interval
 * @param timers starts the attempts
 * @param payloadBytes the longest expected payload, including its frame header
 * @param verifier throws if nothing may be sent over a new connection
 */
public record FrameClientTransport(
        TcpClient tcp, Runnable onSlowAttempt, Scheduler timers, int payloadBytes, Consumer<Channel> verifier)
        implements ClientTransport {

    private static final Duration ATTEMPT_INTERVAL = Duration.ofMillis(250);
    private static final int MAX_ATTEMPTS = 16;

    FrameClientTransport(TcpClient tcp, Runnable onSlowAttempt, Scheduler timers, int payloadBytes) {
        this(tcp, onSlowAttempt, timers, payloadBytes, channel -> {});
    }

    public FrameClientTransport secured(SslProvider tls, Consumer<Channel> check) {
        return new FrameClientTransport(tcp.secure(tls), onSlowAttempt, timers, payloadBytes, check);
    }

    /**
     * Opens a connection and sends the setup frame. A cancellation does not reach RSocket, which would then lose that
     * frame's buffer and leave the connection open.
     */
    public Mono<RSocket> connect(RSocketConnector connector) {
        return connect()
                .flatMap(connection -> Mono.<RSocket>create(sink -> connector
                        .connect(new Connected(connection, maxFrameLength()))
                        .subscribe(sink::success, sink::error)))
                .doOnDiscard(RSocket.class, RSocket::dispose);
    }

    @Override
    public Mono<DuplexConnection> connect() {
        return Mono.defer(() -> {
            Sinks.Empty<Void> connected = Sinks.empty();
            TcpClient attempt = tcp.doOnChannelInit((observer, channel, remote) ->
                    channel.pipeline().addFirst(new ConnectedHandler(connected::tryEmitEmpty)));
            return Flux.interval(ATTEMPT_INTERVAL, timers)
                    .doOnNext(late -> onSlowAttempt.run())
                    .takeUntilOther(connected.asMono())
                    .onBackpressureDrop()
                    .startWith(0L)
                    .flatMap(number -> attempt.connect(), MAX_ATTEMPTS)
                    .next()
                    .doOnDiscard(Connection.class, Connection::dispose)
                    .map(this::wrap);
        });
    }

    private DuplexConnection wrap(Connection connection) {
        try {
            verifier.accept(connection.channel());
        } catch (RuntimeException refused) {
            connection.dispose();
            throw refused;
        }
        connection.addHandlerLast(DeadConnectionHandler.forOutgoing());
        return FrameConnection.outgoing(connection, payloadBytes);
    }

    @Override
    public int maxFrameLength() {
        return FrameConnection.frameBytes(payloadBytes);
    }

    private record Connected(DuplexConnection connection, int maxFrameLength) implements ClientTransport {

        @Override
        public Mono<DuplexConnection> connect() {
            return Mono.just(connection);
        }
    }
}
