package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ErasureRunTest {

    @Test
    void seedSearchesForSecretsAndFindsNone() {
        ChaosReport report = SeedKind.ERASURES.run(3, "ErasureRunTest");

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isPositive();
    }
}
