package io.github.reactiveraft.core.runtime.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Whether a leader executes ahead of its commits, if a round trip takes 100 ms. */
class RunAheadLimitTest {

    private final Bench bench = new Bench();
    private final RunAheadLimit limit = new RunAheadLimit(bench.group(), Duration.ofMillis(100)::toNanos);

    @Test
    void leaderRunsAheadOnlyWhileItsLatestCommitTookAtMostThreeRoundTrips() {
        assertThat(runsAheadAfterACommitOf(300)).isTrue();
        assertThat(runsAheadAfterACommitOf(301)).isFalse();
        assertThat(runsAheadAfterACommitOf(100)).isTrue();
    }

    private boolean runsAheadAfterACommitOf(long millis) {
        RunAheadLimit.Proposed batch = limit.onProposed(limit.onBatchBegun(), 1_000);
        bench.passMillis(millis);
        limit.onApplied(batch);
        return limit.isDue(1, () -> {});
    }
}
