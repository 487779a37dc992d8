package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** What is wrong with the address of n2, which n1 needs. */
@ExtendWith(Quiet.class)
class RealAddressesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<RaftNode<Long, String, Long>> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(node -> node.close().block(TIMEOUT));
    }

    private void start(String name, RSocketRaftTransport transport, String... members) {
        RaftSettings settings = RaftSettings.of(spec -> (members.length == 0 ? spec.joining() : spec.members(members))
                .cluster("addresses")
                .node(name)
                .timing(Duration.ofMillis(50), Duration.ofMillis(250), Duration.ofMillis(500)));
        nodes.add(Objects.requireNonNull(RaftServer.of(new Sum(), settings)
                .transport(transport)
                .storage(new MemoryStorage())
                .start()
                .block(TIMEOUT)));
    }

    /** Starts n1, which looks for n2 there, and waits until it names this cause with these words. */
    private void assertNamed(Cause cause, String addressOfN2, String words) {
        start("n1", RSocketRaftTransport.listening("127.0.0.1:0").peer("n2", addressOfN2), "n1", "n2");
        RaftNode<Long, String, Long> node = nodes.get(nodes.size() - 1);
        Diagnosis named = Flux.interval(Duration.ofMillis(50), Schedulers.parallel())
                .map(tick -> node.diagnosis())
                .filter(diagnosis ->
                        diagnosis.cause() == cause && diagnosis.sentence().contains(words))
                .blockFirst(TIMEOUT);
        assertThat(named).isNotNull();
        assertThat(named.members()).containsExactly(NodeId.of("n2"));
        assertThat(named.sentence()).startsWith("n1 has no leader, because n2 at " + addressOfN2);
        assertHealthyWithTheRightAddress(node);
    }

    /** Follows the advice: n1 is started again with the address at which n2 runs. */
    private void assertHealthyWithTheRightAddress(RaftNode<Long, String, Long> mistaken) {
        mistaken.close().block(TIMEOUT);
        RSocketRaftTransport right = RSocketRaftTransport.listening("127.0.0.1:0");
        start("n2", right);
        start("n1", RSocketRaftTransport.listening("127.0.0.1:0").peer("n2", right.address()), "n1", "n2");
        RaftNode<Long, String, Long> node = nodes.get(nodes.size() - 1);
        assertThat(Flux.interval(Duration.ofMillis(50), Schedulers.parallel())
                        .map(tick -> node.diagnosis())
                        .filter(Diagnosis::isHealthy)
                        .blockFirst(TIMEOUT))
                .isNotNull();
    }

    /** No name server is asked for a name with so long a part. */
    @Test
    void hostNameThatNobodyKnows() {
        assertNamed(
                Cause.UNKNOWN_HOST, "n".repeat(64) + ":7001", " has an unknown host name: correct the address of n2");
    }

    @Test
    void portOnWhichNobodyListens() throws IOException {
        // A connected socket keeps its port from others, and refuses connections on every system.
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket bound = new Socket(other.getInetAddress(), other.getLocalPort(), other.getInetAddress(), 0)) {
            assertNamed(Cause.NOT_STARTED, "127.0.0.1:" + bound.getLocalPort(), "has never answered");
        }
    }

    @Test
    void portOfAnotherMember() {
        RSocketRaftTransport other = RSocketRaftTransport.listening("127.0.0.1:0");
        start("n3", other, "n3");

        assertNamed(
                Cause.WRONG_ADDRESS,
                other.address(),
                " cannot be reached, as n3 answers there: correct the address of n2");
    }

    @Test
    void portOfAnotherProgram() throws IOException {
        try (ServerSocket web = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Mono.fromCallable(() -> refuseOne(web))
                    .repeat()
                    .subscribeOn(Schedulers.boundedElastic())
                    .subscribe(answered -> {}, closed -> {});

            assertNamed(Cause.NOT_A_MEMBER, "127.0.0.1:" + web.getLocalPort(), "another program listens there");
        }
    }

    private static boolean refuseOne(ServerSocket web) throws IOException {
        try (Socket visitor = web.accept()) {
            visitor.getOutputStream()
                    .write("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return true;
        }
    }
}
