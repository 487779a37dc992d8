package io.github.reactiveraft.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterIdTest {

    private static final String TEXT = "00000000000000abffffffffffffffff";

    @Test
    void textHas32DigitsAndIsReadInEitherCase() {
        ClusterId id = ClusterId.of(0xAB, -1);

        assertThat(id).hasToString(TEXT);
        assertThat(ClusterId.parse(TEXT)).isEqualTo(id).hasSameHashCodeAs(id);
        assertThat(ClusterId.parse("00000000000000ABFFFFFFFFFFFFFFFF")).isEqualTo(id);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "ab", TEXT + "0", "-0000000000000abffffffffffffffff", "g0000000000000abffffffffffffffff"})
    void otherTextIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterId.parse(text))
                .withMessageContaining("32 hexadecimal digits");
    }

    @Test
    void bothHalvesTellIdsApart() {
        assertThat(ClusterId.of(1, 2)).isNotEqualTo(ClusterId.of(1, 3)).isNotEqualTo(ClusterId.of(3, 2));
    }

    @Test
    void all128BitsAreDrawn() {
        Random same = new Random(1);

        assertThat(ClusterId.random(new Random(1))).isEqualTo(ClusterId.of(same.nextLong(), same.nextLong()));
    }
}
