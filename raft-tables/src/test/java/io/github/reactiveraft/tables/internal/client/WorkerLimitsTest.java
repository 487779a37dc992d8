package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a parallel worker takes no more events, and when it gives up its lease. */
class WorkerLimitsTest {

    private static final long SECOND = 1_000_000_000L;

    private final EventQueues queues = new EventQueues(true);
    private final FailureTimeout timeout = new FailureTimeout(0);
    private long lastNumber;

    @ParameterizedTest
    @CsvSource({"16, 1048576, true", "100000, 1, true", "1000000, 1, false"})
    void workerHasNoRoomWithTooManyBytesKeysOrEvents(int limit, int eventBytes, boolean keysDiffer) {
        String json = "x".repeat(eventBytes);
        LongConsumer add = number -> queues.add(new BuiltIn.Waiting(number, 1, 1, json), keysDiffer ? number : 0);

        LongStream.range(1, limit).forEach(add);
        assertThat(queues.hasRoom()).isTrue();

        add.accept(limit);
        assertThat(queues.hasRoom()).isFalse();
    }

    @Test
    void workerHasNoRoomWhileAWholeWindowIsNotAcknowledged() {
        IntStream.range(0, BuiltIn.DELIVERY_WINDOW).forEach(count -> queues.succeeded(add()));
        assertThat(queues.hasRoom()).isFalse();

        queues.acknowledged(1);
        assertThat(queues.hasRoom()).isTrue();
    }

    @Test
    void workerDoesNotGiveUpBeforeItHasTriedEveryKey() {
        EventQueues.Entry untried = add();
        EventQueues.Entry retried = add();
        queues.failed(retried);
        queues.begun(retried, 39 * SECOND);
        assertThat(givesUpAtFailure(40)).isFalse();

        queues.begun(untried, 39 * SECOND);
        assertThat(givesUpAtFailure(40)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"35, false", "36, true"})
    void workerDoesNotGiveUpWhileAnEffectRunsForLongerThanAFailureTakes(long begunAt, boolean givesUp) {
        queues.begun(add(), begunAt * SECOND);

        assertThat(givesUpAtFailure(40)).isEqualTo(givesUp);
    }

    @Test
    void workerThatGivesUpWaitsForRunningEffectsOnlyOnce() {
        queues.begun(add(), 39 * SECOND);
        assertThat(timeout.hasGivenUp(39 * SECOND, queues)).isFalse();

        assertThat(givesUpAtFailure(40)).isTrue();
        assertThat(givesUpAtFailure(42)).isTrue();

        assertThat(timeout.hasGivenUp(45 * SECOND - 1, queues)).isFalse();
        assertThat(timeout.hasGivenUp(45 * SECOND, queues)).isTrue();
    }

    @Test
    void workerWithoutRunningEffectsGivesUpAtOnce() {
        assertThat(givesUpAtFailure(40)).isTrue();

        assertThat(timeout.hasGivenUp(40 * SECOND, queues)).isTrue();
    }

    /** The failure has taken 4 s, so other effects get 5 s. */
    private boolean givesUpAtFailure(long second) {
        timeout.onFailure(4 * SECOND, second * SECOND, queues);
        return timeout.isGivingUp();
    }

    /** Adds an event with a key of its own. */
    private EventQueues.Entry add() {
        lastNumber++;
        return queues.add(new BuiltIn.Waiting(lastNumber, 1, 1, "{}"), lastNumber)
                .orElseThrow();
    }
}
