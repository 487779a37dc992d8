package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.SilentClient;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** When a connection without data is closed, and when it is not. */
class KeepAliveTest {

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final ScriptedGateway gateway = new ScriptedGateway(7);

    @AfterEach
    void close() {
        VirtualTimeScheduler.reset();
        clients.close();
        peers.close();
    }

    /**
     * RSocket has its own limit for answers to keep-alives. But a long answer delays them, and the limit uses the wall
     * clock, which may be set.
     */
    @Test
    void neitherALongAnswerNorAClockJumpClosesAConnection() {
        VirtualTimeScheduler wallClock = VirtualTimeScheduler.getOrSet();
        Sinks.Empty<Void> asked = Sinks.empty();
        Sinks.Empty<Void> held = Sinks.empty();
        gateway.reading(query -> {
            asked.tryEmitEmpty();
            return held.asMono().thenReturn(query);
        });
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(peers.start("n1", gateway)));
        Mono<String> answer = client.read("all").cache();
        answer.subscribe();
        asked.asMono().block(Peers.SOON);

        wallClock.advanceTimeBy(Duration.ofMinutes(1));
        held.tryEmitEmpty();

        assertThat(answer.block(Peers.SOON)).isEqualTo("all");
        assertThat(gateway.readCount).as("number of requests").hasValue(1);
    }

    /** Other clients, and those of release 0.1, request a limit. */
    @Test
    void clockJumpClosesNoConnectionWithARequestedLimit() throws IOException {
        VirtualTimeScheduler wallClock = VirtualTimeScheduler.getOrSet();
        try (Socket socket = SilentClient.connect(peers.start("n1", gateway), 3_000)) {
            SilentClient.keepAlive(socket);

            wallClock.advanceTimeBy(Duration.ofMinutes(1));

            SilentClient.keepAlive(socket);
        }
    }

    @Test
    void bothEndsDetectADeadConnection() {
        Queue<Channel> ends = new ConcurrentLinkedQueue<>();
        RSocketRaftTransport server = peers.start(
                RSocketRaftTransport.listening("127.0.0.1:0")
                        .server(tcp -> tcp.doOnConnection(connection -> ends.add(connection.channel()))),
                Peers.node("n1"),
                gateway);
        RSocketRaftTransport caller = peers.start(
                RSocketRaftTransport.listening("127.0.0.1:0")
                        .client(tcp -> tcp.doOnConnected(connection -> ends.add(connection.channel())))
                        .peer("n1", server.address()),
                Peers.node("n2"),
                Peers::echo);

        Peers.callUntilAnswered(caller, "n1");

        assertThat(ends)
                .hasSize(2)
                .allMatch(end -> end.pipeline().get(DeadConnectionHandler.class) != null)
                .allMatch(end -> end.config().getOption(ChannelOption.SO_KEEPALIVE));
    }
}
