package io.github.reactiveraft.core.runtime.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyWarningsTest {

    @ParameterizedTest
    @CsvSource({
        "P90D, P15D, false",
        "P90D, P13D, true",
        "P3650D, P15D, false",
        "PT24H, PT8H, false",
        "PT24H, PT4H, true",
        "P90D, -P1D, true"
    })
    void certificateIsDueInItsLastTwoWeeksButNotWhileAToolWouldStillRenewIt(
            Duration lifetime, Duration left, boolean isDue) {
        Instant end = Instant.EPOCH.plus(lifetime);

        assertThat(EarlyWarnings.isDue(Instant.EPOCH, end, end.minus(left))).isEqualTo(isDue);
    }
}
