package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ErasureRunTest {

    /** The first has hosts, and the second single nodes. */
    @ParameterizedTest
    @ValueSource(longs = {3, 7})
    void seedSearchesForSecretsAndFindsNone(long seed) {
        ChaosReport report = SeedKind.ERASURES.run(seed, "ErasureRunTest");

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isPositive();
    }
}
