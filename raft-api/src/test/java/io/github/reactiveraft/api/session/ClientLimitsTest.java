package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientLimitsTest {

    @Test
    void requestAboveTheLimitOfBytesIsAdmittedOnlyAlone() {
        Admission admission = new Admission("here", 10, 100);

        assertThat(admission.admit(101)).isNull();
        assertThat(admission.admit(1)).isNotNull();
        admission.release(101);
        assertThat(admission.admit(1)).isNull();
        assertThat(admission.admit(101)).isNotNull();
        assertThat(admission.waitingBytes()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "-1, 1, 1, 1, The timeout",
        "3600001, 1, 1, 1, The timeout",
        "0, 0, 1, 1, pending",
        "0, 1, 0, 1, pending",
        "0, 1, 1, 0, entryBytes",
        "0, 1, 1, 16777217, entryBytes"
    })
    void boundOutsideItsRangeIsRefused(long millis, int count, long bytes, int entryBytes, String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ClientBounds(Duration.ofMillis(millis), count, bytes, entryBytes))
                .withMessageStartingWith(name);
    }

    @Test
    void boundsAtTheEndsOfTheirRangesAreTaken() {
        assertThat(new ClientBounds(Duration.ZERO, 1, 1, 1).patience()).isZero();
        assertThat(new ClientBounds(Duration.ofHours(1), 1, 1, 16 << 20).entryBytes())
                .isEqualTo(16 << 20);
    }
}
