package io.github.reactiveraft.core.runtime.internal.proposal;

import static io.github.reactiveraft.core.runtime.Words.ENTRY;
import static io.github.reactiveraft.core.runtime.Words.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.LabLoop;
import io.github.reactiveraft.core.runtime.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.Disposable;

class ProposalQueueTest {

    private final LabLoop lab = new LabLoop();
    private final Bench bench = new Bench();
    private final List<Integer> batches = new ArrayList<>();
    private RaftLimits limits = RaftLimits.defaults();

    @Test
    void whatHasQueuedWhenTheLoopComesByIsOneBatch() {
        ProposalQueue<Long> proposals = leading();

        List<Witness> observers = enqueue(proposals, 1, 5);
        lab.scheduler.runAll();

        assertThat(lab.logged()).containsExactly("noop", "1", "2", "3", "4", "5");
        assertThat(observers)
                .allMatch(Witness::isTaken)
                .allMatch(observer -> observer.answers().isEmpty());
    }

    @Test
    void batchesAreLimitedByCount() {
        limits = limits.withBatch(2, 256 * 1024);
        ProposalQueue<Long> proposals = leading();

        enqueue(proposals, 1, 5);
        lab.scheduler.runAll();

        assertThat(batches).containsExactly(2, 2, 1);
    }

    @Test
    void batchesAreLimitedByBytes() {
        limits = limits.withBatch(1_000, 1024);
        ProposalQueue<Long> proposals = leading();

        enqueue(proposals, 1, 50);
        lab.scheduler.runAll();

        int most = 1024 / ENTRY + 1;
        assertThat(batches).startsWith(most, most).allMatch(size -> size <= most);
    }

    @Test
    void everyWaiterGetsTheResultOfItsOwnCommandOnceAndInOrder() {
        ProposalQueue<Long> proposals = leading();
        List<Witness> observers = enqueue(proposals, 1, 3);
        lab.scheduler.runAll();

        lab.commit(2);
        List<Object> early = answers(observers);
        lab.commitAll();

        assertThat(early).containsExactly(10L);
        assertThat(answers(observers)).containsExactly(10L, 20L, 30L);
        proposals.leadershipLost();
        proposals.close(new Closed(Words.N1));
        assertThat(answers(observers)).hasSize(3);
    }

    @Test
    void entriesOfNobodyAnswerNobody() {
        ProposalQueue<Long> proposals = leading();
        List<Witness> observers = enqueue(proposals, 1, 1);

        proposals.applied(1, Applied.nothing());
        lab.scheduler.runAll();
        lab.commitAll();

        assertThat(answers(observers)).containsExactly(10L);
    }

    @Test
    void withdrawnOnesAreNotProposed() {
        ProposalQueue<Long> proposals = leading();

        Witness withdrawn = new Witness().withdrawn().submit(proposals, command(1));
        List<Witness> observers = enqueue(proposals, 2, 2);
        lab.commitAll();

        assertThat(lab.logged()).containsExactly("noop", "2");
        assertThat(withdrawn.answers()).isEmpty();
        assertThat(answers(observers)).containsExactly(20L);
    }

    @Test
    void nodeThatDoesNotLeadSaysWhoDoes() {
        List<Throwable> refused = new ArrayList<>();
        ProposalQueue<Long> proposals = proposals();
        lab.follow();

        proposals.submit(command(1), () -> true, () -> {}).subscribe(done -> {}, refused::add);
        lab.scheduler.runAll();

        assertThat(refused)
                .singleElement()
                .isInstanceOfSatisfying(
                        NotLeader.class, cause -> assertThat(cause.leader()).contains(Words.N2));
    }

    @Test
    void endOfTheLeadershipLeavesTheOutcomeOfPlacedOnesUnknown() {
        ProposalQueue<Long> proposals = leading();
        List<Witness> observers = enqueue(proposals, 1, 2);
        lab.scheduler.runAll();

        lab.follow();
        proposals.applied(2, Applied.executed(77L, List.of()));
        proposals.applied(3, Applied.executed(78L, List.of()));

        assertThat(answers(observers)).containsExactly(OutcomeUnknown.class, OutcomeUnknown.class);
    }

    @Test
    void whatWasOnlyQueuedWhenTheLeadershipEndedWasDefinitelyNotDone() {
        ProposalQueue<Long> proposals = leading();

        lab.loop.emit(lab.heard());
        List<Witness> observers = enqueue(proposals, 1, 2);
        lab.scheduler.runAll();

        assertThat(answers(observers)).containsExactly(NotLeader.class, NotLeader.class);
    }

    @Test
    void closeAnswersEverybodyNowAndFromNowOn() {
        ProposalQueue<Long> proposals = leading();
        List<Witness> placed = enqueue(proposals, 1, 2);
        lab.scheduler.runAll();
        List<Witness> queued = enqueue(proposals, 3, 4);

        proposals.close(new Closed(Words.N1));
        List<Witness> late = enqueue(proposals, 5, 5);
        lab.scheduler.runAll();

        assertThat(answers(placed)).containsExactly(OutcomeUnknown.class, OutcomeUnknown.class);
        assertThat(answers(queued)).containsExactly(Closed.class, Closed.class);
        assertThat(answers(late)).containsExactly(Closed.class);
        assertThat(lab.logged()).containsExactly("noop", "1", "2");
    }

    @ParameterizedTest
    @EnumSource
    void endIsToldOnceOnEveryPath(Path path) {
        ProposalQueue<Long> proposals = path == Path.REFUSED || path == Path.CLOSED ? proposals() : leading();
        if (path == Path.CLOSED) {
            proposals.close(new Closed(Words.N1));
        }
        Witness observer = path == Path.WITHDRAWN ? new Witness().withdrawn() : new Witness();

        observer.submit(proposals, command(1));
        int early = observer.endCount();
        lab.scheduler.runAll();
        switch (path) {
            case APPLIED -> lab.commitAll();
            case DEPOSED -> lab.happens(new QuorumLost(lab.view().epoch()));
            default -> {}
        }

        assertThat(early).isZero();
        assertThat(observer.endCount()).isEqualTo(1);
        assertThat(observer.answers()).hasSize(path == Path.WITHDRAWN ? 0 : 1);
    }

    @Test
    void commandWhoseSubscriberLeftIsOverWhenItIsApplied() {
        AtomicInteger endCount = new AtomicInteger();
        ProposalQueue<Long> proposals = leading();
        Disposable left = proposals
                .submit(command(1), () -> true, endCount::incrementAndGet)
                .subscribe();
        lab.scheduler.runAll();

        left.dispose();
        int early = endCount.get();
        lab.commitAll();

        assertThat(early).as("it is in the log").isZero();
        assertThat(endCount).hasValue(1);
    }

    /** How a proposal may end. */
    enum Path {
        APPLIED,
        DEPOSED,
        REFUSED,
        WITHDRAWN,
        CLOSED
    }

    private ProposalQueue<Long> leading() {
        ProposalQueue<Long> proposals = proposals();
        lab.lead();
        lab.onAccepted(accepted -> batches.add(accepted.proposals().size()));
        return proposals;
    }

    private ProposalQueue<Long> proposals() {
        ProposalQueue<Long> proposals = new ProposalQueue<>(lab.loop, Words.N1, limits, bench.time::wallMillis);
        lab.connect(proposals);
        return proposals;
    }

    private static List<Witness> enqueue(ProposalQueue<Long> proposals, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(value -> new Witness().submit(proposals, command(value)))
                .toList();
    }

    private static List<Object> answers(List<Witness> observers) {
        return observers.stream()
                .flatMap(observer -> observer.answers().stream())
                .toList();
    }
}
