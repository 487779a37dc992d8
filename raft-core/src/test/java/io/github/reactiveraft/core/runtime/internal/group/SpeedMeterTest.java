package io.github.reactiveraft.core.runtime.internal.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class SpeedMeterTest {

    private final Bench bench = new Bench();
    private final SpeedMeter meter = bench.speed;

    @Test
    void tellsTheMeanWriteAndThePausesOfEachSecond() {
        bench.passMillis(2_000);
        meter.wrote(200_000_000);
        meter.wrote(0);
        meter.paused(600);

        assertThat(meter.take()).isEqualTo(new SpeedMeter.Sample(100_000_000, 100_000_000, 300, 600, false, false));
        assertThat(meter.take()).isEqualTo(new SpeedMeter.Sample(Figures.UNKNOWN, 0, 0, 0, false, false));
    }

    @Test
    void snapshotExcusesSlownessForAMinuteAtMost() {
        meter.duringSnapshot(Mono.never()).subscribe();

        assertThat(Stream.generate(() -> {
                            bench.pass(Duration.ofSeconds(25));
                            return meter.take().isExcused();
                        })
                        .limit(3))
                .containsExactly(true, true, false);
    }
}
