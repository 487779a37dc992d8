package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.util.retry.Retry;

/** A node with memory for one large request at a time, and several clients that send some. */
class SharedMemoryTest {

    private static final int MIB = 1024 * 1024;
    private static final String LARGE = "x".repeat(MIB);

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final Sinks.Empty<Void> held = Sinks.empty();
    private final ScriptedGateway gateway = new ScriptedGateway(7);
    private RSocketRaftTransport server = RSocketRaftTransport.listening("127.0.0.1:0");

    private static LocalNode node(String id) {
        return new LocalNode(
                "orders", "main", new Sender(NodeId.of(id), Incarnation.of(id.hashCode())), 2 * MIB, 64 * 1024);
    }

    /** One large command is in flight. */
    @BeforeEach
    void fill() {
        gateway.submitting((ticket, command) ->
                held.asMono().thenReturn(command.length() < MIB ? command : Bytes.of(new byte[] {'y'})));
        server = peers.start(server.memory(2 * MIB), node("n1"), gateway);
        patient().submit(LARGE).subscribe(done -> {}, failure -> {});
        Flux.interval(Duration.ofMillis(5))
                .takeUntil(tick -> !gateway.tickets.isEmpty())
                .blockLast(Peers.SOON);
    }

    @AfterEach
    void close() {
        clients.close();
        peers.close();
    }

    private RaftClient<String, String, String> patient() {
        return clients.connect(TextClients.describe(server));
    }

    /** A connected client that does not retry. */
    private RaftClient<String, String, String> impatient() {
        RaftClient<String, String, String> client =
                clients.connect(TextClients.describe(server).timeout(Duration.ZERO));
        client.read("ready")
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(20)))
                .block(Peers.SOON);
        return client;
    }

    @Test
    void secondLargeRequestIsRefusedAndItsConnectionStaysOpen() {
        RaftClient<String, String, String> client = impatient();

        StepVerifier.create(client.submit(LARGE)).expectError(Overloaded.class).verify(Peers.SOON);
        StepVerifier.create(client.read(LARGE)).expectError(Overloaded.class).verify(Peers.SOON);
        StepVerifier.create(client.read("small"))
                .expectNext("small")
                .expectComplete()
                .verify(Peers.SOON);

        assertThat(gateway.tickets).hasSize(1);
    }

    @Test
    void memoryIsFreeAgainAfterTheAnswer() {
        RaftClient<String, String, String> client = impatient();
        StepVerifier.create(client.submit(LARGE)).expectError(Overloaded.class).verify(Peers.SOON);

        held.tryEmitEmpty();

        StepVerifier.create(patient().submit(LARGE))
                .expectNext("y")
                .expectComplete()
                .verify(Peers.SOON);
    }

    @Test
    void answerReplacesItsRequest() {
        held.tryEmitEmpty();
        gateway.reading(Mono::just);
        String most = "x".repeat(2 * MIB);

        StepVerifier.create(patient().read(most))
                .expectNext(most)
                .expectComplete()
                .verify(Peers.SOON);
    }

    @Test
    void answerWithoutMemoryIsRefused() {
        RaftClient<String, String, String> client = impatient();
        gateway.reading(query -> Mono.just(Bytes.of(new byte[2 * MIB])));
        StepVerifier.create(client.read("all")).expectError(Overloaded.class).verify(Peers.SOON);

        held.tryEmitEmpty();

        StepVerifier.create(patient().read("all").map(String::length))
                .expectNext(2 * MIB)
                .expectComplete()
                .verify(Peers.SOON);
    }

    @Test
    void membersAreServedButForwardedRequestsMayBeRefused() {
        RaftPeer peer = peers.start(
                        RSocketRaftTransport.listening("127.0.0.1:0").peer("n1", server.address()),
                        node("n2"),
                        Peers::echo)
                .peer(NodeId.of("n1"));
        Peers.callUntilAnswered(peer);
        Bytes large = Bytes.of(new byte[MIB]);

        StepVerifier.create(peer.call(new RaftRequest.Forward(RaftRequest.Forward.Kind.SUBMIT, null, large)))
                .assertNext(reply -> assertThat(reply.response())
                        .isInstanceOfSatisfying(
                                Forwarded.class,
                                told -> assertThat(told.outcome()).isEqualTo(Forwarded.Outcome.OVERLOADED)))
                .expectComplete()
                .verify(Peers.SOON);
        Peers.callUntilAnswered(peer);
    }
}
