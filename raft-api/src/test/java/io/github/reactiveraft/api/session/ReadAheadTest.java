package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class ReadAheadTest {

    private static final int MIB = 1 << 20;

    /** The first request of each subscription. */
    private final List<Long> demands = new ArrayList<>();

    private int fetchedCount;

    /** The changes are their numbers, from 0. */
    private Flux<Integer> watch(int count, IntUnaryOperator size) {
        Flux<Integer> remaining = Flux.defer(() -> {
            int subscriptions = demands.size();
            return Flux.range(fetchedCount, count - fetchedCount)
                    .doOnNext(change -> fetchedCount++)
                    .doOnRequest(demand -> {
                        if (demands.size() == subscriptions) {
                            demands.add(demand);
                        }
                    });
        });
        return ReadAhead.of(remaining, size::applyAsInt);
    }

    private static List<Integer> numbers(int from, int before) {
        return IntStream.range(from, before).boxed().toList();
    }

    @Test
    void tenThousandSmallChangesASecondComeOverALongLink() {
        VirtualTimeScheduler time = VirtualTimeScheduler.create();
        AtomicLong last = new AtomicLong();
        // Each request for more is answered after a round trip.
        Flux<Long> remaining = Flux.create(sink -> sink.onRequest(count -> time.schedule(
                () -> {
                    for (long i = 0; i < count && !sink.isCancelled(); i++) {
                        sink.next(last.incrementAndGet());
                    }
                },
                150,
                TimeUnit.MILLISECONDS)));
        AtomicLong taken = new AtomicLong();
        ReadAhead.of(remaining, change -> 100)
                .subscribe(change -> assertThat(change).isEqualTo(taken.incrementAndGet()));

        time.advanceTimeBy(Duration.ofSeconds(3));

        assertThat(taken).hasValueGreaterThan(30_000);
    }

    @Test
    void smallChangesAreFetchedAheadAndLaterManyMore() {
        StepVerifier.create(watch(1_000, change -> 100), 0)
                .then(() -> assertThat(fetchedCount).isEqualTo(256))
                .thenRequest(1_000)
                .expectNextSequence(numbers(0, 1_000))
                .verifyComplete();

        assertThat(demands).containsExactly(256L, 4_096L);
    }

    @Test
    void largeChangesAfterSmallOnesStopAtTheLimitAndNoneIsLost() {
        StepVerifier.create(watch(1_000, change -> change < 10 ? 100 : MIB), 10)
                .expectNextSequence(numbers(0, 10))
                .then(() -> assertThat(fetchedCount).isEqualTo(10 + 9))
                .thenRequest(100)
                .expectNextSequence(numbers(10, 110))
                .then(() -> assertThat(fetchedCount).isLessThanOrEqualTo(110 + 9))
                .thenRequest(1_000)
                .expectNextSequence(numbers(110, 1_000))
                .verifyComplete();

        assertThat(demands).containsExactly(256L, 8L);
    }

    @Test
    void demandGrowsAgainWhenChangesAreSmallAgain() {
        StepVerifier.create(watch(1_000, change -> change == 0 ? 16 * MIB : 100))
                .expectNextSequence(numbers(0, 1_000))
                .verifyComplete();

        assertThat(demands).containsExactly(256L, 1L, 256L, 4_096L);
    }

    @Test
    void errorComesAfterTheChangesThatWait() {
        Flux<Integer> failing = Flux.just(1, 2).concatWith(Flux.error(new IllegalStateException("gone")));

        StepVerifier.create(ReadAhead.of(failing, change -> 1), 0)
                .thenRequest(2)
                .expectNext(1, 2)
                .verifyErrorMessage("gone");
    }

    @Test
    void watchOfHugeChangesIsNotBegunAgainForEachOfThem() {
        StepVerifier.create(watch(5, change -> 16 * MIB))
                .expectNextSequence(numbers(0, 5))
                .verifyComplete();

        assertThat(demands).containsExactly(256L, 1L);
    }
}
