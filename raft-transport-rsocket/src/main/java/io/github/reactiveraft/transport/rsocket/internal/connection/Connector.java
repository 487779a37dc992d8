package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.channel.ChannelOption;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.frame.decoder.PayloadDecoder;
import io.rsocket.plugins.RSocketInterceptor;
import io.rsocket.util.DefaultPayload;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.tcp.TcpClient;

/**
 * Opens connections, of a member to its peers and of a client to members.
 *
 * @param channels registers the connections, to close them with their owner
 * @param customizer the user's changes to the TCP client
 * @param payloadBytes the longest expected payload, including its frame header
 * @param fragmentBytes the longest frame that is sent; a larger payload is sent in fragments
 */
public record Connector(
        EventLoops loops,
        OpenChannels channels,
        UnaryOperator<TcpClient> customizer,
        int payloadBytes,
        int fragmentBytes) {

    /** Added to the connect timeout, because the first TLS handshake of a JVM takes seconds on a busy machine. */
    public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    /** RSocket refuses 0, but rounds this down to it, and then leaves the keep-alives to {@link KeepAlives}. */
    private static final Duration OFF = Duration.ofNanos(1);
    /** RSocket would use the wall clock, and count keep-alives only: {@link DeadConnectionHandler} decides. */
    private static final Duration NEVER = Duration.ofMillis(Integer.MAX_VALUE);

    /** Secures a connection. */
    public interface Dialer {

        /** Opens one connection. */
        Mono<RSocket> connect(
                Endpoint endpoint, RSocketConnector connector, FrameClientTransport plain, boolean canWait);
    }

    /** Limits the time for the TCP connection alone, unless the user's customizer sets another limit. */
    public static UnaryOperator<TcpClient> withTcpTimeout(Duration timeout, UnaryOperator<TcpClient> customizer) {
        int millis = Math.toIntExact(timeout.toMillis());
        return tcp -> customizer.apply(tcp.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis));
    }

    /**
     * Opens a connection for each subscriber. The MIME type tells the server whether a member or a client connects.
     * Without a dialer, the connection is plain.
     *
     * @param canWait whether a busy node may keep the connection waiting
     */
    public Mono<RSocket> connect(Endpoint endpoint, String metadataMimeType, @Nullable Dialer dialer, boolean canWait) {
        HostResolver names = new HostResolver();
        TcpClient tcp = customizer
                .apply(TcpClient.newConnection()
                        // The resolver is set first, or runOn() would make a DNS resolver that is never freed.
                        .resolver(names)
                        .runOn(loops.resources())
                        .remoteAddress(endpoint::address)
                        .option(ChannelOption.ALLOCATOR, WireFormat.BUFFERS)
                        .option(ChannelOption.TCP_NODELAY, true))
                .doOnChannelInit((observer, channel, remote) -> channels.add(channel));
        FrameClientTransport transport =
                new FrameClientTransport(tcp, names::tryNextAddress, loops.scheduler(), payloadBytes);
        return dialer == null
                ? transport.connect(
                        canWait
                                ? rsocket(metadataMimeType).dataMimeType(WireFormat.STARTING_MARK)
                                : rsocket(metadataMimeType))
                : Mono.defer(() -> dialer.connect(endpoint, rsocket(metadataMimeType), transport, canWait));
    }

    private RSocketConnector rsocket(String metadataMimeType) {
        return RSocketConnector.create()
                .metadataMimeType(metadataMimeType)
                .setupPayload(DefaultPayload.create(ClientErrors.WITH_REASONS))
                .payloadDecoder(PayloadDecoder.ZERO_COPY)
                .maxInboundPayloadSize(payloadBytes)
                .fragment(fragmentBytes)
                .interceptors(registry -> registry.forRequester((RSocketInterceptor) LateErrors::new))
                .keepAlive(OFF, NEVER);
    }
}
