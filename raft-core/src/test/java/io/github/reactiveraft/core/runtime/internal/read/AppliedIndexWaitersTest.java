package io.github.reactiveraft.core.runtime.internal.read;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.core.runtime.Words;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Reads that wait for the state to get to an index, or need not. */
class AppliedIndexWaitersTest extends ReadsFixture {
    @Test
    void localReadIsAnsweredAtOnceAndTheTokenHearsOfTheState() {
        leading();
        lab.follow();
        ReadToken token = ReadToken.start();

        local(token, 7);
        lab.scheduler.runAll();

        assertThat(heard).containsExactly(7L);
        assertThat(token.index()).isEqualTo(1);
        assertThat(lab.rounds).isEmpty();
    }

    @Test
    void localReadNeverGoesBackBehindItsToken() {
        leading();
        local(ReadToken.at(2), 7);
        lab.scheduler.runAll();
        List<Object> early = List.copyOf(heard);

        waiters.applied(2);

        assertThat(early).isEmpty();
        assertThat(heard).containsExactly(7L);
    }

    /** Of another cluster's log, say; or nobody waits for it any more. */
    @Test
    void localReadOfAStateThatDoesNotComeIsNotKeptForEver() {
        leading();
        local(ReadToken.at(Long.MAX_VALUE), 7);
        lab.scheduler.runAll();
        bench.pass(Words.MAX.minusMillis(1));
        waiters.check(lab.view(), StorageHealth.OK);
        List<Object> early = List.copyOf(heard);

        bench.passMillis(1);
        waiters.check(lab.view(), StorageHealth.OK);

        assertThat(early).isEmpty();
        assertThat(heard).containsExactly(Unavailable.class);
    }

    @Test
    void readThatWaitsForAStateThatNobodyBringsForwardIsUnavailable() {
        lab.follow();
        local(ReadToken.at(2), 7);
        lab.scheduler.runAll();
        waiters.check(lab.view(), StorageHealth.OK);
        List<Object> early = List.copyOf(heard);

        waiters.check(Words.view(Role.FOLLOWER, null, 1), StorageHealth.OK);

        assertThat(early).isEmpty();
        assertThat(heard).containsExactly(Unavailable.class);
    }

    @Test
    void readThatWaitsForAStateThatTheDiskHoldsUpIsUnavailable() {
        lab.follow();
        local(ReadToken.at(2), 7);
        lab.scheduler.runAll();

        waiters.check(lab.view(), StorageHealth.STALLED);

        assertThat(heard).containsExactly(Unavailable.class);
    }

    @Test
    void readThatWaitsTooLongIsAnsweredByTheLeader() {
        lab.follow();
        leader = N2;
        waiters.leaderAnswers().subscribe();
        List<NodeId> others = new ArrayList<>();
        Mono.<Long>create(sink -> await(
                        5,
                        new PendingRead.Query<>(
                                machine::query,
                                7L,
                                null,
                                (node, query) -> {
                                    others.add(node);
                                    return Mono.just(query * 100);
                                },
                                sink,
                                endCount::incrementAndGet)))
                .subscribe(heard::add);
        lab.scheduler.runAll();

        bench.passMillis(999);
        waiters.check(lab.view(), StorageHealth.OK);
        List<NodeId> early = List.copyOf(others);
        bench.passMillis(1);
        waiters.check(lab.view(), StorageHealth.OK);

        assertThat(early).isEmpty();
        assertThat(others).containsExactly(N2);
        assertThat(heard).containsExactly(700L);
        assertThat(endCount).hasValue(1);
        assertThat(asked).isEmpty();
    }

    @Test
    void readThatTheLeaderAnswersIsFailedWhenTheNodeStops() {
        lab.follow();
        leader = N2;
        Disposable flow = waiters.leaderAnswers().subscribe();
        Mono.<Long>create(sink -> await(
                        5,
                        new PendingRead.Query<>(
                                machine::query,
                                7L,
                                null,
                                (node, query) -> Mono.never(),
                                sink,
                                endCount::incrementAndGet)))
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));
        lab.scheduler.runAll();
        bench.passMillis(1_000);
        waiters.check(lab.view(), StorageHealth.OK);

        flow.dispose();

        assertThat(heard).containsExactly(Closed.class);
        assertThat(endCount).hasValue(1);
    }

    @Test
    void nobodyLooksAtAStateThatIsBeingReplaced() {
        leading();
        waiters.adopted(snapshot(9));
        local(ReadToken.start(), 7);
        ask(8);
        lab.scheduler.runAll();
        lab.hear(1);
        List<Object> early = List.copyOf(heard);

        waiters.applied(9);

        assertThat(early).isEmpty();
        assertThat(heard).containsExactly(7L, 8L);
    }

    @Test
    void snapshotOfWhatWasAppliedDisturbsNobody() {
        leading();
        waiters.applied(9);
        waiters.adopted(snapshot(9));

        local(ReadToken.start(), 7);
        lab.scheduler.runAll();

        assertThat(heard).containsExactly(7L);
    }

    @Test
    void otherMemberGetsTheIndexAndWaitsForItsOwnState() {
        lab.lead();
        Mono.<Long>create(sink -> requests.ask(new PendingRead.Index(true, sink, endCount::incrementAndGet)))
                .subscribe(heard::add);
        lab.scheduler.runAll();

        lab.hear(1);

        assertThat(heard).containsExactly(1L);
        assertThat(asked).isEmpty();
    }
}
