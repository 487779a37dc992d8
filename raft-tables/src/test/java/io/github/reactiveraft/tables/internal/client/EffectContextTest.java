package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.util.context.Context;

/** Which commands count as a part of a delivery. */
class EffectContextTest {

    private static final String ID = "mailer-1000000000000000701-5-3";

    /** Before feature level 2, an id has a time in place of its source. */
    private static final String ID_WITH_TIME = "mailer-1893456000000-5-3";

    @ParameterizedTest
    @CsvSource({
        ID + ", " + ID + "/1, true",
        ID + ", pay-" + ID + ", true",
        ID + ", printer-1000000000000000701-5-3, false",
        ID + ", mailer-1000000000000000801-5-3, false",
        ID + ", mailer-1000000000000000701-5-4, false",
        ID + ", order-3, false",
        ID_WITH_TIME + ", " + ID_WITH_TIME + "/1, true",
        ID_WITH_TIME + ", " + ID + ", false"
    })
    void keyBelongsToADeliveryOnlyWithItsConsumerSourceAndNumber(String id, String key, boolean belongs) {
        assertThat(overtaking(id).isIn(key)).isEqualTo(belongs);
    }

    @Test
    void bindingKeepsWhatTheWorkerKnowsOnlyForTheSameDelivery() {
        Context inEffect = Context.of(EffectContext.class, overtaking(ID));

        assertThat(Stream.of(
                                EffectContext.binding(inEffect, ID),
                                EffectContext.binding(inEffect, "other"),
                                EffectContext.binding(Context.empty(), ID))
                        .map(context -> context.get(EffectContext.class)))
                .containsExactly(
                        overtaking(ID),
                        new EffectContext("other", false, Optional.empty()),
                        new EffectContext(ID, false, Optional.empty()));
    }

    @Test
    void runningEffectIsFoundByAKeyOnlyIfItsIdHasASource() {
        RunningEffects running = new RunningEffects();

        running.add(overtaking(ID));
        running.add(overtaking(ID_WITH_TIME));
        assertThat(running.find(ID_WITH_TIME)).isNull();

        running.remove(overtaking(ID_WITH_TIME));
        assertThat(running.find(ID + "/1")).isEqualTo(overtaking(ID));

        running.remove(overtaking(ID));
        assertThat(running.find(ID + "/1")).isNull();
    }

    private static EffectContext overtaking(String id) {
        return new EffectContext(id, true, Optional.empty());
    }
}
