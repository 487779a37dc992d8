package io.github.reactiveraft.transport.rsocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientSettings;
import io.github.reactiveraft.transport.rsocket.internal.client.ClusterLinks;
import io.github.reactiveraft.transport.rsocket.internal.client.PinnedRequests;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** What a client says about a node that it has not reached. */
class UnreachedNodeTest {

    /** It keeps its port from others, and once it is connected, it refuses connections on every system. */
    private final Socket bound = new Socket();

    private ServerSocket other;
    private Endpoint node;
    private ClusterLinks links;

    @BeforeEach
    void start() throws IOException {
        bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        bound.connect(other.getLocalSocketAddress());
        node = new Endpoint("127.0.0.1", bound.getLocalPort());
        links = new ClusterLinks(ClientSettings.of("orders").withSeeds(List.of(node)), null);
    }

    @AfterEach
    void close() throws IOException {
        links.close().block(Peers.SOON);
        bound.close();
        other.close();
    }

    @Test
    void aRefusedConnectionIsToldWithoutTheNamesOfClassesAndSystemCalls() {
        StepVerifier.create(links.connection(node))
                .expectErrorSatisfies(failure -> assertThat(failure)
                        .hasMessageFindingMatch("cannot be reached: \\S")
                        .hasMessageNotContainingAny("Exception", "(..)", "error("))
                .verify(Peers.SOON);
    }

    @Test
    void aNodeThatWasTooSlowForTheSurveyIsNotBlamedForItsClusterId() {
        PinnedRequests requests =
                new PinnedRequests(links.binding(), links.binding().pin(), ClientRequest.prefix("orders", "main"));

        RaftException told = requests.failure(node, ClientErrors.decode("n1", "UNAVAILABLE OTHER_CLUSTER n1", null));

        assertThat(told)
                .isInstanceOf(RaftException.Unavailable.class)
                .hasMessageContaining("has not told its cluster id in time");
    }
}
