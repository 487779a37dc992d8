package io.github.reactiveraft.api.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.publisher.TestPublisher;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A client whose gateway tells its cluster id, and answers as the test says. */
class GatewayClientTest implements QuietGateway {

    private static final ClusterId FIRST = ClusterId.of(1, 1);
    private static final ClusterId SECOND = ClusterId.of(2, 2);
    private static final Numbers CODECS = new Numbers(Codec.int64(), Codec.int64(), Codec.int64());

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Sinks.Many<ClusterId> ids = Sinks.many().replay().latest();
    private final Deque<Mono<Long>> openings = new ArrayDeque<>();
    private final Deque<Throwable> failures = new ArrayDeque<>();
    private final Deque<Flux<LeaderChange>> leaders = new ArrayDeque<>();
    private final List<Ticket> tickets = new ArrayList<>();
    private final List<Object> outcomes = new ArrayList<>();
    private final GatewayClient<Long, Long, Long> client =
            new GatewayClient<>(CODECS, this, ClientBounds.defaults(), clock, Mono.empty());
    private Flux<Change<Bytes>> changes = Flux.never();
    private long lastSession;

    private record Numbers(Codec<Long> commandCodec, Codec<Long> queryCodec, Codec<Long> resultCodec)
            implements Codecs<Long, Long, Long> {}

    @BeforeEach
    void identify() {
        ids.tryEmitNext(FIRST).orThrow();
    }

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void idThatIsToldAgainChangesNothing() {
        client.watch(1).subscribe(outcomes::add, outcomes::add);
        submit();

        ids.tryEmitNext(FIRST).orThrow();
        submit();

        assertThat(outcomes).containsExactly(7L, 7L);
        assertThat(tickets).extracting(Ticket::session).containsExactly(1L, 1L);
    }

    @Test
    void sessionThatOpensAfterItsClusterWasReplacedCarriesNoCommand() {
        Sinks.One<Long> late = Sinks.one();
        openings.add(late.asMono());
        submit();

        ids.tryEmitNext(SECOND).orThrow();
        late.tryEmitValue(99L).orThrow();
        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(outcomes).containsExactly(7L);
        assertThat(tickets).containsExactly(new Ticket(1, 1, 0));
    }

    @Test
    void expiredSessionIsReplacedOnceForACommand() {
        failures.add(new RaftException.SessionExpired("first"));
        submit();
        failures.add(new RaftException.SessionExpired("second"));
        failures.add(new RaftException.SessionExpired("third"));
        submit();

        assertThat(tickets).extracting(Ticket::session).containsExactly(1L, 2L, 2L, 3L);
        assertThat(outcomes).hasSize(2).startsWith(7L).last().isInstanceOf(RaftException.SessionExpired.class);
    }

    @Test
    void failureOfAnUnknownKindLeavesTheOutcomeOpenSoTheTicketIsSentAgain() {
        failures.add(new IllegalStateException("the connection broke"));

        submit();
        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(outcomes).containsExactly(7L);
        assertThat(tickets).containsExactly(new Ticket(1, 1, 0), new Ticket(1, 1, 0));
    }

    @Test
    void onlyAFailureOfThePresentClusterEndsTheStreamOfLeaders() {
        TestPublisher<LeaderChange> ofFirst =
                TestPublisher.createNoncompliant(TestPublisher.Violation.DEFER_CANCELLATION);
        TestPublisher<LeaderChange> ofSecond = TestPublisher.create();
        leaders.add(ofFirst.flux());
        leaders.add(ofSecond.flux());
        LeaderChange change = new LeaderChange(1, Optional.of(NodeId.of("n1")));
        RaftException failure = new RaftException.Unavailable("of the second");
        client.leaders().subscribe(outcomes::add, outcomes::add);

        ids.tryEmitNext(SECOND).orThrow();
        ofFirst.error(new RaftException.Unavailable("of the first"));
        ofSecond.next(change).error(failure);

        assertThat(outcomes).containsExactly(change, failure);
    }

    @Test
    void threadsThatMakeTheFirstCallsTogetherShareOneSession() throws InterruptedException, ExecutionException {
        AtomicReference<Thread> waiting = new AtomicReference<>();
        GatewayClient<Long, Long, Long> shared = new GatewayClient<>(
                CODECS,
                ClusterBinding.following(ids.asFlux(), clock),
                pin -> {
                    startUntilBlocked(requireNonNull(waiting.get()));
                    return this;
                },
                ClientBounds.defaults(),
                clock,
                Mono.empty());
        FutureTask<Mono<Long>> second = new FutureTask<>(() -> shared.submit(2L));
        waiting.set(new Thread(second));

        Flux.concat(shared.submit(1L), second.get()).subscribe(outcomes::add, outcomes::add);

        assertThat(outcomes).containsExactly(1L, 2L);
        assertThat(tickets).containsExactly(new Ticket(1, 1, 0), new Ticket(1, 2, 0));
    }

    @Test
    void watchOfAPinnedClientIsRejectedWhenItsClusterIsReplaced() {
        assertThat(endOfWatch(new ClusterPin.End("replaced", true, true)))
                .isExactlyInstanceOf(RaftException.Rejected.class);
    }

    @Test
    void watchLearnsWhereARestoredClusterBeginsOnlyIfThatTellsIt() {
        ClusterPin.End restored = new ClusterPin.End("replaced", true, false);

        changes = Flux.error(new RaftException.Compacted("gone", 42));
        assertThat(endOfWatch(restored))
                .isInstanceOfSatisfying(
                        RaftException.Compacted.class,
                        compacted -> assertThat(compacted.availableFrom()).isEqualTo(42));

        changes = Flux.error(new RaftException.Closed("closed"));
        assertThat(endOfWatch(restored)).isInstanceOf(RaftException.ForeignPosition.class);
    }

    private RaftException endOfWatch(ClusterPin.End end) {
        Duration pause = Duration.ofMillis(10);
        Retries none = new Retries(
                () -> new Pauses(pause, pause, Flux.never(), false, clock), Duration.ZERO, () -> 0, any -> false);
        List<RaftException> told = new ArrayList<>();
        new ResumingWatches(this, none).failureAfter(end, clock).subscribe(told::add);
        assertThat(told).hasSize(1);
        return told.get(0);
    }

    private static void startUntilBlocked(Thread thread) {
        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.BLOCKED) {
            Thread.onSpinWait();
        }
    }

    private void submit() {
        client.submit(7L).subscribe(outcomes::add, outcomes::add);
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return ids.asFlux();
    }

    @Override
    public Mono<Long> openSession() {
        return openings.isEmpty() ? Mono.just(++lastSession) : openings.remove();
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        tickets.add(requireNonNull(ticket));
        return failures.isEmpty() ? Mono.just(command) : Mono.error(failures.remove());
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        return changes;
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return leaders.isEmpty() ? Flux.never() : leaders.remove();
    }
}
