package io.github.reactiveraft.core.runtime.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How many bytes a leader executes ahead of its commits, if a round trip takes 100 ms. */
class RunAheadLimitTest {

    private final Bench bench = new Bench();
    private final RunAheadLimit limit = new RunAheadLimit(bench.group(), Duration.ofMillis(100)::toNanos);

    @Test
    void promptCommitDoublesTheLimitAndNeverLowersIt() {
        commit(1_000, 300);
        assertLimit(2_000);

        commit(10, 100);
        assertLimit(2_000);
    }

    @Test
    void slowCommitLowersTheLimitToWhatAPromptOneWouldHaveCarried() {
        commit(1_000, 100);

        commit(1_000, 600);

        assertLimit(500);
    }

    private void commit(long bytes, long millis) {
        RunAheadLimit.Proposed batch = limit.onProposed(limit.onBatchBegun(), bytes);
        bench.passMillis(millis);
        limit.onApplied(batch);
    }

    private void assertLimit(long bytes) {
        assertThat(limit.isDue(bytes - 1, () -> {})).isTrue();
        assertThat(limit.isDue(bytes, () -> {})).isFalse();
    }
}
