package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Compacted;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.rsocket.exceptions.ApplicationErrorException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class ClientErrorsTest {

    @Test
    void compactedErrorHasTheLowestIndex() {
        Throwable sent = ClientErrors.encode(new Compacted("n1 has dropped that", 42));

        assertThat(sent).hasMessage("COMPACTED 42 n1 has dropped that");
        assertThat(ClientErrors.decode("n1", sent))
                .isInstanceOfSatisfying(
                        Compacted.class,
                        ended -> assertThat(ended.availableFrom()).isEqualTo(42));
    }

    @Test
    void lowestIndexMayBeMissing() {
        assertThat(ClientErrors.decode("n1", new ApplicationErrorException("COMPACTED gone")))
                .isInstanceOfSatisfying(
                        Compacted.class,
                        ended -> assertThat(ended.availableFrom()).isEqualTo(1));
    }

    /** The text is that of release 0.1. */
    @Test
    void memberThatDoesNotKnowARouteMustBeUpgraded() {
        String text = "REJECTED No such route here; there are raft/v1/orders/main/"
                + "[session, submit, read, batch, watch, leaders]";
        Rejected refused = (Rejected) ClientErrors.decode("host-1:7000", new ApplicationErrorException(text));

        assertThat(ClientErrors.withAdvice(refused, ClientRequestTest.PREFIX, Operation.MEMBERS))
                .hasMessageContaining("must be upgraded")
                .hasMessageContaining("host-1:7000");
        assertThat(ClientErrors.withAdvice(refused, ClientRequest.prefix("bills", "main"), Operation.MEMBERS))
                .as("of another cluster")
                .isSameAs(refused);
    }

    @Test
    void closedConnectionIsDescribedInWords() {
        assertThat(ClientErrors.decode("n1", new ClosedChannelException()))
                .isInstanceOf(RaftException.OutcomeUnknown.class)
                .hasMessageStartingWith("n1 gave no answer: the connection was closed");
    }

    @Test
    void rejectedRequestKeepsItsMessageWithoutTheAddressOfTheMember() {
        assertThat(ClientErrors.decode("host-1:7000", ClientErrors.encode(new Rejected("No such seat", null))))
                .isInstanceOf(Rejected.class)
                .hasMessage("No such seat");
    }
}
