package io.github.reactiveraft.core.runtime.internal.read;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.forwarding.LeaderForwarding;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Reads that are under way while the node changes its role, loses its disk, or ends. */
class OvertakenReadsTest extends ReadsFixture {

    @Test
    void leaderWhoseDiskHasStalledLetsAReadWaitForTheOtherDisks() {
        leading();
        local(ReadToken.at(2), 7);
        lab.scheduler.runAll();

        waiters.check(lab.view(), StorageHealth.STALLED);
        waiters.applied(2);

        assertThat(heard).containsExactly(7L);
    }

    @Test
    void readThatTheLeaderAnswersLearnsWhyTheNodeHasEnded() {
        lab.follow();
        Disposable flow = waiters.leaderAnswers().subscribe();
        Mono.<Long>create(sink -> waiters.await(
                        5,
                        new PendingRead.Query<>(
                                machine::query,
                                7L,
                                null,
                                (node, query) -> Mono.never(),
                                sink,
                                endCount::incrementAndGet)))
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));
        waiters.check(lab.view(), StorageHealth.STALLED);

        waiters.close(new RaftException.Fatal("of the test", null));
        flow.dispose();

        assertThat(heard).containsExactly(RaftException.Fatal.class);
    }

    @Test
    void roundOfTheNewLeaderDoesNotAnswerAReadThatItHasForwardedBefore() {
        leading();
        ask(1);
        lab.scheduler.runAll();
        // After a slow answer, requests for an index overlap.
        bench.passMillis(160);
        lab.hear(1);
        lab.follow();
        leader = N2;
        ask(2);
        lab.scheduler.runAll();
        bench.passMillis(100);

        leader = null;
        leading();
        ask(3);
        lab.scheduler.runAll();
        lab.hear(lab.view().readRound());

        assertThat(heard).containsExactly(1L, 3L);
        assertThat(lab.failures).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answerOfTheLeaderThatComesAfterTheEndEndsNoReadAgain(boolean isRefusal) {
        lab.follow();
        leader = N2;
        StatusPublisher publisher = new StatusPublisher(lab.view(), new NOPLoggerFactory(), "n1");
        requests.answers(new LeaderForwarding(bench.group(), bench.transport(), publisher, Mono::subscribe), bench.loop)
                .subscribe();
        ask(1);
        lab.scheduler.runAll();

        requests.close(new RaftException.Closed(N1));
        bench.n2
                .last()
                .answer(
                        isRefusal
                                ? ForwardedAnswers.failed(new RaftException.Overloaded("of the test"))
                                : ForwardedAnswers.done(0));

        assertThat(heard).containsExactly(RaftException.Closed.class);
        assertThat(endCount).hasValue(1);
    }

    @Test
    void onlyARefusalThatMayPassIsAReasonToAskAgain() {
        assertThat(Stream.<Throwable>of(
                        new RaftException.Unavailable("x"),
                        new RaftException.NotLeader(N1, N2),
                        new RaftException.Overloaded("x"),
                        new RaftException.Closed(N1),
                        new RaftException.Rejected("x", null)))
                .map(ClientReads::isTemporary)
                .containsExactly(true, true, true, false, false);
    }
}
