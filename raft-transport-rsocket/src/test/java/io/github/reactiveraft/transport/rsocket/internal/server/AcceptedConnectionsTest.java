package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.transport.rsocket.Busy;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.SilentClient;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** More connections than a node accepts. */
class AcceptedConnectionsTest {

    private static final int LIMIT = 6;

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final ScriptedGateway gateway = new ScriptedGateway(7);
    private final Quiet quiet = Quiet.about(AcceptedConnections.class);
    private final List<Socket> idleClients = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket socket : idleClients) {
            socket.close();
        }
        clients.close();
        peers.close();
        quiet.close();
    }

    private RSocketRaftTransport start() {
        return peers.start(RSocketRaftTransport.listening("127.0.0.1:0").connections(LIMIT), Peers.node("n1"), gateway);
    }

    /**
     * Connects clients that send a setup frame and a keep-alive, then nothing. Without a setup frame, they would soon
     * be disconnected anyway.
     */
    private void connectIdleClients(RSocketRaftTransport server, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = SilentClient.connect(server, SilentClient.NEVER);
            idleClients.add(socket);
            SilentClient.keepAlive(socket);
        }
    }

    private static void assertClosed(Socket socket) throws IOException {
        try {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }

    @Test
    void longestIdleClientIsDisconnected() throws IOException {
        RSocketRaftTransport server = start();
        connectIdleClients(server, LIMIT);

        RaftClient<String, String, String> client = clients.connect(TextClients.describe(server));
        StepVerifier.create(client.submit("a")).expectNext("a").expectComplete().verify(Peers.SOON);

        assertClosed(idleClients.get(0));
    }

    @Test
    void membersAreNeverDisconnected() throws IOException {
        RSocketRaftTransport server = start();
        RaftPeer peer = peers.startCaller("n2", "n1", server).peer(NodeId.of("n1"));
        Peers.callUntilAnswered(peer);

        connectIdleClients(server, 3 * LIMIT);
        for (int i = 0; i < 2 * LIMIT; i++) {
            assertClosed(idleClients.get(i));
        }

        StepVerifier.create(peer.call(new RaftRequest.GetStatus()))
                .expectNextCount(1)
                .expectComplete()
                .verify(Peers.SOON);
    }

    /** As when the process has no file descriptor left. */
    @Test
    void idleClientIsDisconnectedWhenAcceptFails() {
        AcceptedConnections accepted = new AcceptedConnections(100);
        List<EmbeddedChannel> channels = List.of(new EmbeddedChannel(), new EmbeddedChannel(), new EmbeddedChannel());
        channels.forEach(channel -> {
            accepted.add(channel, () -> {});
            channel.pipeline().fireChannelActive();
        });
        accepted.markMember(channels.get(0));
        Busy.during(Duration.ofMillis(1));
        channels.get(1).writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        EmbeddedChannel listener = new EmbeddedChannel(accepted.acceptFailureHandler());

        listener.pipeline().fireExceptionCaught(new IOException("Too many open files"));

        assertThatThrownBy(listener::checkException).hasMessageContaining("Too many");
        assertThat(channels).extracting(EmbeddedChannel::isOpen).containsExactly(true, true, false);
    }

    @Test
    void aWaitingClientIsDisconnectedBeforeOneThatMayHoldLocks() {
        AcceptedConnections accepted = new AcceptedConnections(3);
        EmbeddedChannel idle = new EmbeddedChannel();
        EmbeddedChannel first = new EmbeddedChannel();
        // On one event loop, whose tasks never run: so the first client keeps its turn.
        EmbeddedChannel waiting = new EmbeddedChannel() {
            @Override
            public EventLoop eventLoop() {
                return isRegistered() ? first.eventLoop() : super.eventLoop();
            }
        };
        List<EmbeddedChannel> channels = List.of(idle, first, waiting, new EmbeddedChannel());

        for (EmbeddedChannel channel : channels) {
            accepted.add(channel, () -> {});
            channel.pipeline().fireChannelActive();
            String sent = channel.equals(idle) ? "setup" : WireFormat.STARTING_MARK;
            channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(sent, StandardCharsets.US_ASCII));
        }

        assertThat(channels).extracting(EmbeddedChannel::isOpen).containsExactly(true, true, false, true);
    }

    @Test
    void limitOfZeroIsRefused() {
        RSocketRaftTransport transport = RSocketRaftTransport.listening("127.0.0.1:0");

        assertThatThrownBy(() -> transport.connections(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> transport.memory(0)).isInstanceOf(IllegalArgumentException.class);
        assertThat(ServerLimits.byDefault().connections()).isPositive();
    }

    @Test
    void halfOfTheFileDescriptorsStayFree() throws JMException {
        Object most = ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME), "MaxFileDescriptorCount");

        assertThat((long) ServerLimits.byDefault().connections()).isLessThanOrEqualTo((Long) most / 2);
    }
}
