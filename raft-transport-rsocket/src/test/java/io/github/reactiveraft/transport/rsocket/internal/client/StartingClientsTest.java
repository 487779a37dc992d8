package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.transport.rsocket.Busy;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.github.reactiveraft.transport.rsocket.internal.client.StartQueue.EarlyEnd;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.tls.DenialLog;
import io.github.reactiveraft.transport.rsocket.internal.tls.KeySource;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsReloader;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.tcp.TcpClient;
import reactor.test.StepVerifier;

/** Clients whose start is held up by something other than load. */
@Tag("slow")
class StartingClientsTest {

    private final ScriptedGateway gateway = new ScriptedGateway(7);
    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final List<ClusterLinks> links = new ArrayList<>();
    private final Quiet quiet = Quiet.about(PeerLink.class.getName());

    @AfterEach
    void close() {
        Flux.fromIterable(links).flatMap(ClusterLinks::close).blockLast(Peers.SOON);
        clients.close();
        peers.close();
        quiet.close();
    }

    @Test
    void aClientThatIsRefusedEndsItsTurn() {
        Endpoint member = Endpoint.toReach(leader().address());

        assertThat(firstEarlyEnd(ClientSettings.of("tally").withSeeds(List.of(member))))
                .isEqualTo(EarlyEnd.REFUSED);
    }

    @Test
    void aClientOfAClusterThatIsDownEndsItsTurn() {
        Endpoint nobody = Endpoint.toReach(Peers.freeAddress());

        assertThat(firstEarlyEnd(ClientSettings.of("orders").withSeeds(List.of(nobody))))
                .isEqualTo(EarlyEnd.REFUSED);
    }

    /** An overloaded node looks like this. */
    @Test
    void aClientWhoseAttemptTimesOutKeepsItsTurn() {
        Endpoint silent = Endpoint.toReach(Peers.freeAddress());
        ClusterLinks client = start(withSilentSeed(List.of(silent), Duration.ofMillis(50)));

        StepVerifier.create(client.connections()
                        .earlyEnds()
                        .takeUntilOther(client.binding().settled()))
                .expectComplete()
                .verify(Peers.SOON);
    }

    /** One of two seeds is no majority. The long timeout stands for that of a TLS handshake with a frozen process. */
    @Test
    void aSilentSeedHoldsUpNeitherTheNextClientNorThisOneForLong() {
        RSocketRaftTransport member = leader();
        // The classes must be loaded, or the only survey of the next client may time out.
        clients.connect(TextClients.describe(member)).read("a").block(Peers.SOON);
        List<Endpoint> seeds = List.of(Endpoint.toReach(member.address()), Endpoint.toReach(Peers.freeAddress()));
        AtomicBoolean isObserved = new AtomicBoolean();
        gateway.beforeDiagnosis = () -> Busy.until(isObserved::get);

        ClusterLinks client = start(withSilentSeed(seeds, Duration.ofHours(1)));

        StepVerifier.create(client.connections()
                        .earlyEnds()
                        .takeUntilOther(client.binding().bound()))
                .then(() -> isObserved.set(true))
                .expectNext(EarlyEnd.PARTLY_ANSWERED)
                .expectComplete()
                .verify(Peers.SOON);
    }

    /** A crowd of clients that all gave up and asked again would keep such a node from ever catching up. */
    @Test
    void aClientFindsItsClusterThoughEveryAnswerIsLate() {
        gateway.diagnosisDelay = Mono.delay(ClusterBinding.Nodes.ANSWER_TIMEOUT.plusMillis(200));
        List<Endpoint> seeds =
                List.of(Endpoint.toReach(peers.start("n1", gateway).address()));

        ClusterLinks client = start(ClientSettings.of("orders").withSeeds(seeds));

        StepVerifier.create(client.binding().bound()).expectComplete().verify(Peers.SOON);
    }

    /** The time for the handshake must not delay the news that a host is down. */
    @Test
    void tcpKeepsItsOwnTimeoutWithTls() {
        List<Object> timeouts = new CopyOnWriteArrayList<>();
        ClientSettings settings = ClientSettings.of("orders")
                .withSeeds(List.of(Endpoint.toReach(Peers.freeAddress())))
                .withTcp(tcp -> {
                    timeouts.add(tcp.configuration().options().get(ChannelOption.CONNECT_TIMEOUT_MILLIS));
                    return tcp;
                });
        TlsReloader unread = new TlsReloader(KeySource.trusting(Path.of("ca.pem")), "client", any -> {});
        links.add(new ClusterLinks(settings, new TlsDialer(unread, new DenialLog("client"), "orders", null, null)));

        links.get(0)
                .connections()
                .connect(settings.seeds().get(0))
                .onErrorComplete()
                .block(Peers.SOON);

        assertThat(timeouts).containsOnly(1_000);
    }

    private RSocketRaftTransport leader() {
        gateway.leads(1, "n1");
        return peers.start("n1", gateway);
    }

    private ClusterLinks start(ClientSettings settings) {
        ClusterLinks client = new ClusterLinks(settings, null);
        links.add(client);
        return client;
    }

    /** A client that has not found its cluster asks again and again, so this cannot come too late. */
    private EarlyEnd firstEarlyEnd(ClientSettings settings) {
        return start(settings)
                .connections()
                .earlyEnds()
                .next()
                .blockOptional(Peers.SOON)
                .orElseThrow();
    }

    /** The last seed is the silent one. */
    private static ClientSettings withSilentSeed(List<Endpoint> seeds, Duration connectTimeout) {
        ClientSettings usual = ClientSettings.of("orders");
        return new ClientSettings(
                usual.cluster(),
                usual.group(),
                seeds,
                tcp -> neverConnectingTo(seeds.get(seeds.size() - 1), tcp),
                connectTimeout,
                usual.backoff(),
                usual.bounds(),
                false,
                null);
    }

    private static TcpClient neverConnectingTo(Endpoint silent, TcpClient tcp) {
        return tcp.doOnChannelInit((observer, channel, address) -> channel.pipeline()
                .addFirst(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void connect(
                            ChannelHandlerContext context,
                            SocketAddress remote,
                            SocketAddress local,
                            ChannelPromise promise) {
                        if (((InetSocketAddress) remote).getPort() != silent.port()) {
                            var unused = context.connect(remote, local, promise);
                        }
                    }
                }));
    }
}
