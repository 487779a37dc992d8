package io.github.reactiveraft.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceContextTest {

    @Test
    void keepsWhatCanTravelAndLosesTheRest() {
        TraceContext trace = new TraceContext(Map.of(
                "traceparent",
                "00-a:b",
                "baggage",
                "x".repeat(TraceContext.MAX_LENGTH - 10),
                "two",
                "lines\nmore:1",
                "a:b",
                "c"));

        assertThat(trace).hasToString("traceparent:00-a:b\n").isEqualTo(TraceContext.parse("no header\n" + trace));
    }
}
