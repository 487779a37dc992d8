package io.github.reactiveraft.core.runtime.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.core.runtime.Adder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Which commands a node refuses while one has waited longer than its {@code max-queue-time}. */
class LongWaitAdmissionTest extends FrontendFixture {

    private static final long URGENT = 7;
    private static final long CONFUSING = 8;

    LongWaitAdmissionTest() {
        bench.maxQueueTime = Duration.ofSeconds(1);
        machine = new Adder() {
            @Override
            public boolean bypassesCommandQueues(Long command) {
                if (command == CONFUSING) {
                    throw new IllegalStateException("A bug");
                }
                return command == URGENT;
            }
        };
    }

    private static Bytes encoded(long value) {
        return Bytes.of(Codec.int64().encode(value));
    }

    private static Ticket ticket(long value) {
        return new Ticket(7, value, 0);
    }

    private static Mono<Long> remote(ClientFrontend<Long, Long, Long> frontend, @Nullable Ticket ticket, long value) {
        return Mono.defer(() -> frontend.submit(ticket, encoded(value)))
                .map(result -> result.buffer().getLong());
    }

    private void hearKind(Mono<?> answer) {
        answer.subscribe(heard::add, failure -> heard.add(failure.getClass()));
        lab.scheduler.runAll();
    }

    private void waitTooLong() {
        lab.scheduler.runAll();
        bench.clock.advanceTimeBy(Duration.ofMillis(1_100));
    }

    @Test
    void commandWhoseCallerHasLeftCountsUntilItIsApplied() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        Disposable caller = frontend.submit(1L).subscribe();
        waitTooLong();
        caller.dispose();

        hearKind(frontend.submit(2L));
        lab.commitAll();
        hearKind(frontend.submit(3L));
        lab.commitAll();

        assertThat(heard).containsExactly(Overloaded.class, 30L);
        assertThat(lab.logged()).hasSize(3);
    }

    @Test
    void remoteCommandsAreRefusedWithAndWithoutATicket() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        Disposable caller = remote(frontend, ticket(1), 1).subscribe();
        waitTooLong();
        caller.dispose();

        hearKind(remote(frontend, ticket(2), 2));
        hearKind(remote(frontend, null, 3));
        lab.commitAll();
        hearKind(remote(frontend, ticket(2), 2));
        lab.commitAll();

        assertThat(heard).containsExactly(Overloaded.class, Overloaded.class, 20L);
        assertThat(lab.logged()).hasSize(3);
    }

    @Test
    void repetitionOfACommandInTheLogGetsItsOutcome() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        hearKind(remote(frontend, ticket(1), 1));
        waitTooLong();

        hearKind(remote(frontend, ticket(1), 1));
        lab.commitAll();

        assertThat(heard).containsExactly(10L, 10L);
        assertThat(lab.logged()).hasSize(2);
    }

    @Test
    void batchCountsAndTheNextOneIsJudgedCommandByCommand() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        frontend.submitBatch(List.of(new BatchItem(ticket(1), encoded(1)))).subscribe();
        waitTooLong();
        Mono<String> next = frontend.submitBatch(List.of(new BatchItem(ticket(2), encoded(2))))
                .map(outcomes -> "together")
                .defaultIfEmpty("one by one");

        hearKind(next);
        lab.commitAll();
        hearKind(next);
        lab.commitAll();

        assertThat(heard).containsExactly("one by one", "together");
    }

    @Test
    void urgentCommandsAndNewSessionsPass() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        frontend.submit(1L).subscribe();
        waitTooLong();

        hearKind(frontend.submit(CONFUSING));
        hearKind(frontend.submit(URGENT));
        hearKind(remote(frontend, ticket(2), URGENT));
        hearKind(frontend.openSession().thenReturn("opened"));
        lab.commitAll();

        assertThat(heard).containsExactly(Overloaded.class, 70L, 70L, "opened");
    }

    @Test
    void urgentCommandsThatWaitKeepNoOthersOut() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        frontend.submit(URGENT).subscribe();
        remote(frontend, ticket(1), URGENT).subscribe();
        frontend.submitBatch(List.of(new BatchItem(ticket(2), encoded(URGENT)))).subscribe();
        waitTooLong();

        hearKind(frontend.submit(2L));
        lab.commitAll();

        assertThat(heard).containsExactly(20L);
    }

    @Test
    void neitherDoThoseThatAFollowerHasForwarded() {
        ClientFrontend<Long, Long, Long> frontend = following();
        frontend.submit(URGENT).subscribe();
        remote(frontend, ticket(1), URGENT).subscribe();
        waitTooLong();

        hearKind(frontend.submit(2L));

        assertThat(heard).isEmpty();
    }

    @Test
    void ordinaryCommandCountsAlsoInABatchOfUrgentOnes() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        frontend.submitBatch(List.of(new BatchItem(ticket(1), encoded(URGENT)), new BatchItem(ticket(2), encoded(1))))
                .subscribe();
        waitTooLong();

        hearKind(frontend.submit(2L));

        assertThat(heard).containsExactly(Overloaded.class);
    }

    @Test
    void waitsEndWithTheLeadership() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        hearKind(frontend.submit(1L));
        waitTooLong();
        lab.follow();
        lab.lead();

        hearKind(frontend.submit(2L));
        lab.commitAll();

        assertThat(heard).containsExactly(OutcomeUnknown.class, 20L);
    }

    @Test
    void followerRefusesWhileItsOwnCommandWaitsForTheLeader() {
        ClientFrontend<Long, Long, Long> frontend = following();
        Disposable caller = frontend.submit(1L).subscribe();
        waitTooLong();
        caller.dispose();

        hearKind(frontend.submit(2L));
        hearKind(remote(frontend, ticket(3), 3));

        assertThat(heard).containsExactly(Overloaded.class, Overloaded.class);
    }
}
