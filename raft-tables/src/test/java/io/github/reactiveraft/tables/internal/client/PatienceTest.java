package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatienceTest {

    private static final long SECOND = 1_000_000_000L;

    private final Patience patience = new Patience(0);

    private boolean givesUpAtFailure(long second) {
        patience.onFailure(0, second * SECOND, new EventQueues(true));
        return patience.isGivingUp();
    }

    @Test
    void workerGivesUpAfterHalfAMinuteOfFailures() {
        assertThat(givesUpAtFailure(29)).isFalse();
        assertThat(givesUpAtFailure(30)).isTrue();
    }

    @Test
    void workerReadsALongBacklogToItsEndAndDoesNotSoonReadItAgain() {
        for (long second = 1; second <= 40; second++) {
            patience.onReading((second - 1) * SECOND, second * SECOND);
            assertThat(givesUpAtFailure(second)).isFalse();
        }

        assertThat(givesUpAtFailure(439)).isFalse();
        assertThat(givesUpAtFailure(440)).isTrue();
    }
}
