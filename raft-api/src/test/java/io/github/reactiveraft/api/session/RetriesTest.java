package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Calls that wait for a group share one probe. */
class RetriesTest {

    private static final int MANY = 2_000;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Sinks.Many<LeaderChange> leaders =
            Sinks.many().replay().latestOrDefault(new LeaderChange(1, Optional.empty()));
    private final Retries retries = new Retries(
            () -> new Pauses(Duration.ofMillis(10), SECOND, leaders.asFlux(), false, clock),
            TIMEOUT,
            () -> clock.now(TimeUnit.NANOSECONDS),
            RaftException.Unavailable.class::isInstance);
    private final List<Integer> results = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private IntPredicate isServed = call -> false;
    private int attemptCount;

    @Test
    void anOutageCostsOneAttemptPerPause() {
        callMany();

        clock.advanceTimeBy(SECOND.multipliedBy(100));

        assertThat(attemptCount - MANY).isBetween(100, 110);
        assertThat(leaders.currentSubscriberCount()).isOne();
    }

    @Test
    void allFollowAProbeThatSucceeds() {
        callMany();
        clock.advanceTimeBy(SECOND.multipliedBy(100));

        isServed = call -> true;
        clock.advanceTimeBy(SECOND);

        assertThat(results).hasSize(MANY).doesNotHaveDuplicates();
        assertThat(leaders.currentSubscriberCount()).isZero();
    }

    @Test
    void aNewLeaderGetsAllCallsInTheirOrder() {
        callMany();
        clock.advanceTimeBy(SECOND.multipliedBy(100));

        isServed = call -> true;
        leaders.tryEmitNext(new LeaderChange(2, Optional.of(NodeId.of("n1")))).orThrow();
        clock.advanceTimeBy(Duration.ofMillis(10));

        assertThat(results).hasSize(MANY).isSorted();
    }

    @Test
    void callsThatFailForTheirOwnReasonHoldUpNoLaterOne() {
        callMany();
        clock.advanceTimeBy(SECOND.multipliedBy(100));
        call(MANY);

        isServed = call -> call == MANY;
        clock.advanceTimeBy(SECOND.multipliedBy(2));

        assertThat(results).containsExactly(MANY);
    }

    @Test
    void eachCallEndsAtItsOwnTimeout() {
        callMany();
        clock.advanceTimeBy(SECOND);
        call(MANY);

        clock.advanceTimeBy(TIMEOUT.minus(SECOND));

        assertThat(failures).hasSize(MANY).allMatch(RaftException.Unavailable.class::isInstance);
    }

    @Test
    void aWithdrawnCommandGivesItsRoomBackAtOnce() {
        callMany();
        AtomicBoolean hasEnded = new AtomicBoolean();
        Disposable command = Submission.<Integer>once(submission ->
                        retries.workUnless(left -> attempt(MANY), submission.withdrawal(), () -> hasEnded.set(true)))
                .subscribe();

        command.dispose();

        assertThat(hasEnded).isTrue();
    }

    @Test
    void streamsShareAProbeThatNeedNotEmit() {
        for (int stream = 0; stream < MANY; stream++) {
            attempt(stream)
                    .doOnNext(results::add)
                    .thenMany(Flux.never())
                    .retryWhen(retries.whileItMayPass())
                    .subscribe();
        }
        clock.advanceTimeBy(SECOND.multipliedBy(100));
        assertThat(attemptCount - MANY).isBetween(100, 110);

        isServed = call -> true;
        clock.advanceTimeBy(SECOND.multipliedBy(2));

        assertThat(results).hasSize(MANY);
    }

    @Test
    void aStreamThatIsSlowToFailIsNoSuccess() {
        for (int stream = 0; stream < MANY; stream++) {
            attempt(stream)
                    .delaySubscription(Duration.ofMillis(1_500), clock)
                    .retryWhen(retries.whileItMayPass())
                    .subscribe();
        }

        clock.advanceTimeBy(SECOND.multipliedBy(100));

        assertThat(attemptCount).isLessThan(2 * MANY + 120);
    }

    @Test
    void aQuietStreamDoesNotAddUpSeparateOutages() {
        Mono<Integer> quiet =
                Mono.delay(Duration.ofMinutes(2), clock).then(Mono.error(new RaftException.Unavailable("lost")));
        attempt(0).then(quiet).retryWhen(retries.whileItMayPass()).subscribe(results::add, failures::add);

        for (int outage = 0; outage < 3; outage++) {
            isServed = call -> false;
            clock.advanceTimeBy(TIMEOUT.dividedBy(2));
            isServed = call -> true;
            clock.advanceTimeBy(SECOND);
        }

        assertThat(failures).isEmpty();
    }

    @Test
    void closingEndsParkedCallsAndLaterOnes() {
        callMany();

        retries.close(() -> new RaftException.Closed("closed"));
        call(MANY);

        assertThat(failures).hasSize(MANY + 1).allMatch(RaftException.Closed.class::isInstance);
        assertThat(leaders.currentSubscriberCount()).isZero();
    }

    @Test
    void callThatFailsWhileItsNodeClosesIsToldSo() {
        Mono<Integer> attempt = attempt(0).doOnError(failure -> {
            retries.close(() -> new RaftException.Closed("closed"));
            clock.dispose();
        });

        retries.work(left -> attempt, () -> {}, () -> {}).subscribe(results::add, failures::add);

        assertThat(failures).singleElement().isInstanceOf(RaftException.Closed.class);
    }

    private void callMany() {
        IntStream.range(0, MANY).forEach(this::call);
    }

    private void call(int number) {
        retries.work(left -> attempt(number), () -> {}, () -> {}).subscribe(results::add, failures::add);
    }

    private Mono<Integer> attempt(int number) {
        return Mono.defer(() -> {
            attemptCount++;
            return isServed.test(number) ? Mono.just(number) : Mono.error(new RaftException.Unavailable("no leader"));
        });
    }
}
