package io.github.reactiveraft.api.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerMessageTest {

    private static final Bytes PAYLOAD = Bytes.of(new byte[] {7, 8});

    @Test
    void travelsInARequestOfRelease02WithItsTypeInFront() {
        PeerMessage message = new PeerMessage(255, PAYLOAD);
        RaftRequest request =
                new RaftRequest.Forward(RaftRequest.Forward.Kind.MEMBERS, Bytes.of(new byte[] {-1, 7, 8}));

        assertThat(message.toRequest()).isEqualTo(request);
        assertThat(PeerMessage.in(request)).contains(message);
    }

    @Test
    void typeZeroIsARequestWithoutBytes() {
        PeerMessage message = new PeerMessage(0, Bytes.empty());
        RaftRequest request = new RaftRequest.Forward(RaftRequest.Forward.Kind.MEMBERS, Bytes.empty());

        assertThat(message.toRequest()).isEqualTo(request);
        assertThat(PeerMessage.in(request)).contains(message);
    }

    @Test
    void otherRequestsHoldNoMessage() {
        assertThat(PeerMessage.in(new RaftRequest.GetStatus())).isEmpty();
        assertThat(PeerMessage.in(new RaftRequest.Forward(RaftRequest.Forward.Kind.SUBMIT, PAYLOAD)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 256})
    void typeThatCannotCarryAPayloadIsRefused(int type) {
        assertThatIllegalArgumentException().isThrownBy(() -> new PeerMessage(type, PAYLOAD));
    }

    @Test
    void typeAndPayloadTellMessagesApart() {
        assertThat(new PeerMessage(1, PAYLOAD))
                .hasSameHashCodeAs(new PeerMessage(1, PAYLOAD))
                .isNotEqualTo(new PeerMessage(2, PAYLOAD))
                .isNotEqualTo(new PeerMessage(1, Bytes.empty()));
    }
}
