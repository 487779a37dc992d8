package io.github.reactiveraft.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    @Test
    void everySecondRoundRunsBackwards() {
        assertThat(Comparison.alternating(List.of("a", "b", "c"), 3))
                .containsExactly("a", "b", "c", "c", "b", "a", "a", "b", "c");
    }
}
