package io.github.reactiveraft.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColdStartTest {

    @Test
    void warmUpEndsWithTheFirstStepThatHasNinetyPercentOfTheSteadyThroughput() {
        List<Double> rates = List.of(10.0, 89.0, 90.0, 40.0, 80.0, 120.0, 100.0, 100.0);

        assertThat(ColdStartCommand.secondsToNinetyPercent(rates, 100)).isEqualTo(15);
    }
}
