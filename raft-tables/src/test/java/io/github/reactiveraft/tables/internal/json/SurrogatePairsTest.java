package io.github.reactiveraft.tables.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SurrogatePairsTest {

    @Test
    void pairBecomesUtf8() {
        byte[] json = Json.utf8("{\"a\\uD83D\\udc4Db\":1}");

        assertThat(Json.text(SurrogatePairs.unescaped(json)))
                .isEqualTo("{\"a" + Character.toString(0x1F44D) + "b\":1}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\\\uD83D\\uDC4D", "\\uD83D", "\\uDC4D\\uD83D", "\\uD83D\\uDC4", "\\uD83D\\uDC4x", "\\"})
    void everythingElseStays(String text) {
        assertThat(Json.text(SurrogatePairs.unescaped(Json.utf8(text)))).isEqualTo(text);
    }
}
