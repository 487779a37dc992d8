package io.github.reactiveraft.core.runtime.internal.read;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.core.runtime.Adder;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

@DisplayName("thesis §6.4: a read is answered only from a state that holds all that was acknowledged before it")
class ReadIndexRequestsTest extends ReadsFixture {
    @Test
    void readsThatComeWhileARoundIsUnderWayShareTheNext() {
        leading();

        ask(1);
        lab.scheduler.runAll();
        ask(2);
        ask(3);
        lab.scheduler.runAll();
        assertThat(lab.rounds).hasSize(1);
        lab.hear(1);
        assertThat(heard).containsExactly(1L);
        assertThat(lab.rounds).hasSize(2);
        lab.hear(2);

        assertThat(heard).containsExactly(1L, 2L, 3L);
        assertThat(lab.logged()).as("nothing is written").containsExactly("noop");
    }

    @Test
    void onALongLinkRoundsOverlapAndEachReadWaitsForItsOwn() {
        leading();
        ask(1);
        lab.scheduler.runAll();
        bench.passMillis(160);
        lab.hear(1);

        for (long query = 2; query <= 4; query++) {
            ask(query);
            lab.scheduler.runAll();
            bench.passMillis(10);
        }
        assertThat(lab.rounds).hasSize(4);
        lab.hear(3);

        assertThat(heard).containsExactly(1L, 2L, 3L);
    }

    @Test
    void answerToARequestFromBeforeTheRoundConfirmsNothing() {
        leading();
        ask(1);
        lab.scheduler.runAll();
        lab.hear(0);
        assertThat(heard).isEmpty();

        lab.hear(1);
        ask(2);
        lab.scheduler.runAll();
        lab.hear(1);

        assertThat(heard).containsExactly(1L);
    }

    @Test
    void newLeaderWaitsForTheFirstEntryOfItsTerm() {
        lab.lead();
        ask(1);
        lab.scheduler.runAll();

        lab.hear(1);
        List<Object> early = List.copyOf(heard);
        lab.commitAll();

        assertThat(early).isEmpty();
        assertThat(heard).containsExactly(1L);
    }

    @Test
    void nothingIsAskedBeforeTheRoundIsConfirmed() {
        leading();
        ask(1);

        lab.scheduler.runAll();

        assertThat(asked).isEmpty();
        lab.hear(1);
        assertThat(asked).containsExactly(1L);
    }

    @Test
    void nodeThatDoesNotLeadSaysSo() {
        lab.follow();

        ask(1);
        lab.scheduler.runAll();

        assertThat(heard).containsExactly(NotLeader.class);
    }

    @Test
    void lostLeadershipIsADefiniteAnswerForAReadHasNoOutcomeToBeUnsureOf() {
        leading();
        ask(1);
        lab.scheduler.runAll();

        lab.follow();

        assertThat(heard).containsExactly(Unavailable.class);
        assertThat(asked).isEmpty();
    }

    @Test
    void queryThatThrowsFailsItsOwnReadOnly() {
        leading();
        ask(1);
        ask(Adder.POISON);
        ask(404);
        ask(2);

        lab.scheduler.runAll();
        lab.hear(1);

        assertThat(heard).containsExactly(1L, Rejected.class, Rejected.class, 2L);
        assertThat(lab.failures).isEmpty();
    }

    @Test
    void readIsOverOnceHoweverItEnds() {
        ask(1);
        lab.scheduler.runAll();
        int refused = endCount.get();
        leading();
        ask(2);
        ask(404);
        lab.scheduler.runAll();
        lab.hear(1);

        assertThat(refused).isEqualTo(1);
        assertThat(endCount).hasValue(3);
    }

    @Test
    void closeAnswersReadsWhateverTheyWaitFor() {
        leading();
        ask(1);
        lab.scheduler.runAll();
        ask(2);
        local(ReadToken.at(99), 3);
        lab.scheduler.runAll();

        requests.close(new Closed(N1));
        waiters.close(new Closed(N1));
        ask(4);
        local(ReadToken.start(), 5);
        lab.scheduler.runAll();

        assertThat(heard).hasSize(5).containsOnly(Closed.class);
    }

    @Test
    void otherMemberIsNotSentOn() {
        lab.follow();
        leader = N2;
        Mono.<Long>create(sink -> requests.ask(new PendingRead.Index(true, sink, endCount::incrementAndGet)))
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));

        lab.scheduler.runAll();

        assertThat(heard).containsExactly(NotLeader.class);
    }

    @Test
    void readsOfManyThreadsAreAllAnsweredOnce() throws InterruptedException {
        int threads = 4;
        int each = 2_000;
        AtomicInteger answers = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(threads);
        for (int t = 0; t < threads; t++) {
            Thread reader = new Thread(() -> {
                for (long i = 0; i < each; i++) {
                    long query = i;
                    Mono.<Long>create(sink -> requests.ask(query(query, null, sink)))
                            .subscribe(answer -> {}, refused -> answers.incrementAndGet());
                }
                done.countDown();
            });
            reader.setDaemon(true);
            reader.start();
        }

        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        lab.scheduler.runAll();
        assertThat(answers).hasValue(threads * each);
    }
}
