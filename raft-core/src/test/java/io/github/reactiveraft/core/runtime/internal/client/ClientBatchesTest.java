package io.github.reactiveraft.core.runtime.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingTickets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Commands and reads that a client in another process sends as one batch. */
class ClientBatchesTest extends FrontendFixture {

    private static final Bytes UNDECODABLE = Bytes.of(new byte[3]);

    private static Bytes encoded(long value) {
        return Bytes.of(Codec.int64().encode(value));
    }

    private static BatchItem command(long value) {
        return new BatchItem(new Ticket(7, value, 0), encoded(value));
    }

    private static List<BatchItem> commands(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(ClientBatchesTest::command)
                .toList();
    }

    /** A result as its number, and a failure as its class. */
    private static List<Object> summary(List<BatchOutcome> outcomes) {
        return outcomes.stream()
                .<Object>map(outcome -> outcome instanceof BatchOutcome.Done done
                        ? (Object) done.result().buffer().getLong()
                        : ((BatchOutcome.Failed) outcome).cause().getClass())
                .toList();
    }

    private static Mono<List<Object>> submit(ClientFrontend<Long, Long, Long> frontend, List<BatchItem> items) {
        return frontend.submitBatch(items).map(ClientBatchesTest::summary);
    }

    @Test
    void eachCommandGetsItsOwnResultWhenTheLastOneIsApplied() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        hear(frontend.submit(null, encoded(9)).map(result -> result.buffer().getLong()));
        hear(submit(frontend, commands(3)));

        lab.commit(4);
        assertThat(heard).containsExactly(90L);
        lab.commitAll();

        assertThat(heard).containsExactly(90L, List.of(10L, 20L, 30L));
    }

    @Test
    void requestBehindABatchGetsItsOwnResult() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        hear(submit(frontend, commands(3)));
        hear(frontend.submit(null, encoded(9)).map(result -> result.buffer().getLong()));

        lab.commitAll();

        assertThat(heard).containsExactly(List.of(10L, 20L, 30L), 90L);
    }

    @Test
    void refusedCommandsLeaveTheOthersTheirResults() {
        BatchItem bad = new BatchItem(new Ticket(7, 9, 0), UNDECODABLE);

        StepVerifier.create(submit(leading(), List.of(bad, command(1), bad, bad, command(2), bad)))
                .then(lab::commitAll)
                .expectNext(List.of(Rejected.class, 10L, Rejected.class, Rejected.class, 20L, Rejected.class))
                .expectComplete()
                .verify(Duration.ofSeconds(10));
        assertThat(lab.logged()).hasSize(3);
    }

    @Test
    void lossOfTheLeadershipWithinABatchLeavesOnlyTheRestUnknown() {
        hear(submit(leading(), commands(3)));

        lab.commit(2);
        lab.follow();

        assertThat(heard).containsExactly(List.of(10L, OutcomeUnknown.class, OutcomeUnknown.class));
    }

    @Test
    void cancelledBatchIsNotProposed() {
        submit(leading(), commands(3)).subscribe().dispose();

        lab.commitAll();

        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void followerLeavesTheCommandsToBeForwardedOneByOne() {
        StepVerifier.create(submit(following(), commands(2))).expectComplete().verify(Duration.ofSeconds(10));
    }

    @Test
    void commandWhoseVersionMayNotBeInForceLeavesTheCommandsToGoOneByOne() {
        machine = new Adder() {
            @Override
            public int commandVersionOf(Long command) {
                return command == 2 ? 2 : 1;
            }
        };
        hear(submit(leading(), commands(3)).hasElement());

        lab.commitAll();

        assertThat(heard).containsExactly(false);
        assertThat(lab.logged()).containsExactly("noop");
    }

    @Test
    void repeatedTicketsGetTheResultsOfTheirPendingEntries() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        hear(submit(frontend, commands(3)));
        hear(submit(frontend, commands(4)).defaultIfEmpty(List.of("one by one")));
        hear(frontend.submit(command(2).ticket(), encoded(2))
                .map(result -> result.buffer().getLong()));
        hear(frontend.proposals()
                .answerIsPending(PendingTickets.question(new Ticket(7, 3, 0)).payload())
                .map(Bytes::length));

        lab.commitAll();

        assertThat(lab.logged()).hasSize(4);
        assertThat(heard).containsExactly(List.of("one by one"), 1, 20L, List.of(10L, 20L, 30L));
    }

    @Test
    void repetitionIsRecognisedBesideACommandOfAnotherSessionWithTheSameNumber() {
        ClientFrontend<Long, Long, Long> frontend = leading();

        for (long session : new long[] {7, 8, 7, 8}) {
            hear(frontend.submit(new Ticket(session, 1, 0), encoded(session))
                    .map(result -> result.buffer().getLong()));
        }
        lab.commitAll();

        assertThat(lab.logged()).hasSize(3);
        assertThat(heard).containsExactlyInAnyOrder(70L, 70L, 80L, 80L);
    }

    @Test
    void repetitionTakesThePlaceOfACommandThatIsWithdrawn() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        Mono<Long> command = Mono.defer(() -> frontend.submit(command(1).ticket(), encoded(1)))
                .map(result -> result.buffer().getLong());
        lab.loop.execute(() -> {
            command.subscribe().dispose();
            hear(command);
        });

        lab.commitAll();

        assertThat(heard).containsExactly(10L);
    }

    @Test
    void batchCountsAgainstTheLimitUntilItEndsInAnyWay() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        int batchCount = bench.group().limits().pendingCount() / 1_024;
        List<BatchItem> refused = Collections.nCopies(1_024, new BatchItem(new Ticket(7, 1, 0), UNDECODABLE));
        submit(frontend, refused).subscribe();
        submit(frontend, commands(1_024)).subscribe().dispose();
        submit(frontend, commands(1_024)).subscribe();
        lab.commitAll();

        for (int i = 0; i <= batchCount; i++) {
            hear(submit(frontend, commands((i + 2) * 1_024).subList((i + 1) * 1_024, (i + 2) * 1_024))
                    .hasElement());
        }
        assertThat(heard).containsExactly(false);
        lab.commitAll();

        assertThat(heard).hasSize(batchCount + 1).containsOnlyOnce(false);
    }

    @Test
    void batchesThatAreLeftToGoOneByOneTakeNoRoomFromLaterOnes() {
        machine = new Adder() {
            @Override
            public int commandVersionOf(Long command) {
                return command == 2 ? 2 : 1;
            }
        };
        ClientFrontend<Long, Long, Long> frontend = leading();
        for (int i = 0; i < bench.group().limits().pendingCount() / 1_024; i++) {
            submit(frontend, commands(1_024)).subscribe();
        }

        hear(submit(frontend, List.of(command(1), command(3))));
        lab.commitAll();

        assertThat(heard).containsExactly(List.of(10L, 30L));
    }

    @Test
    void batchBeyondTheLimitOfBytesIsLeftToGoOneByOne() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        BatchItem large = new BatchItem(new Ticket(7, 1, 0), Bytes.of(new byte[1 << 20]));
        int count = bench.group().limits().pendingBytes() >> 20;

        hear(submit(frontend, Collections.nCopies(count - 1, large)).hasElement());
        hear(submit(frontend, Collections.nCopies(count + 1, large)).hasElement());

        assertThat(heard).containsExactly(true, false);
    }

    @Test
    void commandThatBreaksItsOwnRefusalFailsAlone() {
        machine = new Picky();
        ClientFrontend<Long, Long, Long> frontend = leading();
        frontend.applied(lab.view().term());
        hear(submit(frontend, commands(3)));

        lab.commitAll();

        assertThat(heard).containsExactly(List.of(10L, IllegalStateException.class, 30L));
    }

    @Test
    void undecodableQueryLeavesTheReadsToGoOneByOneAtOnce() {
        List<BatchItem> queries = List.of(new BatchItem(null, encoded(5)), new BatchItem(null, UNDECODABLE));

        hear(leading().reads().readBatch(queries).hasElement());

        assertThat(heard).containsExactly(false);
    }

    @Test
    void readsWaitForOneRoundAndFailOneByOne() {
        machine = new Picky();
        ClientFrontend<Long, Long, Long> frontend = leading();
        lab.commitAll();
        BatchItem query = new BatchItem(null, encoded(5));
        hear(frontend.reads()
                .readBatch(List.of(query, new BatchItem(null, encoded(2)), new BatchItem(null, encoded(3)), query))
                .map(ClientBatchesTest::summary));
        lab.scheduler.runAll();
        assertThat(heard).isEmpty();

        lab.hear(lab.rounds.get(0).round());

        assertThat(heard).containsExactly(List.of(50L, IllegalStateException.class, Rejected.class, 50L));
    }

    @Test
    void readsOfADeposedLeaderAreNotAnswered() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        lab.commitAll();
        BatchItem query = new BatchItem(null, encoded(5));
        hear(frontend.reads().readBatch(List.of(query, query)).map(ClientBatchesTest::summary));
        lab.scheduler.runAll();

        lab.follow();

        assertThat(heard).containsExactly(List.of(Unavailable.class, Unavailable.class));
    }

    /** Refuses the number 2 with an exception that cannot be printed, and the query 3 with an ordinary one. */
    private static final class Picky extends Adder {

        @Override
        public void validate(Long command) {
            if (command == 2) {
                throw new Unprintable();
            }
        }

        @Override
        public Long query(Long query) {
            validate(query);
            if (query == 3) {
                throw new IllegalArgumentException("Not 3");
            }
            return query * 10;
        }
    }

    private static final class Unprintable extends RuntimeException {

        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException("There is no message");
        }
    }
}
