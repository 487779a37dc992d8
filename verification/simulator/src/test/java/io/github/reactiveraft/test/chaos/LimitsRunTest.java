package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.disk.Quiet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some of the sweep's seeds with a service at its limits. */
@ExtendWith(Quiet.class)
@Tag("slow")
class LimitsRunTest {
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {15, 31, 63, 79, 111})
    void serviceGetsOutAgainByItself(long seed) {
        ChaosReport report = SeedKind.LIMITS.run(seed, "LimitsRunTest, seed " + seed);

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isGreaterThan(50);
    }
}
