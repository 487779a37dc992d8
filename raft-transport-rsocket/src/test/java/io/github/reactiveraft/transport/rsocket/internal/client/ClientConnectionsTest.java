package io.github.reactiveraft.transport.rsocket.internal.client;

import static io.github.reactiveraft.transport.rsocket.internal.client.ScriptedCluster.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.github.reactiveraft.transport.rsocket.internal.connection.DeniedConnection;
import io.github.reactiveraft.transport.rsocket.internal.tls.DenialLog;
import io.github.reactiveraft.transport.rsocket.internal.tls.KeySource;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsReloader;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.netty.tcp.TcpClient;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What becomes of a call whose connection is refused, replaced or closed. */
class ClientConnectionsTest {

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ScriptedMember first = cluster.first;
    private final ScriptedMember second = cluster.second;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"false, true, Denied", "true, true, PeerException", "true, false, Denied"})
    void memberThatTheClientDistrustsFailsACallOnlyIfNoOtherOneIsLeft(
            boolean isByClient, boolean hasOther, String expected) {
        RaftException.Denied denied =
                new RaftException.Denied(RaftException.Denied.Reason.UNTRUSTED_CERTIFICATE, "untrusted");
        ClientSettings settings = (hasOther ? ScriptedMember.seeds(first, second) : ScriptedMember.seeds(first))
                .withTcp(
                        tcp -> intercept(tcp, attempt -> attempt.setFailure(new DeniedConnection(denied, isByClient))));

        Throwable failure = failureOf(cluster.open(settings).connection(first.endpoint()));

        assertThat(failure.getClass().getSimpleName()).isEqualTo(expected);
    }

    @Test
    void nodeThatWasNeverTriedOrThatWorksHasNotFailed() {
        ClientConnections connections = cluster.connect(first).connections();

        assertThat(connections.hasFailed(first.endpoint())).isFalse();
        assertThat(connections.hasFailed(second.endpoint())).isFalse();
    }

    @Test
    void callWhoseWaitingConnectionIsGivenUpTakesTheNextOne() {
        AtomicInteger attemptCount = new AtomicInteger();
        ClientSettings settings = ScriptedMember.seeds(first)
                .withTcp(tcp -> attemptCount.incrementAndGet() == 1 ? intercept(tcp, stalled -> {}) : tcp);
        ClientConnections connections = ClientConnections.of(settings, null);
        connections.onStarted();

        try {
            StepVerifier.create(connections.connection(first.endpoint()))
                    .then(connections::onServed)
                    .expectNextCount(1)
                    .expectComplete()
                    .verify(Peers.SOON);
        } finally {
            connections.close().block(Peers.SOON);
        }
        assertThat(attemptCount).hasValue(2);
    }

    @Test
    void closedClientOpensNoConnection() {
        ClientConnections connections = ClientConnections.of(ScriptedMember.seeds(first), null);

        connections.close().block(Peers.SOON);

        assertThat(failureOf(connections.connection(first.endpoint()))).isInstanceOf(PeerException.class);
    }

    @Test
    void clientStopsReadingItsKeysButLeavesThoseOfItsHostAlone() {
        TlsReloader keys = new TlsReloader(
                KeySource.supplied("test", () -> {
                    throw new IOException("was read");
                }),
                "test",
                any -> {});
        TlsDialer dialer = new TlsDialer(keys, new DenialLog("test"), "orders", null, null);

        ClientConnections.ofHost(ScriptedMember.seeds(first), dialer, new ScriptedGateway(1))
                .close()
                .block(Peers.SOON);
        assertThat(failureOf(keys.start())).hasMessageContaining("was read");

        ClientConnections.of(ScriptedMember.seeds(first), dialer).close().block(Peers.SOON);
        assertThat(failureOf(keys.start())).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void closedConnectorGivesNoClientOfAGroup() {
        ClientSettings settings = ScriptedMember.seeds(first);
        SharedConnector connector = new SharedConnector(settings, ClientConnections.of(settings, null));

        connector.close().block(Peers.SOON);

        assertThatThrownBy(() -> connector.connect("main", TextClients.TEXT)).isInstanceOf(RaftException.Closed.class);
    }

    @Test
    void clientOfAGroupHasTheLimitsOfItsConnector() {
        ClientSettings settings =
                ScriptedMember.seeds(first).with(ClientBounds.defaults().withEntryBytes(4));
        SharedConnector connector = new SharedConnector(settings, ClientConnections.of(settings, null));

        try {
            assertThat(failureOf(connector.connect("main", TextClients.TEXT).submit("too long")))
                    .isInstanceOf(RaftException.Rejected.class);
        } finally {
            connector.close().block(Peers.SOON);
        }
    }

    @Test
    void clientThatHasHeardOnlyFromTheLeaderDoesNotWaitBehindStartingClients() {
        first.refuses(Operation.IDENTITY, "UNAVAILABLE not now");
        first.reports("1 n1 " + first.endpoint(), "");
        ClientSettings settings = ScriptedMember.seeds(first);
        ClusterLinks links = cluster.open(settings);
        links.reports(first.endpoint(), links.requests(links.binding().pin())).blockFirst(Peers.SOON);
        links.connections().endTurn(StartQueue.EarlyEnd.REFUSED);

        Sinks.Empty<Void> othersClosed = Sinks.empty();
        VirtualTimeScheduler stopped = VirtualTimeScheduler.create();
        for (int i = 0; i < StartQueue.MAX_TURNS; i++) {
            StartQueue.SHARED
                    .admission(settings.seeds(), othersClosed.asMono(), Flux.never(), stopped)
                    .subscribe();
        }

        try {
            assertThat(links.connection(second.endpoint()).block(Peers.SOON)).isNotNull();
        } finally {
            othersClosed.tryEmitEmpty().orThrow();
            stopped.dispose();
        }
    }

    /** Hands the attempts to connect to the first member to the script, in place of the network. */
    private TcpClient intercept(TcpClient tcp, Consumer<ChannelPromise> script) {
        int port = first.endpoint().port();
        return tcp.doOnChannelInit((observer, channel, address) -> channel.pipeline()
                .addFirst(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void connect(
                            ChannelHandlerContext context, SocketAddress to, SocketAddress from, ChannelPromise attempt)
                            throws Exception {
                        if (((InetSocketAddress) to).getPort() == port) {
                            script.accept(attempt);
                        } else {
                            super.connect(context, to, from, attempt);
                        }
                    }
                }));
    }
}
