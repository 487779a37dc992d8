package io.github.reactiveraft.benchmarks.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdlingTest {

    @Test
    void sleepsAfterAWholeSecondWithoutCallsUntilTheNextOne() {
        Idling idling = new Idling();

        for (int i = 0; i < 4; i++) {
            idling.onTick();
        }
        assertThat(idling.isAsleep()).isFalse();

        idling.onTick();
        assertThat(idling.isAsleep()).isTrue();

        idling.onUse();
        assertThat(idling.isAsleep()).isFalse();
    }
}
