package io.github.reactiveraft.core.runtime.internal.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the oldest unanswered command has waited, and when that is too long. */
class QueueTimeTest {

    private long nanos = -5;
    private final QueueTime queue = new QueueTime(() -> nanos, Duration.ofSeconds(1));

    private void pass(long millis) {
        nanos += Duration.ofMillis(millis).toNanos();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "999, false", "1000, false", "1011, true", "3600000, true"})
    void limitIsExceededSoonAfterItHasPassedAndNeverBefore(long millis, boolean isOver) {
        queue.enter();

        pass(millis);

        assertThat(queue.isOverLimit()).isEqualTo(isOver);
    }

    @Test
    void commandThatSharesACounterIsNotTakenForOlderThanItIs() {
        Runnable first = queue.enter();
        pass(9);
        queue.enter();
        first.run();

        pass(1_000);

        assertThat(queue.isOverLimit()).isFalse();
    }

    @Test
    void timeWithoutCommandsIsNoWait() {
        queue.enter().run();
        pass(5_000);
        assertThat(queue.longest()).isZero();

        queue.enter();

        assertThat(queue.longest()).isZero();
    }

    @Test
    void lastOfABurstCountsWhenTheFirstIsAnswered() {
        Runnable first = queue.enter();
        Runnable last = queue.enter();
        first.run();
        pass(2_000);
        assertThat(queue.isOverLimit()).isTrue();

        last.run();

        assertThat(queue.isOverLimit()).isFalse();
    }

    @Test
    void withoutALimitAWaitIsMeasuredButNeverTooLong() {
        QueueTime unlimited = new QueueTime(() -> nanos, Duration.ZERO);
        unlimited.enter();

        pass(60_010);

        assertThat(unlimited.longest()).isEqualTo(Duration.ofMinutes(1));
        assertThat(unlimited.isOverLimit()).isFalse();
    }

    @Test
    void oldestCommandDecidesInWhateverOrderTheAnswersCome() {
        record Waiting(long since, Runnable answer) {}
        List<Waiting> waiting = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(1);
        for (int step = 0; step < 5_000; step++) {
            pass(random.nextInt(8));
            if (waiting.isEmpty() || random.nextBoolean()) {
                waiting.add(new Waiting(nanos, queue.enter()));
            } else {
                waiting.remove(random.nextInt(waiting.size())).answer().run();
            }

            Duration exact = Duration.ofNanos(
                    waiting.isEmpty() ? 0 : nanos - waiting.get(0).since());
            assertThat(queue.longest()).isBetween(exact.minusMillis(10), exact);
        }
    }

    @Test
    void noWaitIsLeftOverFromSeveralThreads() {
        AtomicLong clock = new AtomicLong();
        QueueTime shared = new QueueTime(() -> clock.addAndGet(2_000_000), Duration.ofSeconds(1));

        IntStream.range(0, 100_000).parallel().forEach(command -> shared.enter().run());
        assertThat(shared.longest()).isZero();
        shared.enter();
        clock.addAndGet(Duration.ofSeconds(2).toNanos());

        assertThat(shared.isOverLimit()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 49, 3_600_001})
    void limitOutOfRangeIsRefused(long millis) {
        assertThatThrownBy(() -> QueueTime.checked(Duration.ofMillis(millis)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("50 ms to 1 h");
    }
}
