package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Compacted;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.rsocket.exceptions.ApplicationErrorException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class ClientErrorsTest {

    @Test
    void compactedErrorHasTheLowestIndex() {
        Throwable sent = ClientErrors.encode(new Compacted("n1 has dropped that", 42), true);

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
    void onlyAClientThatHasAskedGetsTheReason() {
        RaftException failure = FailureReason.NO_SUCH_GROUP.attachTo(new RaftException.Unavailable("other words"));

        assertThat(ClientErrors.text(failure, false)).isEqualTo("UNAVAILABLE other words");
        assertThat(ClientErrors.text(failure, true)).isEqualTo("UNAVAILABLE:NO_SUCH_GROUP other words");
        assertThat(ClientErrors.decode("n1", ClientErrors.encode(failure, true)))
                .isExactlyInstanceOf(RaftException.Unavailable.class)
                .hasMessage("n1: other words")
                .matches(FailureReason.NO_SUCH_GROUP::isReasonOf);
    }

    @Test
    void textOfAUserIsNotTakenForAnUnknownRoute() {
        String text = "Unknown route; there are " + ClientRequestTest.PREFIX + "[submit]";

        RaftException told = ClientErrors.decode("n1", ClientErrors.encode(new Rejected(text, null), true));

        assertThat(told).hasMessage(text).matches(ClientErrors::isAboutRequest);
        assertThat(ClientErrors.isUnknownRoute(told, ClientRequestTest.PREFIX)).isFalse();
    }

    @Test
    void otherClusterIsToldApartFromAnotherGroup() {
        RaftException told =
                ClientErrors.decode("n1", "REJECTED Unknown route; there are raft/v1/orders/main/[submit]", null);

        assertThat(ClientErrors.withOtherName(told, "n1", ClientRequest.prefix("order", "main")))
                .matches(FailureReason.OTHER_CLUSTER_NAME::isReasonOf);
        assertThat(ClientErrors.withOtherName(told, "n1", ClientRequest.prefix("orders", "_hosts")))
                .matches(FailureReason.UNKNOWN_ROUTE::isReasonOf);
    }

    @Test
    void closedConnectionIsDescribedInWords() {
        assertThat(ClientErrors.decode("n1", new ClosedChannelException()))
                .isInstanceOf(RaftException.OutcomeUnknown.class)
                .hasMessageStartingWith("n1 gave no answer: the connection was closed");
    }

    @Test
    void rejectedRequestKeepsItsMessageWithoutTheAddressOfTheMember() {
        assertThat(ClientErrors.decode("host-1:7000", ClientErrors.encode(new Rejected("No such seat", null), true)))
                .isInstanceOf(Rejected.class)
                .hasMessage("No such seat");
    }
}
