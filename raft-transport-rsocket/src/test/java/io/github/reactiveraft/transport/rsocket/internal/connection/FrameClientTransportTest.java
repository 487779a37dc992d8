package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Peers;
import io.rsocket.DuplexConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.DisposableServer;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpServer;

class FrameClientTransportTest {

    private static final int PAYLOAD_BYTES = 1024;

    private final EventLoops loops = EventLoops.own("client-test", 1);
    private final DisposableServer server =
            TcpServer.create().host("127.0.0.1").port(0).bindNow(Peers.SOON);
    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        server.disposeNow(Peers.SOON);
        loops.disposeLater().block(Peers.SOON);
    }

    /** A server with a full accept queue: it drops connection requests, like a network that is down. */
    private ServerSocket fullServer() throws IOException {
        ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        for (int i = 0; i < 2; i++) {
            Socket client = new Socket();
            clients.add(client);
            client.connect(full.getLocalSocketAddress());
        }
        return full;
    }

    @Test
    void unansweredAttemptIsJoinedByOthersAndTheFirstSuccessWins() throws IOException {
        AtomicInteger attemptCount = new AtomicInteger();
        AtomicInteger slowCount = new AtomicInteger();
        Sinks.Empty<Void> third = Sinks.empty();
        try (ServerSocket full = fullServer()) {
            TcpClient tcp = TcpClient.newConnection()
                    .runOn(loops.resources())
                    .remoteAddress(() -> slowCount.get() < 2
                            ? full.getLocalSocketAddress()
                            : new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()))
                    .doOnChannelInit((observer, channel, remote) -> {
                        if (attemptCount.incrementAndGet() == 3) {
                            third.tryEmitEmpty();
                        }
                    });
            Mono<DuplexConnection> connecting = new FrameClientTransport(
                            tcp, slowCount::incrementAndGet, loops.scheduler(), PAYLOAD_BYTES)
                    .connect();

            DuplexConnection connection = connecting.block(Peers.SOON);

            assertThat(third.asMono().blockOptional(Peers.SOON)).isEmpty();
            assertThat(slowCount).hasValueGreaterThanOrEqualTo(2);
            assertThat(connection).isNotNull();
            assertThat(((InetSocketAddress) connection.remoteAddress()).getPort())
                    .isEqualTo(server.port());
            connection.dispose();
        }
    }
}
