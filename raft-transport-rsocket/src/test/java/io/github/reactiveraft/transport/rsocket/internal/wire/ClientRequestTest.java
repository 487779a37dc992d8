package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.internal.server.ClusterIdCheck;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.rsocket.Payload;
import io.rsocket.util.DefaultPayload;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

public class ClientRequestTest {

    public static final String PREFIX = ClientRequest.prefix("orders", "main");
    public static final ClusterIdCheck WITHOUT_ID = new ClusterIdCheck(NodeId.of("n1"), ClientGateway.NONE);
    private static final Bytes DATA = Bytes.of(new byte[] {1, 2, 3});

    public static Stream<ClientRequest> requests() {
        return Stream.of(
                ClientRequest.of(Operation.SESSION),
                ClientRequest.of(Operation.WATCH),
                ClientRequest.of(Operation.LEADERS),
                new ClientRequest(Operation.SUBMIT, null, -1, DATA),
                new ClientRequest(Operation.SUBMIT, new Ticket(70_001, 9, 3), -1, DATA),
                new ClientRequest(Operation.SUBMIT, new Ticket(1, Ticket.MAX_SEQUENCE, Ticket.MAX_LAG), -1, DATA),
                new ClientRequest(Operation.READ, null, -1, Bytes.empty()),
                new ClientRequest(Operation.READ, null, 0, DATA),
                new ClientRequest(Operation.READ, null, Long.MAX_VALUE, DATA),
                ClientRequest.watch(4, Bytes.empty()),
                ClientRequest.watch(4, DATA),
                ClientRequest.leadersAndMembers(),
                ClientRequest.of(Operation.MEMBERS, DATA));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void requestsRoundTrip(ClientRequest request) {
        assertThat(read(request, PREFIX)).isEqualTo(request);
    }

    @Test
    void requestForAnotherClusterOrGroupIsRefusedWithTheKnownRoutes() {
        ClientRequest request = ClientRequest.of(Operation.SESSION);

        for (String prefix : List.of(ClientRequest.prefix("bills", "main"), ClientRequest.prefix("orders", "other"))) {
            assertThatThrownBy(() -> read(request, prefix))
                    .isInstanceOf(Rejected.class)
                    .hasMessageContaining(prefix);
        }
    }

    @Test
    void oversizedRequestIsRefused() {
        Payload payload = new ClientRequest(Operation.SUBMIT, null, -1, DATA).payload(PREFIX);

        assertThatThrownBy(() -> ClientRequest.read(payload, PREFIX, 2, WITHOUT_ID, RoomCheck.NONE))
                .isInstanceOf(Rejected.class)
                .hasMessageContaining("3 bytes");
        payload.release();
    }

    @Test
    void requestWithoutARouteIsRefusedWithTheKnownRoutes() {
        assertThatThrownBy(
                        () -> ClientRequest.read(DefaultPayload.create("data"), PREFIX, 10, WITHOUT_ID, RoomCheck.NONE))
                .isInstanceOf(Rejected.class)
                .hasMessageContaining(
                        "raft/v1/orders/main/[session, submit, read, batch, watch, leaders, members, plan, cluster,"
                                + " transfer, snapshot, backup, versions, topic, identity, local_backup, report,"
                                + " erase]");
    }

    @Test
    void longestTopicPassesWhateverTheLimitOfCommands() {
        String topic = "€".repeat(2_048);

        assertThat(read(ClientRequest.watchTopic(topic, DATA), PREFIX).topic()).isEqualTo(topic);
    }

    @Test
    void watchOfATopicNeedsAValidTopicAndAStart() {
        for (byte[] topic : List.of(new byte[0], new byte[2_049], new byte[] {-1})) {
            assertThatThrownBy(ClientRequest.of(Operation.TOPIC, Bytes.of(topic))::topic)
                    .isInstanceOf(Rejected.class)
                    .hasMessageContaining("topic");
        }
        assertThatThrownBy(ClientRequest.of(Operation.TOPIC, DATA)::start).isInstanceOf(Rejected.class);
        assertThat(new ClientRequest(Operation.TOPIC, null, 4, DATA).start().nextIndex())
                .isEqualTo(4);
    }

    private static ClientRequest read(ClientRequest request, String prefix) {
        Payload payload = request.payload(PREFIX);
        try {
            return ClientRequest.read(payload, prefix, 1_000, WITHOUT_ID, RoomCheck.NONE);
        } finally {
            payload.release();
        }
    }
}
