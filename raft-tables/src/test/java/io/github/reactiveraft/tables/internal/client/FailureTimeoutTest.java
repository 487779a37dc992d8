package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailureTimeoutTest {

    private static final long SECOND = 1_000_000_000L;

    private final FailureTimeout failureTimeout = new FailureTimeout(0);

    private boolean givesUpAtFailure(long second) {
        failureTimeout.onFailure(0, second * SECOND, new EventQueues(true));
        return failureTimeout.isGivingUp();
    }

    @Test
    void workerGivesUpAfterHalfAMinuteOfFailures() {
        assertThat(givesUpAtFailure(29)).isFalse();
        assertThat(givesUpAtFailure(30)).isTrue();
    }

    @Test
    void workerReadsALongBacklogToItsEndAndDoesNotSoonReadItAgain() {
        for (long second = 1; second <= 40; second++) {
            failureTimeout.onReading((second - 1) * SECOND, second * SECOND);
            assertThat(givesUpAtFailure(second)).isFalse();
        }

        assertThat(givesUpAtFailure(439)).isFalse();
        assertThat(givesUpAtFailure(440)).isTrue();
    }
}
