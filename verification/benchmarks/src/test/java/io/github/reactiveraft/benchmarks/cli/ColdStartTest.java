package io.github.reactiveraft.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.cli.ColdStartCommand.ColdStart;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColdStartTest {

    @Test
    void warmUpEndsWithTheFirstStepThatHasNinetyPercentOfTheLastFour() {
        ColdStart start = ColdStart.of("ours", List.of(10L, 89L, 90L, 40L, 80L, 120L, 100L, 100L), Duration.ZERO);

        assertThat(start.steadyOpsPerSecond()).isEqualTo(100);
        assertThat(start.secondsToNinetyPercent()).isEqualTo(15);
    }
}
