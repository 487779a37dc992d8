package io.github.reactiveraft.benchmarks.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WindowTest {

    @Test
    void countsTheCallsThatWereDueInItWheneverTheyEnd() {
        Meter meter = new Meter();
        meter.open(100);

        meter.done(99, 150);
        meter.done(100, 110);
        Supplier<Words> window = meter.close(200);
        meter.done(199, 699);
        meter.done(200, 900);

        assertThat(window.get().values())
                .containsEntry("nanos", "100")
                .containsEntry("done", "2")
                .containsEntry("p50", "10")
                .containsEntry("p99", "500");
    }
}
