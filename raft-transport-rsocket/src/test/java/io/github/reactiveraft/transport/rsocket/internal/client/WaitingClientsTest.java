package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.github.reactiveraft.transport.rsocket.TlsTest;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.server.WaitingRoom;
import io.github.reactiveraft.transport.rsocket.internal.tls.DenialLog;
import io.github.reactiveraft.transport.rsocket.internal.tls.KeySource;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsReloader;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** When a client lets a busy node keep it waiting. The busy node is a socket that never answers. */
@Tag("slow")
class WaitingClientsTest {

    private final ScriptedGateway gateway = new ScriptedGateway(7);
    private final Peers peers = new Peers();
    private final List<ClusterLinks> links = new ArrayList<>();
    private final Quiet quiet = Quiet.about(PeerLink.class.getName(), "reactor.netty");
    private final ServerSocket busy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Endpoint busyNode = new Endpoint(busy.getInetAddress().getHostAddress(), busy.getLocalPort());

    WaitingClientsTest() throws IOException {
        busy.setSoTimeout(Math.toIntExact(Peers.SOON.toMillis()));
    }

    @AfterEach
    void close() throws IOException {
        Flux.fromIterable(links).flatMap(ClusterLinks::close).blockLast(Peers.SOON);
        busy.close();
        peers.close();
        quiet.close();
    }

    @Test
    void aStartingClientCanWait() throws IOException {
        start(List.of(busyNode), null);

        try (Socket connection = accept()) {
            assertThat(firstBytes(connection)).contains(WireFormat.STARTING_MARK);
        }
    }

    @Test
    void aStartingClientSaysSoBeforeItsTlsHandshake(@TempDir Path directory)
            throws IOException, GeneralSecurityException {
        Path authority = Files.writeString(directory.resolve("ca.pem"), TlsTest.certificatePem());
        TlsReloader watch = new TlsReloader(KeySource.trusting(authority), "client", any -> {});
        watch.start().block(Peers.SOON);

        start(List.of(busyNode), new TlsDialer(watch, new DenialLog("client"), "orders", null, null));

        try (Socket connection = accept()) {
            assertThat(firstBytes(connection)).contains(WireFormat.STARTING_MARK);
        }
    }

    /** Otherwise it would lose its locks if that node became the leader. */
    @Test
    void aClientThatTheLeaderServesWaitsNowhere() throws IOException {
        gateway.leads(1, "n1");
        start(List.of(Endpoint.toReach(peers.start("n1", gateway).address()), busyNode), null);

        try (Socket first = accept()) {
            assertThat(firstBytes(first)).contains(WireFormat.STARTING_MARK);
            ClusterLinks client = links.get(0);
            PeerLink.Open waiting =
                    client.connection(busyNode).blockOptional(Peers.SOON).orElseThrow();
            // Sooner than the client would give up a silent connection.
            waiting.socket().onClose().onErrorComplete().block(Duration.ofSeconds(20));
            client.connection(busyNode).block(Peers.SOON);

            try (Socket second = accept()) {
                assertThat(firstBytes(second))
                        .contains(ClientRequest.SETUP_MIME)
                        .doesNotContain(WireFormat.STARTING_MARK);
            }
        }
    }

    /** A follower passes commands on, so the client can get a lock before the leader has admitted it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatAFollowerServesWaitsNowhere(boolean isRead) throws IOException {
        String follower = peers.start("n1", gateway).address();

        try (TextClients clients = new TextClients()) {
            var client = clients.connect(
                    RSocketRaftClient.of(TextClients.TEXT, "orders").seeds(follower, busyNode.toString()));
            (isRead ? client.read("a", ReadMode.local(ReadToken.start())) : client.submit("a")).block(Peers.SOON);

            try (Socket first = accept()) {
                // Keep-alives come until the client leaves, which must be sooner than it gives up a silent connection.
                assertTimeoutPreemptively(
                        Peers.SOON, () -> first.getInputStream().readAllBytes());
            }
        }
    }

    /** Such as one for a snapshot. Here, the link has no request at all. */
    @Test
    void aLinkWhoseRequestIsSlowIsKept() {
        ClusterLinks client = new ClusterLinks(
                ClientSettings.of("orders")
                        .withSeeds(List.of(
                                Endpoint.toReach(peers.start("n1", gateway).address()))),
                null);
        links.add(client);
        Endpoint other = Endpoint.toReach(peers.start("n2", gateway).address());
        RSocket admitted =
                client.connection(other).blockOptional(Peers.SOON).orElseThrow().socket();
        RSocket waiting = client.connection(busyNode)
                .blockOptional(Peers.SOON)
                .orElseThrow()
                .socket();
        admitted.requestResponse(ClientRequest.of(ClientRequest.Operation.IDENTITY)
                        .payload(ClientSettings.of("orders").prefix()))
                .map(Payload::release)
                .block(Peers.SOON);

        client.connections().serving(Mono.just("an answer")).block(Peers.SOON);
        waiting.onClose().onErrorComplete().block(Peers.SOON);

        assertThat(client.connection(other).map(PeerLink.Open::socket).block(Peers.SOON))
                .isSameAs(admitted);
    }

    private void start(List<Endpoint> seeds, @Nullable TlsDialer dialer) {
        links.add(new ClusterLinks(ClientSettings.of("orders").withSeeds(seeds), dialer));
    }

    private Socket accept() throws IOException {
        Socket connection = busy.accept();
        connection.setSoTimeout(busy.getSoTimeout());
        return connection;
    }

    /** One read, as the node does. */
    private static String firstBytes(Socket connection) throws IOException {
        byte[] bytes = new byte[WaitingRoom.MAX_BYTES];
        return new String(bytes, 0, connection.getInputStream().read(bytes), StandardCharsets.ISO_8859_1);
    }
}
