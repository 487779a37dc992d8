package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.rsocket.exceptions.ApplicationErrorException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What the failure of a request means for its caller, and for the choice of the next member. */
class RequestFailuresTest implements ClusterBinding.Nodes {

    private static final Endpoint NODE = Endpoint.toReach("one:1");
    private static final ClusterId ID = ClusterId.of(1, 1);
    private static final String PREFIX = ClientRequest.prefix("orders", "main");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private Mono<NodeReport> report = Mono.empty();
    private int surveyCount;

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @ParameterizedTest
    @EnumSource
    void deniedRequestSkipsItsMemberUnlessEveryMemberWouldForbidIt(RaftException.Denied.Reason reason) {
        assertThat(CallRouter.isMemberFailure(new RaftException.Denied(reason, "denied")))
                .isEqualTo(reason != RaftException.Denied.Reason.FORBIDDEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void brokenConnectionMeansThatNothingWasDoneOnlyIfNothingWasDelivered(boolean isMaybeDelivered) {
        RaftException failure = requests(ID).failure(NODE, new PeerException("broken", isMaybeDelivered, null));

        assertThat(failure)
                .isInstanceOf(isMaybeDelivered ? RaftException.OutcomeUnknown.class : RaftException.Unavailable.class);
    }

    @ParameterizedTest
    @CsvSource({"true, submit, true", "true, identity, false", "false, submit, false"})
    void nodeThatKnowsNoIdsIsOfAnotherClusterIfTheClientHasOne(boolean hasId, String route, boolean isOfOther) {
        Throwable refusal =
                new ApplicationErrorException("REJECTED Unknown route; there are " + PREFIX + "[" + route + "]");

        RaftException failure = requests(hasId ? ID : null).failure(NODE, refusal);

        assertThat(failure).isInstanceOf(isOfOther ? RaftException.Unavailable.class : RaftException.Rejected.class);
        assertThat(surveyCount).isEqualTo(isOfOther ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "false, true, true", "false, false, false"})
    void refusalNamesAnotherClusterOnlyIfTheClientKnowsItsOwn(boolean hasId, boolean isBound, boolean isOfOther) {
        report = isBound ? Mono.just(NodeReport.parse("one:1", "n1 - 1 member led")) : Mono.empty();
        Throwable refusal = new ApplicationErrorException("UNAVAILABLE " + ClientErrors.OTHER_CLUSTER + "not mine");

        RaftException failure = requests(hasId ? ID : null).failure(NODE, refusal);

        assertThat(failure).isInstanceOf(RaftException.Unavailable.class);
        assertThat(FailureReason.OTHER_CLUSTER_ID.isReasonOf(failure)).isEqualTo(isOfOther);
        assertThat(surveyCount).isOne();
    }

    private PinnedRequests requests(@Nullable ClusterId pinned) {
        ClusterBinding binding = new ClusterBinding(this, pinned, clock);
        return new PinnedRequests(binding, binding.pin(), PREFIX);
    }

    @Override
    public Mono<List<String>> addresses() {
        surveyCount++;
        return Mono.just(List.of("one:1"));
    }

    @Override
    public Mono<NodeReport> report(String address) {
        return report;
    }
}
