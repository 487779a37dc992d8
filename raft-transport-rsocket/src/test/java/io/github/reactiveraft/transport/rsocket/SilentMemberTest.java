package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.RaftException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A member behind a proxy that accepts connections, and carries nothing. */
@Tag("slow")
class SilentMemberTest {

    /** Less than the 30 s after which a new connection is given up. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Peers peers = new Peers();

    @AfterEach
    void close() {
        peers.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commandGoesThroughAFollower(boolean isLeaderASeed) throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TextClients clients = new TextClients()) {
            String silent = "127.0.0.1:" + proxy.getLocalPort();
            ScriptedGateway gateway = new ScriptedGateway(7);
            RSocketRaftTransport follower = peers.start(
                    RSocketRaftTransport.listening("127.0.0.1:0").peer("n2", silent), Peers.node("n1"), gateway);
            gateway.leads(3, "n2");
            var described = TextClients.describe(follower).timeout(LIMIT);
            var client = clients.connect(isLeaderASeed ? described.seeds(silent, follower.address()) : described);
            Mono<?> start = isLeaderASeed ? Mono.empty() : client.leaders().next();

            StepVerifier.create(start.then(client.submit("a")))
                    .expectNext("a")
                    .expectComplete()
                    .verify(LIMIT);
        }
    }

    /** This is how the command line finds out that it talks to single nodes. */
    @Test
    void silentSeedDoesNotHideTheRefusalOfAnother() throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TextClients clients = new TextClients()) {
            RSocketRaftTransport node = peers.start(
                    RSocketRaftTransport.listening("127.0.0.1:0"), Peers.node("n1"), new ScriptedGateway(7));
            var client = clients.connect(TextClients.describe(node)
                    .timeout(LIMIT)
                    .group("other")
                    .seeds("127.0.0.1:" + proxy.getLocalPort(), node.address()));

            StepVerifier.create(client.admin().diagnose())
                    .expectError(RaftException.Rejected.class)
                    .verify(LIMIT);
        }
    }
}
