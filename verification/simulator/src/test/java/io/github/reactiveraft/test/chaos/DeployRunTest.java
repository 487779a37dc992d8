package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some of the sweep's seeds with deploys, for a shorter time. */
@ExtendWith(Quiet.class)
@Tag("slow")
class DeployRunTest {

    private static ChaosReport run(long seed) {
        return new DeployRun(ChaosPlan.of(seed, Duration.ofSeconds(30)), "DeployRunTest, seed " + seed).run();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {3, 11, 19, 27})
    void everyAcknowledgedResultStaysTrue(long seed) {
        ChaosReport report = run(seed);

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isGreaterThan(50);
    }

    @Test
    void seedRepeatsItsRunAlthoughHandlersAreNotDeterministic() {
        assertThat(run(35).traceHash()).isEqualTo(run(35).traceHash());
    }
}
