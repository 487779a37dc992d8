package io.github.reactiveraft.core.runtime.internal.client;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingTickets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does with requests that it cannot serve in the usual way. */
class RefusedRequestsTest extends FrontendFixture {

    private static Bytes encoded(long value) {
        return Bytes.of(Codec.int64().encode(value));
    }

    private static BatchItem command(long sequence) {
        return new BatchItem(new Ticket(7, sequence, 0), encoded(sequence));
    }

    @Test
    void withoutForwardingACommandStillWaitsIfTheFormerLeaderKnowsNoOther() {
        isForwarding = false;
        sessions = SessionPolicy.unsafeNone();
        ClientFrontend<Long, Long, Long> frontend = leading();
        lab.loop.emit(new Event.QuorumLost(lab.view().epoch()));

        hear(frontend.submit(4L));
        lab.scheduler.runAll();
        assertThat(heard).isEmpty();

        lab.lead();
        publisher.stepped(lab.view());
        lab.commitAll();
        assertThat(heard).containsExactly(40L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderThatHasEndedOrCannotWriteProposesNoBatch(boolean hasEnded) {
        ClientFrontend<Long, Long, Long> frontend = leading();
        if (hasEnded) {
            publisher.close(new RaftException.Closed(N1));
        } else {
            publisher.disk(StorageHealth.FULL);
        }

        hear(frontend.submitBatch(List.of(command(1), command(2))).hasElement());
        lab.commitAll();

        assertThat(heard).containsExactly(false);
        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void commandOfABatchWithoutATicketFailsAlone() {
        hear(leading()
                .submitBatch(List.of(new BatchItem(null, encoded(9)), command(1)))
                .map(outcomes -> outcomes.stream().map(Object::getClass).toList()));
        lab.commitAll();

        assertThat(heard).containsExactly(List.of(BatchOutcome.Failed.class, BatchOutcome.Done.class));
        assertThat(lab.logged()).hasSize(2);
    }

    @Test
    void onlyTheUnansweredCommandsOfABatchArePending() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        frontend.submitBatch(List.of(command(1), command(3))).subscribe();
        lab.commit(2);

        for (long sequence = 1; sequence <= 3; sequence++) {
            hear(frontend.proposals()
                    .answerIsPending(
                            PendingTickets.question(new Ticket(7, sequence, 0)).payload())
                    .map(Bytes::length));
        }
        hear(frontend.proposals().answerIsPending(encoded(7)).map(Bytes::length));
        lab.scheduler.runAll();

        assertThat(heard).containsExactly(0, 0, 1, 0);
    }

    @Test
    void readsThatDoNotFitTogetherAreLeftToGoOneByOne() {
        bench.limits = bench.limits.withPending(1, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = leading();
        lab.commitAll();

        hear(frontend.reads()
                .readBatch(Collections.nCopies(2, new BatchItem(null, encoded(1))))
                .hasElement());
        read(frontend, 4);
        lab.hear(1);

        assertThat(heard).containsExactly(false, 4L);
    }

    @Test
    void queryThatIsTooLargeForTheHeapIsRejected() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        heap.resize(ProcessHeap.simulated().budgetBytes());

        frontend.reads().requireRoom(1 << 20);

        assertThatThrownBy(() -> frontend.reads().requireRoom(Integer.MAX_VALUE))
                .isInstanceOf(RaftException.Rejected.class);
    }
}
