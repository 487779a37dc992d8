package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.log;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A view is passed on only if it differs from the one before. */
class LogEqualityTest {

    @Test
    void logDiffersFromALongerOneAndFromOtherObjects() {
        assertThat((Object) log(1)).isNotEqualTo(log(1, 1)).isNotEqualTo(log(1).runs());
    }

    @Test
    void logsOfOneLengthDifferByTheirTermsOrTheirBase() {
        assertThat(log(1, 2))
                .isEqualTo(log(1, 2))
                .isNotEqualTo(log(1, 3))
                .isNotEqualTo(log(1, 2).startBehind(1));
        assertThat(log(1, 3).startBehind(1)).isNotEqualTo(log(2, 3).startBehind(1));
    }
}
